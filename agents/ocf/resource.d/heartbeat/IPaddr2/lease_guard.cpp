// The lease guard process. It replaces a timer of the kernel, so it must also run on a host that is overloaded.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/lease_guard.hpp"

#include <poll.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <ctime>
#include <fstream>
#include <map>

#include "agents/ocf/resource.d/heartbeat/IPaddr2/cut_off_guard.hpp"
#include "common/base/time.hpp"
#include "common/net/guarded_lease.hpp"
#include "common/net/host.hpp"
#include "common/net/lease.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

using GuardClock = std::chrono::steady_clock;
using GuardedLeases = std::map<std::string, net::GuardedLease>;  // by resource

constexpr auto guard_retry_delay = 10ms;

/// A container may refuse each of these steps. The guard then still works, unless the host is overloaded.
void protect_guard() {
  for (const int signal : {SIGHUP, SIGINT, SIGTERM}) std::signal(signal, SIG_IGN);
  // Without a handler, the kernel would restart an interrupted wait with the time that was left.
  std::signal(SIGCONT, [](int) {});
  std::ofstream("/proc/self/oom_score_adj") << "-1000";
  const sched_param priority{::sched_get_priority_min(SCHED_RR)};
  ::sched_setscheduler(0, SCHED_RR, &priority);
  // The listing loads the code that the end of a lease needs, so that it is locked too.
  (void)net::Host().addresses();
  ::mlockall(MCL_CURRENT | MCL_ONFAULT);
}

/// Sleeps until a message arrives or `end` has come. The timer sends SIGCONT, which also ends a SIGSTOP.
void wait_for_message(int socket, int membership_socket, timer_t timer, std::optional<GuardClock::time_point> end) {
  const auto time_left = end ? std::max<Duration>(*end - GuardClock::now(), 1ms) : Duration(0);
  const itimerspec times{{0, Duration(guard_retry_delay).count()}, {time_left / 1s, (time_left % 1s).count()}};
  ::timer_settime(timer, 0, &times, nullptr);
  std::array<pollfd, 2> inputs{{{socket, POLLIN, 0}, {membership_socket, POLLIN, 0}}};
  ::ppoll(inputs.data(), inputs.size(), end ? &times.it_value : nullptr, nullptr);
}

/// Reads all waiting messages. Returns false if the resource manager has closed the socket.
bool receive_messages(GuardedLeases& leases, CutOffGuard& cut_off) {
  static char buffer[net::max_guard_message];
  for (;;) {
    const auto size = ::recv(STDIN_FILENO, buffer, sizeof buffer, MSG_DONTWAIT);
    // A resource manager that dies before it has read the guard's byte resets the socket, but its messages are intact.
    if (size < 0 && errno == ECONNRESET) continue;
    if (size <= 0) return size < 0 && (errno == EAGAIN || errno == EINTR);
    const std::string_view message(buffer, static_cast<std::size_t>(size));
    if (auto rule = net::decode_cut_off_message(message)) {
      cut_off.set_rule(std::move(*rule));
      continue;
    }
    if (const auto extension = net::decode_lease_extension(message)) {
      for (auto& [resource, lease] : leases) {
        if (lease.end != extension->from) continue;
        lease.end = extension->to;
        cut_off.on_renewal(resource);
      }
      continue;
    }
    for (const auto& lease : net::decode_guarded_leases(message)) {
      leases.insert_or_assign(lease.resource, lease);
      cut_off.on_renewal(lease.resource);
    }
  }
}

const net::InterfaceAddress* guarded_address(net::Host& host, const net::GuardedLease& lease) {
  for (auto [one, end] = host.addresses()->equal_range(lease.ip); one != end; ++one)
    if (one->second.created == lease.created && one->second.interface == lease.interface) return &one->second;
  return nullptr;
}

