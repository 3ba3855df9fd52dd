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
    if (size == 0 || (size < 0 && errno != EAGAIN)) disconnect();
  }
  if (!is_ready_) return false;
  const auto message = net::encode_guarded_leases(leases);
  if (message.size() > net::max_guard_message ||
      ::send(socket_.get(), message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL) < 0) {
    disconnect();
    return false;
  }
  for (const auto& lease : leases) leases_.insert_or_assign(lease.resource, lease);
  return true;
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

void LeaseGuard::keep_only(const std::vector<std::string>& resources) {
  const std::lock_guard lock(mutex_);
  std::erase_if(leases_, [&](const auto& entry) { return !std::ranges::binary_search(resources, entry.first); });
  if (!leases_.empty() || (!is_ready_ && !resources.empty())) return;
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
  if (::send(socket_.get(), message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL) < 0) disconnect();
}

void LeaseGuard::disconnect() {
  socket_.reset();
  is_ready_ = false;
  leases_.clear();
}

}  // namespace relevo::resmgr
