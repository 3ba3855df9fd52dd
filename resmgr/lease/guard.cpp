// A loss of contact marks the addresses, and shortens their leases. One function then enforces all leases.
#include "resmgr/lease/guard.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "resmgr/model/instance_name.hpp"

namespace relevo::lease {

void Guard::on_message(std::string_view message) {
  if (auto rule = decode_cut_off_message(message)) {
    cut_off_ = std::move(*rule);
    if (!cut_off_.rule.delay) loss_ = {};
    return;
  }
  if (const auto extension = decode_lease_extension(message)) {
    for (auto& [resource, lease] : leases_) {
      if (lease.end != extension->from) continue;
      lease.end = extension->to;
      note_renewal(resource);
    }
    return;
  }
  for (const auto& lease : decode_guarded_leases(message)) {
    leases_.insert_or_assign(lease.resource, lease);
    note_renewal(lease.resource);
  }
}

void Guard::note_renewal(const std::string& resource) {
  if (const auto marked = loss_.marked.find(resource); marked != loss_.marked.end()) marked->second.is_renewed = true;
}

void Guard::on_successor() {
  for (auto& [resource, marked] : loss_.marked) marked.is_renewed = true;
}

void Guard::on_contact(ClusterContact contact) {
  if (!cut_off_.rule.delay || std::exchange(loss_.contact, contact) == contact || contact == ClusterContact::quorate)
    return;
  const auto end = node_.now() + *cut_off_.rule.delay;
  mark_addresses(end);
  loss_.second_search = loss_.second_search.value_or(end);
}

Guard::Next Guard::advance() {
  end_marked_leases(node_.now());
  enforce_leases();
  const auto now = node_.now();
  Next next{loss_.second_search};
  const auto consider = [&next](Instant time) { next.deadline = std::min(next.deadline.value_or(time), time); };
  for (const auto& [resource, marked] : loss_.marked) consider(marked.lease.end);
  for (const auto& [resource, lease] : leases_)
    consider(is_connected_ && lease.end > now ? lease.end : now + retry_delay);
  if (is_connected_ || !leases_.empty()) return next;
  // A resource manager that renews these leases after a restart starts its own guard.
  const auto exit_time = needed_until(now);
  consider(exit_time);
  next.exits = now >= exit_time;
  return next;
}

bool Guard::must_give_up(const std::string& resource) const {
  return cut_off_.rule.applies(loss_.contact, model::primitive_id_string(resource));
}

/// The records are read because the resource manager may die before it has sent the lease of a new address.
std::map<std::string, InterfaceAddress> Guard::leased_addresses() {
  std::map<std::string, InterfaceAddress> leased;
  const auto& records = node_.read_records();
  if (records.empty() || !node_.list()) return leased;
  for (const auto& [resource, record] : records)
    // The address of an unmanaged resource has no lease.
    if (const auto* address = node_.find(record); address != nullptr && address->valid_lft != net::forever)
      leased.emplace(resource, *address);
  return leased;
}

void Guard::mark_addresses(Instant end) {
  if (loss_.contact == ClusterContact::quorate) return;
  for (const auto& [resource, address] : leased_addresses()) {
    if (!must_give_up(resource)) continue;
    const Marked marked{{resource, address.ip, address.interface, address.created, end}};
    // An earlier loss keeps its deadline, unless the address has been added again since.
    auto& known = loss_.marked.try_emplace(resource, marked).first->second;
    if (known.lease.created != address.created) known = marked;
    known.is_renewed = false;
  }
}

void Guard::end_marked_leases(Instant now) {
  if (loss_.second_search && (now >= *loss_.second_search || loss_.contact == ClusterContact::quorate)) {
    mark_addresses(now);
    loss_.second_search.reset();
  }
  std::erase_if(loss_.marked, [&](const auto& entry) {
    const auto& [resource, marked] = entry;
    // The return of quorum is not enough. The other nodes may already have decided to start the address, and only a
    // resource manager that is in sync with them renews it.
    if (marked.is_renewed && !must_give_up(resource)) return true;
    if (now < marked.lease.end) return false;
    node_.mark_given_up(resource);
    leases_.insert_or_assign(resource, marked.lease);
    return true;
  });
}

/// Enforces the leases that have ended, or all of them if the keeper is gone. Forgets those for which that succeeds.
void Guard::enforce_leases() {
  std::vector<const GuardedLease*> due;
  for (const auto now = node_.now(); const auto& [resource, lease] : leases_)
    if (!is_connected_ || lease.end <= now) due.push_back(&lease);
  if (due.empty()) return;
  const Lock lock(node_);
  // Only a lease that is handed to the kernel needs its record, and a removal must not wait for a thousand files.
  const Records none;
  const auto& records = lock.is_held() && !is_connected_ ? node_.read_records() : none;
  if (!node_.list()) return;
  std::ranges::stable_partition(due, [this](const GuardedLease* lease) {
    const auto* address = find(*lease);
    return address == nullptr || !net::is_primary(*address);
  });
  for (const auto* lease : due)
    if (enforce(*lease, records)) leases_.erase(leases_.find(lease->resource));
}

const InterfaceAddress* Guard::find(const GuardedLease& lease) {
  for (auto [one, end] = node_.addresses().equal_range(lease.ip); one != end; ++one)
    if (one->second.created == lease.created && one->second.interface == lease.interface) return &one->second;
  return nullptr;
}

/// Removes the address if its lease has ended, or else makes the kernel end it. Returns whether nothing is left to do.
bool Guard::enforce(const GuardedLease& lease, const Records& records) {
  const auto* found = find(lease);
  // The address of an unmanaged resource has no lease.
  if (found == nullptr || found->valid_lft == net::forever) return true;
  const auto address = *found;
  const auto seconds = seconds_until(lease.end, node_.now());
  if (seconds == 0) {
    const auto removed = node_.remove(address, "");
    return removed || removed.error().kind == ErrorKind::not_found;
  }
  // Setting a lifetime would add an address that a stop has just removed. A stop removes the record first.
  return address.valid_lft <= seconds || (records.contains(lease.resource) && node_.set_lifetime(address, seconds, ""));
}

/// Returns until when the guard is needed if no lease is renewed any more. When that time comes, it is extended once
/// for the addresses of starts that were still running.
Instant Guard::needed_until(Instant now) {
  auto& exit_time = loss_.exit_time;
  if (!cut_off_.rule.delay) return now;
  if (exit_time && (now < *exit_time || std::exchange(loss_.has_reread_records, true))) return *exit_time;
  // The agent writes its record after it has added the address, and the resource manager can die in between.
  constexpr auto start_time = 3s;
  auto last = exit_time ? now : now + start_time;
  for (const auto& [resource, address] : leased_addresses())
    last = std::max(last, now + std::chrono::seconds(address.valid_lft));
  return exit_time.emplace(last);
}

}  // namespace relevo::lease