/// Removes the address if its lease has ended, or else makes the kernel end it. Returns whether nothing is left to do.
bool enforce_lease(const std::string& folder, const net::GuardedLease& lease, const net::RenewalLock& lock,
                   net::Host& host) {
  const auto* found = guarded_address(host, lease);
  // The address of an unmanaged resource has no lease.
  if (found == nullptr || found->valid_lft == net::forever) return true;
  const auto time_left = std::chrono::ceil<std::chrono::seconds>(lease.end - GuardClock::now()).count();
  if (time_left <= 0) {
    const auto removed = host.remove_address(*found, "");
    return removed || removed.error().kind == ErrorKind::not_found;
  }
  auto shortened = *found;
  shortened.valid_lft = static_cast<std::uint32_t>(time_left);
  shortened.preferred_lft = std::min(shortened.preferred_lft, shortened.valid_lft);
  // Setting a lifetime would add an address that a stop has just removed. A stop removes the record first.
  return found->valid_lft <= shortened.valid_lft ||
         (lock.is_held() && net::read_lease(folder, lease.resource) && host.extend_address(shortened, ""));
}

/// Enforces the leases that have ended, or all of them, and forgets those for which that has succeeded.
void enforce_leases(const std::string& folder, GuardedLeases& leases, bool all_leases) {
  std::vector<GuardedLeases::iterator> due;
  const auto now = GuardClock::now();
  for (auto one = leases.begin(); one != leases.end(); ++one)
    if (all_leases || one->second.end <= now) due.push_back(one);
  if (due.empty()) return;
  const net::RenewalLock lock(folder);
  net::Host host;
  if (!host.addresses()) return;
  std::ranges::stable_partition(due, [&](const auto& one) {
    const auto* address = guarded_address(host, one->second);
    return address == nullptr || !net::is_primary(*address);
  });
  for (const auto& one : due)
    if (enforce_lease(folder, one->second, lock, host)) leases.erase(one);
}

/// Returns the ID of the guard process that has started last, as text. It is empty if no guard could record it.
std::string newest_guard(const std::string& path) {
  std::array<char, 32> id{};
  const auto size = ::readlink(path.c_str(), id.data(), id.size());
  return {id.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))};
}

/// Records this process as the newest guard, and returns what is recorded afterward.
std::string record_guard(const std::string& path) {
  const auto id = std::to_string(::getpid());
  const auto temporary = path + "." + id;
  if (::symlink(id.c_str(), temporary.c_str()) == 0) ::rename(temporary.c_str(), path.c_str());
  return newest_guard(path);
}

}  // namespace

int run_lease_guard(const std::string& state_folder) {
  sigevent resume{};
  resume.sigev_notify = SIGEV_SIGNAL;
  resume.sigev_signo = SIGCONT;
  timer_t timer{};
  if (::timer_create(CLOCK_MONOTONIC, &resume, &timer) != 0) return 1;
  protect_guard();
  // If this fails, the resource manager has died since it started this process. Its rule is still in the socket.
  ::send(STDIN_FILENO, &net::guard_with_extensions, 1, MSG_NOSIGNAL);
  const auto guard_path = state_folder + "/newest-lease-guard";
  const auto own_record = record_guard(guard_path);
  GuardedLeases leases;
  CutOffGuard cut_off(state_folder);
  for (bool is_connected = true;;) {
    is_connected = is_connected && receive_messages(leases, cut_off);
    // A resource manager starts a guard only when it may renew or add an address. Its renewals go to that guard.
    if (!is_connected && newest_guard(guard_path) != own_record) cut_off.on_successor();
    for (const auto& lease : cut_off.advance(GuardClock::now())) leases.insert_or_assign(lease.resource, lease);
    enforce_leases(state_folder, leases, !is_connected);
    auto next = cut_off.next_deadline();
    if (!is_connected && leases.empty()) {
      // A resource manager that renews these leases after a restart starts its own guard.
      const auto now = GuardClock::now(), exit_time = cut_off.needed_until(now);
      if (now >= exit_time) return 0;
      next = std::min(next.value_or(exit_time), exit_time);
    }
    for (const auto now = GuardClock::now(); const auto& [resource, lease] : leases) {
      const auto due = is_connected && lease.end > now ? lease.end : now + guard_retry_delay;
      next = std::min(next.value_or(due), due);
    }
    wait_for_message(is_connected ? STDIN_FILENO : -1, cut_off.descriptor(), timer, next);
  }
}

}  // namespace relevo::agents::ipaddr2
