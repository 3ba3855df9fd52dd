// Starts IPaddr2 as the lease guard, with one end of a socket pair as its standard input.
#include "resmgr/daemon/lease_guard.hpp"

#include <sys/socket.h>

#include <array>
#include <cerrno>

#include "common/io/program.hpp"

namespace relevo::resmgr {

bool LeaseGuard::start(const std::string& first_message) {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) return false;
  socket_.reset(ends[0]);
  // One round must fit, even if the guard does not run at once.
  constexpr int buffer_size = 2 << 20;
  ::setsockopt(ends[0], SOL_SOCKET, SO_SNDBUFFORCE, &buffer_size, sizeof buffer_size);
  const io::Fd input(ends[1]);
  if (!send(first_message)) return false;
  // Without the path in its command line, the guard survives a command that kills the daemons by name.
  const auto started = io::start_detached({.path = agent_,
                                           .name = "IPaddr2",
                                           .arguments = {lease::lease_guard_option, record_dir_},
                                           .inherit_environment = false},
                                          {.descriptors = {input.get(), io::null_device, io::null_device},
                                           .close_other_descriptors = true,
                                           .directory = "/",
                                           .signals = io::SignalState::reset});
  return started.has_value();
}

LeaseGuard::Greeting LeaseGuard::read_greeting() {
  char byte = 0;
  const auto size = ::recv(socket_.get(), &byte, 1, MSG_DONTWAIT);
  if (size == 1) return byte == lease::guard_with_extensions ? Greeting::ready_with_extensions : Greeting::ready;
  return size < 0 && errno == EAGAIN ? Greeting::none_yet : Greeting::closed;
}

bool LeaseGuard::send(const std::string& message) {
  return ::send(socket_.get(), message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL) >= 0;
}

}  // namespace relevo::resmgr
