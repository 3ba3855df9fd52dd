// Sends each sd_notify message as one datagram. Errors are ignored, because the service manager may not be listening.
#include "common/io/notify.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>

#include "common/base/text.hpp"
#include "common/io/unix_path.hpp"

namespace relevo::io {
namespace {

std::string take_variable(const char* name) {
  const char* value = std::getenv(name);
  std::string text = value == nullptr ? "" : value;
  ::unsetenv(name);
  return text;
}

}  // namespace

ServiceNotifier::ServiceNotifier(Loop& loop) : loop_(loop), socket_(take_variable("NOTIFY_SOCKET")) {
  const auto us = parse_uint(take_variable("WATCHDOG_USEC"));
  const auto pid = take_variable("WATCHDOG_PID");
  const bool is_for_this_process = pid.empty() || pid == std::to_string(::getpid());
  if (us && is_for_this_process) watchdog_ = std::chrono::microseconds(std::min<std::uint64_t>(*us, 86'400'000'000));
}

void ServiceNotifier::ready() {
  send_message("READY=1");
  if (socket_.empty() || watchdog_ == Duration{}) return;
  send_message("WATCHDOG=1");
  watchdog_timer_.emplace(loop_, std::max<Duration>(watchdog_ / 4, 50ms), [this] { send_message("WATCHDOG=1"); });
}

void ServiceNotifier::set_grace_period(Duration grace) {
  if (watchdog_ == Duration{}) return;
  constexpr auto restart_time = 3s;
  const auto timeout = std::max<Duration>(watchdog_, grace - restart_time);
  send_message("WATCHDOG_USEC=" + std::to_string(timeout / std::chrono::microseconds(1)));
}

void ServiceNotifier::status(const std::string& text) { send_message("STATUS=" + text); }
void ServiceNotifier::stopping() { send_message("STOPPING=1"); }

void ServiceNotifier::send_message(const std::string& message) const {
  if (socket_.empty()) return;
  const Fd fd(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  const auto send = [&](const sockaddr_un& to, std::size_t size) {
    (void)::sendto(fd.get(), message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL,
                   reinterpret_cast<const sockaddr*>(&to), static_cast<socklen_t>(size));
  };
  if (socket_.front() == '@') {  // an abstract socket: a leading zero byte, and no terminating one
    sockaddr_un to{};
    if (socket_.size() > sizeof to.sun_path) return;
    to.sun_family = AF_UNIX;
    std::copy(socket_.begin() + 1, socket_.end(), to.sun_path + 1);
    return send(to, offsetof(sockaddr_un, sun_path) + socket_.size());
  }
  if (const auto path = unix_path(socket_)) send(path->address, sizeof(sockaddr_un));
}

}  // namespace relevo::io
