// Marks the addresses when the contact is lost, and ends their leases after the delay.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/cut_off_guard.hpp"

#include <algorithm>
#include <fstream>
#include <utility>

#include "common/net/host.hpp"
#include "common/net/lease.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::agents::ipaddr2 {

void CutOffGuard::set_rule(net::CutOffMessage message) {
  rule_ = std::move(message.rule);
  if (!rule_.delay)
    *this = CutOffGuard(state_folder_);
  else if (!watch_)
    watch_.emplace(std::move(message.membership_socket));
}

void CutOffGuard::on_renewal(const std::string& resource) {
  if (const auto marked = marked_.find(resource); marked != marked_.end()) marked->second.is_renewed = true;
}

void CutOffGuard::on_successor() {
  for (auto& [resource, marked] : marked_) marked.is_renewed = true;
}

std::vector<net::GuardedLease> CutOffGuard::advance(Time now) {
  if (!watch_ || !rule_.delay) return {};
  while (const auto contact = watch_->next_report(now)) {
    if (std::exchange(contact_, *contact) == *contact || contact_ == ClusterContact::quorate) continue;
    mark_addresses(now + *rule_.delay);
    second_search_ = second_search_.value_or(now + *rule_.delay);
  }
  if (second_search_ && (now >= *second_search_ || contact_ == ClusterContact::quorate)) {
    mark_addresses(now);
    second_search_.reset();
  }
  std::vector<net::GuardedLease> ended;
  std::erase_if(marked_, [&](const auto& entry) {
    const auto& [resource, marked] = entry;
    // The return of quorum is not enough. The other nodes may already have decided to start the address, and only a
    // resource manager that is in sync with them renews it.
    if (marked.is_renewed && !rule_.applies(contact_, model::primitive_id_string(resource))) return true;
    if (now >= marked.lease.end) ended.push_back(marked.lease);
    return now >= marked.lease.end;
  });
  for (const auto& lease : ended) std::ofstream(net::given_up_path(state_folder_, lease.resource)).close();
  return ended;
}

std::optional<CutOffGuard::Time> CutOffGuard::next_deadline() const {
  auto next = watch_ ? watch_->next_deadline() : std::nullopt;
  const auto consider = [&next](Time time) { next = std::min(next.value_or(time), time); };
  if (second_search_) consider(*second_search_);
  for (const auto& [resource, marked] : marked_) consider(marked.lease.end);
  return next;
}

CutOffGuard::Time CutOffGuard::needed_until(Time now) {
  if (exit_time_ && (now < *exit_time_ || std::exchange(has_reread_records_, true))) return *exit_time_;
  // The agent writes its record after it has added the address, and the resource manager can die in between.
  constexpr std::chrono::seconds start_time(3);
  auto last = rule_.delay && !exit_time_ ? now + start_time : now;
  if (rule_.delay)
    for (const auto& [resource, address] : leased_addresses())
      last = std::max(last, now + std::chrono::seconds(address.valid_lft));
  return exit_time_.emplace(last);
}

/// The records are read because the resource manager may die before it has sent the lease of a new address.
std::map<std::string, net::InterfaceAddress> CutOffGuard::leased_addresses() const {
  std::map<std::string, net::InterfaceAddress> leased;
  net::Host host;
  for (const auto& resource : net::leased_resources(state_folder_)) {
    const auto record = net::read_lease(state_folder_, resource);
    const auto* address = record ? net::find_leased(host, *record) : nullptr;
    // The address of an unmanaged resource has no lease.
    if (address != nullptr && address->valid_lft != net::forever) leased.emplace(resource, *address);
  }
  return leased;
}

void CutOffGuard::mark_addresses(Time end) {
  if (contact_ == ClusterContact::quorate) return;
  for (const auto& [resource, address] : leased_addresses()) {
    if (!rule_.applies(contact_, model::primitive_id_string(resource))) continue;
    const Marked marked{{resource, address.ip, address.interface, address.created, end}};
    // An earlier loss keeps its deadline, unless the address has been added again since.
    auto& known = marked_.try_emplace(resource, marked).first->second;
    if (known.lease.created != address.created) known = marked;
    known.is_renewed = false;
  }
}

}  // namespace relevo::agents::ipaddr2
