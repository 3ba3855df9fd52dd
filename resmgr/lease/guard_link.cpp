// A renewal counts as guarded only after the guard has said that it is ready.
#include "resmgr/lease/guard_link.hpp"

#include <algorithm>

namespace relevo::lease {

void GuardLink::set_cut_off_rule(CutOffMessage message) {
  cut_off_ = std::move(message);
  if (is_connected_) send(cut_off_text());
}

void GuardLink::expect_address(Instant now) {
  if (cut_off_.rule.delay) start(now);
}

bool GuardLink::renew(const std::vector<GuardedLease>& leases, Instant now) {
  using Greeting = GuardProcess::Greeting;
  start(now);
  if (is_connected_ && !is_ready_) {
    const auto greeting = process_->read_greeting();
    can_extend_ = greeting == Greeting::ready_with_extensions;
    is_ready_ = can_extend_ || greeting == Greeting::ready;
    if (greeting == Greeting::closed) disconnect();
  }
  if (!is_ready_) return false;
  constexpr std::ptrdiff_t leases_per_message = 64;
  for (auto first = leases.begin(), end = first; first != leases.end(); first = end) {
    end = std::ranges::next(first, leases_per_message, leases.end());
    if (!send(encode_guarded_leases({first, end}))) return false;
  }
  for (const auto& lease : leases) last_end_ = leases_.insert_or_assign(lease.resource, lease).first->second.end;
  return true;
}

bool GuardLink::extend(const LeaseExtension& extension, Instant now) {
  if (!is_ready_ || !can_extend_ || extension.from != last_end_ || last_end_ <= now ||
      !send(encode_lease_extension(extension)))
    return false;
  for (auto& [resource, lease] : leases_)
    if (lease.end == extension.from) lease.end = extension.to;
  last_end_ = extension.to;
  return true;
}

bool GuardLink::has_expired(const std::string& resource, const InterfaceAddress& address, Instant now) const {
  const auto lease = leases_.find(resource);
  return lease != leases_.end() && lease->second.created == address.created && address.valid_lft != net::forever &&
         lease->second.end <= now;
}

void GuardLink::exit_if_idle(bool has_resources) {
  if (!leases_.empty() || (!is_ready_ && has_resources)) return;
  disconnect();
  next_start_ = {};
}

void GuardLink::start(Instant now) {
  constexpr auto restart_delay = 5s;
  if (process_ == nullptr || is_connected_ || now < next_start_) return;
  next_start_ = now + restart_delay;
  is_connected_ = true;
  // The rule must be in the socket before the guard runs, because this process can die at any moment.
  if (!process_->start(cut_off_text())) disconnect();
}

std::string GuardLink::cut_off_text() const {
  auto message = encode_cut_off_message(cut_off_);
  if (message.size() <= max_guard_message) return message;
  // Without the whole list, the guard would remove addresses that may stay.
  auto shorter = cut_off_;
  shorter.rule.needs_quorum = false;
  shorter.rule.exempt.clear();
  return encode_cut_off_message(shorter);
}

bool GuardLink::send(const std::string& message) {
  if (message.size() > max_guard_message || !process_->send(message)) disconnect();
  return is_connected_;
}

void GuardLink::disconnect() {
  if (is_connected_) process_->disconnect();
  is_connected_ = is_ready_ = false;
  last_end_ = {};
  leases_.clear();
}

}  // namespace relevo::lease
