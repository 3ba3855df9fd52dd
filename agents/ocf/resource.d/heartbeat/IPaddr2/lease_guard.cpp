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
#include <optional>

#include "agents/ocf/resource.d/heartbeat/IPaddr2/contact_watch.hpp"
#include "resmgr/lease/guard.hpp"
#include "resmgr/lease/host/kernel_node.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

using GuardClock = std::chrono::steady_clock;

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
  const itimerspec times{{0, lease::Guard::retry_delay.count()}, {time_left / 1s, (time_left % 1s).count()}};
  ::timer_settime(timer, 0, &times, nullptr);
  std::array<pollfd, 2> inputs{{{socket, POLLIN, 0}, {membership_socket, POLLIN, 0}}};
  ::ppoll(inputs.data(), inputs.size(), end ? &times.it_value : nullptr, nullptr);
}

void receive_messages(lease::Guard& guard) {
  static std::array<char, lease::max_guard_message> buffer;
  while (guard.is_connected()) {
    const auto size = ::recv(STDIN_FILENO, buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (size < 0 && (errno == EAGAIN || errno == EINTR)) return;
    if (size > 0) guard.on_message({buffer.data(), static_cast<std::size_t>(size)});
    // A resource manager that dies before it has read the guard's byte resets the socket, but its messages are intact.
    else if (size == 0 || errno != ECONNRESET)
      guard.on_disconnected();
  }
}

void receive_contact(lease::Guard& guard, std::optional<ContactWatch>& watch) {
  auto socket = guard.watched_socket();
  if (socket.empty()) return watch.reset();
  if (!watch) watch.emplace(std::move(socket));
  while (const auto contact = watch->next_report(GuardClock::now())) guard.on_contact(*contact);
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
  ::send(STDIN_FILENO, &lease::guard_with_extensions, 1, MSG_NOSIGNAL);
  const auto guard_path = state_folder + "/newest-lease-guard";
  const auto own_record = record_guard(guard_path);
  lease::KernelNode node(state_folder);
  lease::Guard guard(node);
  for (std::optional<ContactWatch> watch;;) {
    receive_messages(guard);
    if (!guard.is_connected() && newest_guard(guard_path) != own_record) guard.on_successor();
    receive_contact(guard, watch);
    const auto next = guard.advance();
    if (next.exits) return 0;
    auto end = watch ? watch->next_deadline() : std::nullopt;
    if (next.deadline)
      end = std::min(end.value_or(GuardClock::time_point::max()),
                     GuardClock::time_point(next.deadline->time_since_epoch()));
    wait_for_message(guard.is_connected() ? STDIN_FILENO : -1, watch ? watch->descriptor() : -1, timer, end);
  }
}

}  // namespace relevo::agents::ipaddr2
