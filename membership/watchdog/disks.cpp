// The shared disks; see disks.hpp.
#include "membership/watchdog/disks.hpp"

#include <algorithm>
#include <utility>
#include "common/message/codes/watchdog.hpp"

namespace relevo::watchdog {

namespace {

/// A disk is reported as unusable when a job takes longer.
constexpr Duration io_timeout = 3s;

sbd::TimeoutAction action_of(sbd::MessageType type) {
  if (type == sbd::MessageType::off) return sbd::TimeoutAction::off;
  return type == sbd::MessageType::crashdump ? sbd::TimeoutAction::crashdump : sbd::TimeoutAction::reboot;
}

}  // namespace

void Disks::configure(const std::vector<std::string>& paths, const std::string& slot_name, bool armed) {
  if (slot_name == slot_name_ && std::ranges::equal(paths, disks_, {}, {}, &Disk::path)) return;
  slot_name_ = slot_name;
  disks_.clear();
  writes_.clear();
  for (const auto& path : paths) disks_.push_back({path, armed});
}

void Disks::request_reads() {
  for (auto& disk : disks_) disk.read_wanted = true;
}

void Disks::request_writes(const DiskJob& write) {
  writes_[write.target] = {};
  for (auto& disk : disks_) disk.queued_writes[write.target] = write;
}

void Disks::forget_writes(NodeId target) {
  writes_.erase(target);
  for (auto& disk : disks_) {
    disk.queued_writes.erase(target);
    if (disk.job && disk.job->target == target) disk.job->target = {};
  }
}

void Disks::advance(bool may_clear, bool keeps_fence_requests, Instant now, Output& out) {
  for (auto& disk : disks_) {
    if (disk.job && now - disk.job_started > io_timeout) set_problem(disk, msg::watchdog::disk_hangs(disk.path), out);
    if (disk.job || (!disk.read_wanted && disk.queued_writes.empty())) continue;
    DiskJob job;
    const auto found = disk.mailbox.type;
    if (!disk.queued_writes.empty()) {
      job = disk.queued_writes.begin()->second;
      disk.queued_writes.erase(job.target);
    } else if (may_clear && found != sbd::MessageType::clear &&
               !(keeps_fence_requests && sbd::is_fence_request(found))) {
      job.kind = DiskJob::Kind::clear;
      job.message = found;
    }
    job.id = ++last_job_;
    job.path = disk.path;
    job.own_slot = slot_name_;
    disk.read_wanted = false;
    disk.job_started = now;
    disk.job = job;
    out.disk_jobs.push_back(std::move(job));
  }
}

std::optional<SelfFence> Disks::on_done(const DiskDone& done, Instant now, Output& out) {
  const auto disk = std::ranges::find_if(disks_, [&](const Disk& it) { return it.job && it.job->id == done.id; });
  if (disk == disks_.end()) return std::nullopt;
  count_write(disk->job->target, done.error.empty() && !sbd::is_fence_request(done.mailbox.type), now);
  disk->job.reset();
  if (!done.error.empty()) {
    disk->mailbox = {};
    set_problem(*disk, done.error, out);
    return std::nullopt;
  }
  disk->timeouts = done.timeouts;
  return on_mailbox(*disk, done.mailbox, out);
}

void Disks::count_write(NodeId target, bool succeeded, Instant now) {
  const auto found = writes_.find(target);
  if (found == writes_.end()) return;
  auto& progress = found->second;
  if (!succeeded)
    ++progress.failed;
  else if (++progress.succeeded == required())
    progress.completed = now;
}

std::optional<SelfFence> Disks::on_mailbox(Disk& disk, const sbd::Mailbox& mailbox, Output& out) {
  const auto description = [&] {
    return msg::watchdog::disk_message(mailbox.sender, sbd::name_of(mailbox.type), disk.path);
  };
  if (std::exchange(disk.mailbox, mailbox) != mailbox && mailbox.type != sbd::MessageType::clear) {
    out.notes.push_back({Level::notice, description()});
    if (mailbox.type == sbd::MessageType::exit)
      out.notes.push_back({Level::warning, msg::watchdog::exit_message_ignored()});
  }
  if (sbd::is_fence_request(mailbox.type)) {
    if (disk.obeys_requests) return SelfFence{action_of(mailbox.type), description()};
    disk.problem = msg::watchdog::slot_not_clear(disk.path);
    return std::nullopt;
  }
  disk.obeys_requests = true;
  disk.clear_at = disk.job_started;
  set_problem(disk, {}, out);
  return std::nullopt;
}

void Disks::set_problem(Disk& disk, const UserMessage& problem, Output& out) {
  if (std::exchange(disk.problem, problem).empty() == problem.empty()) return;
  if (problem.empty())
    out.notes.push_back({Level::notice, msg::watchdog::disk_recovered(disk.path)});
  else
    out.notes.push_back({Level::warning, problem});
}

std::size_t Disks::usable() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(disks_, [](const Disk& disk) { return disk.timeouts && disk.problem.empty(); }));
}

UserMessage Disks::problem() const {
  for (const auto& disk : disks_)
    if (!disk.problem.empty()) return disk.problem;
  return {};
}

std::optional<sbd::Timeouts> Disks::timeouts() const {
  std::optional<sbd::Timeouts> longest;
  for (const auto& disk : disks_) {
    if (!disk.timeouts) continue;
    if (!longest) longest = disk.timeouts;
    longest->watchdog = std::max(longest->watchdog, disk.timeouts->watchdog);
    longest->msgwait = std::max(longest->msgwait, disk.timeouts->msgwait);
  }
  return longest;
}

bool Disks::is_clearing() const {
  return std::ranges::any_of(disks_,
                             [](const Disk& disk) { return disk.job && disk.job->kind == DiskJob::Kind::clear; });
}

Instant Disks::proof() const {
  if (disks_.empty()) return long_ago;
  std::vector<Instant> times(disks_.size());
  std::ranges::transform(disks_, times.begin(), &Disk::clear_at);
  std::ranges::sort(times);
  // Fewer than the required number of disks were read earlier, so a complete write includes one of the others.
  return times[required() - 1];
}

Disks::Writes Disks::writes(NodeId target) const {
  const auto found = writes_.find(target);
  return found == writes_.end() ? Writes{} : found->second;
}

}  // namespace relevo::watchdog
