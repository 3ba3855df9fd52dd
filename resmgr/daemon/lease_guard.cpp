// Starts IPaddr2 as the lease guard, with one end of a socket pair as its standard input.
#include "resmgr/daemon/lease_guard.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "common/base/time.hpp"
#include "common/io/program.hpp"

namespace relevo::resmgr {

void LeaseGuard::set_cut_off_rule(net::CutOffMessage message) {
  const std::lock_guard lock(mutex_);
  cut_off_ = std::move(message);
  if (socket_.valid()) send_cut_off_rule();
}

void LeaseGuard::expect_address() {
  const std::lock_guard lock(mutex_);
  if (cut_off_.rule.delay && !socket_.valid()) start();
}

bool LeaseGuard::renew(const std::vector<net::GuardedLease>& leases) {
  const std::lock_guard lock(mutex_);
  if (!socket_.valid()) start();
  if (socket_.valid() && !is_ready_) {
    char byte = 0;
    const auto size = ::recv(socket_.get(), &byte, 1, MSG_DONTWAIT);
    is_ready_ = size == 1;
    can_extend_ = byte == net::guard_with_extensions;
    if (size == 0 || (size < 0 && errno != EAGAIN)) disconnect();
  }
  if (!is_ready_) return false;
  constexpr std::ptrdiff_t leases_per_message = 64;
  for (auto first = leases.begin(), end = first; first != leases.end(); first = end) {
    end = std::ranges::next(first, leases_per_message, leases.end());
    if (!send(net::encode_guarded_leases({first, end}))) return false;
  }
  for (const auto& lease : leases) last_end_ = leases_.insert_or_assign(lease.resource, lease).first->second.end;
  return true;
}

bool LeaseGuard::extend(const net::LeaseExtension& extension) {
  const std::lock_guard lock(mutex_);
  if (!is_ready_ || !can_extend_ || extension.from != last_end_ || last_end_ <= std::chrono::steady_clock::now() ||
      !send(net::encode_lease_extension(extension)))
    return false;
  for (auto& [resource, lease] : leases_)
    if (lease.end == extension.from) lease.end = extension.to;
  last_end_ = extension.to;
  return true;
}

bool LeaseGuard::send(const std::string& message) {
  if (message.size() > net::max_guard_message ||
      ::send(socket_.get(), message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL) < 0)
    disconnect();
  return socket_.valid();
}

bool LeaseGuard::has_expired(const std::string& resource, const net::InterfaceAddress& address) const {
  const std::lock_guard lock(mutex_);
  const auto lease = leases_.find(resource);
  return lease != leases_.end() && lease->second.created == address.created && address.valid_lft != net::forever &&
         lease->second.end <= std::chrono::steady_clock::now();
}

void LeaseGuard::forget(const std::string& resource) {
  const std::lock_guard lock(mutex_);
  leases_.erase(resource);
}

void LeaseGuard::exit_if_idle(bool has_resources) {
  const std::lock_guard lock(mutex_);
  if (!leases_.empty() || (!is_ready_ && has_resources)) return;
  disconnect();
  next_start_ = {};
}

/// A failure needs no message, because the kernel then enforces the leases.
void LeaseGuard::start() {
  constexpr auto restart_delay = 5s;
  const auto now = std::chrono::steady_clock::now();
  std::array<int, 2> ends{};
  if (now < next_start_ || ::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends.data()) != 0) return;
  next_start_ = now + restart_delay;
  socket_.reset(ends[0]);
  // One round must fit, even if the guard does not run at once.
  constexpr int buffer_size = 2 << 20;
  ::setsockopt(ends[0], SOL_SOCKET, SO_SNDBUFFORCE, &buffer_size, sizeof buffer_size);
  const io::Fd input(ends[1]);
  send_cut_off_rule();
  // Without the path in its command line, the guard survives a command that kills the daemons by name.
  (void)io::start_detached({.path = agent_,
                            .name = "IPaddr2",
                            .arguments = {net::lease_guard_option, record_dir_},
                            .inherit_environment = false},
                           {.descriptors = {input.get(), io::null_device, io::null_device},
                            .close_other_descriptors = true,
                            .directory = "/",
                            .signals = io::SignalState::reset});
}

void LeaseGuard::send_cut_off_rule() {
  auto message = net::encode_cut_off_message(cut_off_);
  // Without the whole list, the guard would remove addresses that may stay.
  if (message.size() > net::max_guard_message)
    message = net::encode_cut_off_message({{.delay = cut_off_.rule.delay}, cut_off_.membership_socket});
  send(message);
}

void LeaseGuard::disconnect() {
  socket_.reset();
  is_ready_ = false;
  last_end_ = {};
  leases_.clear();
}

}  // namespace relevo::resmgr
