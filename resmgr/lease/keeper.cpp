// A round lists the addresses, renews those that are there, and then checks that the renewal has added none.
#include "resmgr/lease/keeper.hpp"

#include <algorithm>

#include "common/message/codes/general.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::lease {
namespace {

/// With more leases, a round skips the listing of the addresses if nothing has changed.
constexpr std::size_t many_leases = 64;
/// The delay of the first round after a start. The address cannot be restored before that round has seen it.
constexpr auto first_round_delay = 100ms;
constexpr auto restoration_retry = 20ms;

}  // namespace

void Keeper::allow(bool is_allowed) {
  const bool is_new = std::exchange(is_allowed_, is_allowed) != is_allowed;
  if (is_new) steady_.reset();
  // An early round saves a wake-up, because the caller has woken the process anyway.
  if (is_new || node_.now() - last_round_ >= options_.period * 3 / 4) round();
}

void Keeper::set_extension(Duration extension) {
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(extension);
  if (std::exchange(extension_, seconds) != seconds) steady_.reset();
}

void Keeper::set_active(const std::string& resource, bool is_active) {
  steady_.reset();
  if (is_active) {
    if (resources_.insert(resource).second)
      advance_next_round(seen_.size() > many_leases ? 4 * first_round_delay : first_round_delay);
    return;
  }
  resources_.erase(resource);
  lost_.erase(resource);
  renewed_.erase(resource);
  seen_.erase(resource);
  stranded_.erase(resource);
  restorer_.forget(resource);
  guard_.forget(resource);
  guard_.exit_if_idle(!resources_.empty());
}

void Keeper::set_unmanaged(std::set<std::string> resources) {
  if (unmanaged_ == resources) return;
  unmanaged_ = std::move(resources);
  steady_.reset();
  // The round cannot wait, because the daemon may be about to exit.
  round();
}

void Keeper::set_links(std::set<std::string> up) {
  links_ = std::move(up);
  steady_.reset();
  round();
}

void Keeper::on_removals() {
  restorer_.read_removals();
  steady_.reset();
  if (const auto rest = rested_at_ - node_.now(); rest > Duration{}) return advance_next_round(rest);
  round();
}

void Keeper::renew_during_step(Instant earliest_takeover) {
  // The kernel removes an expired address slightly late.
  constexpr auto expiry_margin = 200ms;
  if (node_.now() + net::default_lease + extension_ + expiry_margin <= earliest_takeover) round();
}

void Keeper::drop_addresses() {
  steady_.reset();
  for (const auto& resource : resources_) restorer_.forget(resource);
  for (const auto& [resource, record] : node_.read_records())
    if (resources_.contains(resource)) seen_.insert_or_assign(resource, record);
  if (const auto listed = node_.list(); !listed)
    return say(Level::error, msg::resmgrd::removal_failed(listed.error().reason));
  for (const bool takes_primaries : {false, true})
    for (const auto& [resource, record] : seen_) {
      const auto* found = is_unmanaged(resource) ? nullptr : node_.find(record);
      if (found == nullptr || net::is_primary(*found) != takes_primaries) continue;
      const auto address = *found;
      if (const auto count = node_.detach_routes(address); count > 0)
        say(Level::notice, msg::resmgrd::routes_detached(resource, ip_text(record.ip), count));
      if (const auto removed = node_.remove(address, record.interface_name))
        say(Level::notice, msg::resmgrd::address_removed(resource, ip_text(record.ip)));
      else if (removed.error().kind != ErrorKind::not_found)  // otherwise its agent was faster
        say(Level::error, msg::general::context(resource, removed.error().reason));
    }
}

bool Keeper::is_unmanaged(const std::string& resource) const { return unmanaged_ && unmanaged_->contains(resource); }

std::uint32_t Keeper::lease_seconds(const Record& record) const {
  return static_cast<std::uint32_t>((record.lease + extension_).count());
}

void Keeper::advance_next_round(Duration delay) { next_round_ = std::min(next_round_, node_.now() + delay); }

