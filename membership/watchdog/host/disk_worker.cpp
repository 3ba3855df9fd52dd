// The thread of one shared disk; see disk_worker.hpp.
#include "membership/watchdog/host/disk_worker.hpp"

#include <sys/eventfd.h>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include "common/message/codes/watchdog.hpp"
#include "common/sbd/io/disk.hpp"

namespace relevo::watchdog {

namespace {

using Clock = std::chrono::steady_clock;

/// An open disk with the slot of the local node.
struct Attachment {
  sbd::Disk disk;
  std::string name;
  std::size_t slot;
};

Result<Attachment> attach(const DiskJob& job) {
  auto disk = sbd::Disk::open(job.path);
  if (!disk) return pass(disk.error());
  const auto slot = disk->allocate(job.own_slot);
  if (!slot) return pass(slot.error());
  return Attachment{std::move(*disk), job.own_slot, *slot};
}

Result<DiskDone> perform(const DiskJob& job, const Attachment& own, Clock::time_point began) {
  const auto header = own.disk.read_header();
  if (!header) return pass(header.error());
  if (const auto safe = sbd::check_timeouts(header->timeouts); !safe) return in_context(safe.error(), job.path);
  // The search comes first, so that the local mailbox is checked immediately before the write.
  const auto slot =
      job.kind == DiskJob::Kind::write ? own.disk.slot_of(job.target_slot) : Result<std::size_t>(own.slot);
  if (!slot) return pass(slot.error());
  auto mailbox = own.disk.read_mailbox(own.slot, own.name);
  if (!mailbox) return pass(mailbox.error());
  Status written;
  if (job.kind == DiskJob::Kind::write && !sbd::is_fence_request(mailbox->type)) {
    // After a hang, the other disks may have completed the fence, and the target may have rejoined.
    if (Clock::now() - began > header->timeouts.msgwait) return fail(msg::watchdog::disk_hangs(job.path));
    written = own.disk.write_mailbox(*slot, {job.message, own.name});
  } else if (job.kind == DiskJob::Kind::clear && mailbox->type == job.message) {
    *mailbox = {};
    written = own.disk.write_mailbox(*slot, *mailbox);
  }
  if (!written) return pass(written.error());
  return DiskDone{job.id, header->timeouts, *mailbox};
}

/// After an error, the next job opens the disk again, because its path may then name another device.
DiskDone attach_and_perform(const DiskJob& job, std::optional<Attachment>& attachment) {
  const auto began = Clock::now();
  if (!attachment || attachment->name != job.own_slot) {
    auto attached = attach(job);
    if (!attached) return {.id = job.id, .error = attached.error().reason};
    attachment = std::move(*attached);
  }
  auto done = perform(job, *attachment, began);
  if (done) return std::move(*done);
  attachment.reset();
  return {.id = job.id, .error = done.error().reason};
}

}  // namespace

struct DiskWorker::Shared {
  std::mutex mutex;
  std::condition_variable changed;
  std::optional<DiskJob> job;
  std::optional<DiskDone> done;
  int event = -1;  ///< the descriptor of `finished_`, or -1 after the worker has been destroyed
};

DiskWorker::DiskWorker(io::Loop& loop, std::function<void(const DiskDone&)> on_done)
    : shared_(std::make_shared<Shared>()),
      finished_(loop, io::Fd(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))),
      on_done_(std::move(on_done)) {
  shared_->event = finished_.fd();
  finished_.wait([this] { collect(); });
  std::thread([shared = shared_] { run(*shared); }).detach();
}

DiskWorker::~DiskWorker() {
  const std::lock_guard lock(shared_->mutex);
  shared_->event = -1;
  shared_->changed.notify_one();
}

void DiskWorker::start(const DiskJob& job) {
  const std::lock_guard lock(shared_->mutex);
  shared_->job = job;
  shared_->changed.notify_one();
}

void DiskWorker::run(Shared& shared) {
  // A signal must not be delivered to a thread that hangs.
  sigset_t all;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, nullptr);
  std::optional<Attachment> attachment;
  std::unique_lock lock(shared.mutex);
  for (;;) {
    shared.changed.wait(lock, [&] { return shared.job || shared.event < 0; });
    if (shared.event < 0) return;
    const auto job = *std::exchange(shared.job, std::nullopt);
    lock.unlock();
    auto done = attach_and_perform(job, attachment);
    lock.lock();
    shared.done = std::move(done);
    if (shared.event >= 0) ::eventfd_write(shared.event, 1);
  }
}

void DiskWorker::collect() {
  eventfd_t ignored = 0;
  ::eventfd_read(finished_.fd(), &ignored);
  finished_.wait([this] { collect(); });
  std::unique_lock lock(shared_->mutex);
  const auto done = std::exchange(shared_->done, std::nullopt);
  lock.unlock();
  if (done) on_done_(*done);
}

}  // namespace relevo::watchdog
