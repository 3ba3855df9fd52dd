// The thread that renews leases during a long step. It has its own event loop and its own connection to the membership
// daemon, because the main loop is blocked.
#include "resmgr/daemon/lease_backup.hpp"

#include <sys/timerfd.h>

#include <csignal>
#include <cstdint>
#include <utility>

#include "common/io/loop.hpp"
#include "membership/client/client.hpp"

namespace relevo::resmgr {
namespace {

/// Renewals are due 0.4 s, 0.8 s, 1.2 s, ... after the start of a step.
constexpr long period_nanoseconds = 400'000'000;
constexpr auto membership_timeout = std::chrono::milliseconds(300);

void set_period(const io::Fd& timer, long nanoseconds) {
  const itimerspec period{{0, nanoseconds}, {0, nanoseconds}};
  ::timerfd_settime(timer.get(), 0, &period, nullptr);
}

}  // namespace

LeaseBackup::LeaseBackup(std::string membership_socket, lease::Keeper& keeper)
    : membership_socket_(std::move(membership_socket)),
      timer_(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC)),
      keeper_(keeper) {}

LeaseBackup::~LeaseBackup() {
  if (!thread_.joinable()) return;
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = true;
  }
  // A short period wakes the thread from its read of the timer.
  set_period(timer_, 1'000'000);
  thread_.join();
}

void LeaseBackup::start_thread() {
  // Signals belong to the main thread. The new thread inherits the mask.
  sigset_t all, former;
  sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &former);
  thread_ = std::thread([this] { run(); });
  ::pthread_sigmask(SIG_SETMASK, &former, nullptr);
}

void LeaseBackup::set_takeover_time(Duration time) {
  const std::lock_guard lock(mutex_);
  takeover_time_ = time;
}

void LeaseBackup::begin_step() {
  const std::lock_guard lock(mutex_);
  if (!permit_ || !keeper_.needs_backup() || !timer_.valid()) return;
  if (!thread_.joinable()) start_thread();
  step_start_ = std::chrono::steady_clock::now();
  set_period(timer_, period_nanoseconds);
}

void LeaseBackup::end_step(const QuorumView* membership) {
  const std::lock_guard lock(mutex_);
  if (std::exchange(step_start_, std::nullopt)) set_period(timer_, 0);
  permit_ = membership != nullptr ? std::optional(Permit{membership->ring, membership->quorate}) : std::nullopt;
}

void LeaseBackup::run() {
  for (std::uint64_t expirations = 0; ::read(timer_.get(), &expirations, sizeof expirations) > 0;) {
    if (const std::lock_guard lock(mutex_); is_ending_) return;
    renew();
  }
}

std::optional<LeaseBackup::Permit> LeaseBackup::ask_membership() const {
  io::Loop loop;
  std::optional<Permit> current;
  membership::Handlers handlers;
  handlers.on_quorum = [&](const QuorumView& view) {
    current = Permit{view.ring, view.quorate};
    loop.stop();
  };
  const auto client = membership::Client::connect(loop, membership_socket_, std::move(handlers));
  if (!client) return std::nullopt;
  io::Timer timeout(loop);
  timeout.after(membership_timeout, [&] { loop.stop(); });
  loop.run();
  return current;
}

void LeaseBackup::renew() {
  const auto current = ask_membership();
  // The lock keeps the main loop in end_step(), so it can neither use the keeper nor withdraw its permit meanwhile.
  const std::lock_guard lock(mutex_);
  if (step_start_ && current && current == permit_)
    keeper_.renew_during_step(Instant(step_start_->time_since_epoch()) + takeover_time_);
}

}  // namespace relevo::resmgr