void Keeper::round() {
  if (!is_allowed_) return;  // rule 1
  last_round_ = node_.now();
  next_round_ = last_round_ + options_.period * 5 / 4;
  if (resources_.empty() || extend_steady_leases()) return;
  steady_.reset();
  renew_all();
  // Stops wait for each round, and each stop causes an event. The pause keeps a large move from running in lockstep.
  const auto now = node_.now();
  rested_at_ = now + std::min<Duration>(4 * (now - last_round_), first_round_delay);
}

/// This cannot bring an address back, because it changes nothing in the kernel.
bool Keeper::extend_steady_leases() {
  if (!steady_ || last_round_ >= steady_->until || !node_.are_records_current()) return false;
  const auto end = last_round_ + steady_->lease;
  if (!guard_.extend({steady_->lease_end, end}, node_.now())) return false;
  restorer_.note_extension(std::exchange(steady_->lease_end, end), end);
  return true;
}

void Keeper::renew_all() {
  // Rule 3: a stop removes its record, and then waits for this lock before it removes the address.
  const Lock lock(node_);
  const auto& records = node_.read_records();
  if (records.empty()) return;
  // A lease counts from before the address was seen, so that a stall in this round cannot extend it.
  const auto start = node_.now();
  if (const auto listed = node_.list(); !listed)
    return say(Level::error, msg::resmgrd::renewal_failed(listed.error().reason));
  restorer_.begin_round(records);
  std::vector<Renewal> renewals;
  bool is_complete = true;
  for (const auto& [resource, record] : records) {
    if (!resources_.contains(resource)) continue;
    seen_.insert_or_assign(resource, record);
    if (auto address = renewable_address(resource, record))
      renewals.push_back({resource, record, std::move(*address)});
    else
      is_complete = false;
  }
  if (renew(renewals, start) && (!is_complete || node_.may_have_removals())) undo_returns(renewals, records);
  if (!is_complete || !node_.reports_removals() || !stranded_.empty() || restorer_.is_busy(start)) steady_.reset();
}

/// Returns nothing if the address is missing, has expired or was just added again.
std::optional<InterfaceAddress> Keeper::renewable_address(const std::string& resource, const Record& record) {
  const auto* found = node_.find(record);
  if (found == nullptr) {
    handle_missing(resource, record);
    return std::nullopt;
  }
  auto address = *found;
  lost_.erase(resource);
  check_carrier(resource, record);
  if (is_unmanaged(resource)) guard_.forget(resource);
  // Rule 2: this process has slept through the lease.
  if (address.valid_lft == 0 || guard_.has_expired(resource, address, node_.now())) {
    say(Level::warning, msg::resmgrd::lease_expired(resource, ip_text(record.ip)));
    if (address.valid_lft != 0) (void)node_.remove(address, record.interface_name);
    return std::nullopt;
  }
  if (is_unmanaged(resource) || !restorer_.complete(resource, record, address)) return address;
  // The next round finds the address with a new creation time, or finds it missing.
  advance_next_round(restoration_retry);
  return std::nullopt;
}

void Keeper::check_carrier(const std::string& resource, const Record& record) {
  // A monitor that was already running has answered for the time before the loss, so the report is repeated.
  constexpr auto repeat_interval = 5s;
  if (!links_ || links_->contains(record.interface_name)) {
    stranded_.erase(resource);
    return;
  }
  const auto [last, is_new] = stranded_.try_emplace(resource);
  if (!is_new && node_.now() - last->second < repeat_interval) return;
  last->second = node_.now();
  findings_.stranded.push_back(resource);
}

void Keeper::handle_missing(const std::string& resource, const Record& record) {
  using Outcome = Restorer::Outcome;
  restorer_.read_removals();
  const auto outcome = is_unmanaged(resource) ? Outcome::lost : restorer_.restore(resource, record);
  if (outcome != Outcome::try_again) renewed_.erase(resource);
  if (outcome != Outcome::lost) advance_next_round(restoration_retry);
  if (outcome == Outcome::restored)
    say(Level::notice, msg::resmgrd::address_restored(resource, ip_text(record.ip), record.interface_name));
  // A partition that runs some resources without quorum stops the others in their order. That can take longer than the
  // guard waits, and a failure could ban the address from this node.
  const bool is_given_up = guard_.cut_off_rule().applies(contact_, model::primitive_id_string(resource));
  if (outcome == Outcome::lost && !is_given_up && lost_.insert(resource).second)
    findings_.lost.emplace_back(resource, msg::resmgrd::address_lost(ip_text(record.ip), record.interface_name));
}

/// Returns whether a lifetime in the kernel was changed.
bool Keeper::renew(const std::vector<Renewal>& renewals, Instant start) {
  // Rule 4: the guard must know the end of a lease before the kernel's lifetime exceeds it.
  std::vector<GuardedLease> leases;
  for (const auto& [resource, record, address] : renewals)
    if (!is_unmanaged(resource))
      leases.push_back({resource, address.ip, address.interface, address.created, start + record.lease + extension_});
  const bool is_guarded = !leases.empty() && guard_.renew(leases, node_.now());
  // Changing all lifetimes together wakes the programs that watch addresses only once.
  const bool is_any_due = is_guarded && std::ranges::any_of(renewals, [this](const Renewal& one) {
                            return one.address.valid_lft <= lease_seconds(one.record);
                          });
  const auto ends_with_first = [&](const GuardedLease& one) { return one.end == leases.front().end; };
  if (is_guarded && leases.size() > many_leases && std::ranges::all_of(leases, ends_with_first))
    steady_ = {Instant::max(), leases.front().end, std::chrono::ceil<std::chrono::seconds>(leases.front().end - start)};
  bool is_changed = false;
  for (const auto& renewal : renewals) {
    const auto& [resource, record, address] = renewal;
    const auto wanted = wanted_lifetime(renewal, is_guarded, is_any_due);
    if (const auto set = wanted ? node_.set_lifetime(address, *wanted, record.interface_name) : Status(); !set) {
      say(Level::error, msg::general::context(resource, set.error().reason));
      steady_.reset();
      continue;
    }
    if (wanted) renewed_[resource] = node_.now();
    if (steady_) {
      // The kernel rounds up the lifetimes that it lists.
      const std::chrono::seconds lifetime(wanted.value_or(address.valid_lft - 1)), margin(options_.guarded_margin);
      steady_->until = std::min(steady_->until, start + std::min(lifetime - steady_->lease, margin));
    }
    is_changed = is_changed || wanted;
    if (wanted || is_guarded) restorer_.note_renewal(resource, address, start + record.lease + extension_);
  }
  return is_changed;
}

/// Returns the lifetime that the address needs now, or nothing if its present one lasts for another round.
std::optional<std::uint32_t> Keeper::wanted_lifetime(const Renewal& renewal, bool is_guarded, bool is_any_due) const {
  const auto& [resource, record, address] = renewal;
  const bool is_endless = address.valid_lft == net::forever;
  if (is_unmanaged(resource)) return is_endless ? std::nullopt : std::optional(net::forever);  // rule 8
  const auto lifetime = lease_seconds(record) + (is_guarded ? options_.guarded_margin : 0);
  if (is_endless) return unmanaged_ ? std::optional(lifetime) : std::nullopt;
  if (address.valid_lft > lifetime) return lifetime;  // rule 4, after the guard has died
  if (is_guarded) return is_any_due ? std::optional(lifetime) : std::nullopt;
  // Each change wakes the programs that watch addresses, so it waits until almost half of the lease has passed.
  const auto last = renewed_.find(resource);
  const bool can_wait = last != renewed_.end() && 2 * (node_.now() - last->second + options_.period) <= record.lease &&
                        2 * address.valid_lft > lifetime;
  return can_wait ? std::nullopt : std::optional(lifetime);
}

/// Rule 3. If an address has expired or was removed between the listing and the renewal, the renewal has added it. It
/// then has a new creation time.
void Keeper::undo_returns(const std::vector<Renewal>& renewals, const Records& records) {
  if (!node_.list()) return;
  // The host's own address can have been removed too, and nothing may be restored without it.
  restorer_.begin_round(records);
  for (const auto& [resource, record, before] : renewals) {
    const auto* found = node_.find(record);
    if (found == nullptr || found->created == before.created) continue;
    const auto added = *found;
    steady_.reset();
    // What counts is who has removed the address the first time.
    restorer_.read_removals();
    (void)node_.remove(added, record.interface_name);
    (void)node_.read_removals();
    handle_missing(resource, record);
  }
}

}  // namespace relevo::lease
