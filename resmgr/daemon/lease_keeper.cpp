// See lease_keeper.hpp.
#include "resmgr/daemon/lease_keeper.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>

#include "common/io/alarm.hpp"
#include "common/io/readable.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/net/addresses.hpp"
#include "common/net/lease.hpp"
#include "common/net/prefix_route.hpp"
#include "common/net/source_routes.hpp"
#include "resmgr/daemon/address_restorer.hpp"
#include "resmgr/daemon/lease_guard.hpp"

namespace relevo::resmgr {
namespace {

constexpr std::size_t held_together = 64;  // each is an open file
/// An agent that is asked while its look is under way has answered for the time before.
constexpr auto stranded_again = std::chrono::seconds(5);

/// With a guard, the kernel's lifetime is up to this much longer than the lease, and changes once in that time.
/// It still ends the lease if the guard is killed or frozen together with this process. Unit: s.
constexpr std::uint32_t guarded_margin = 6;
/// The delay of the first round after a start. The address cannot be restored before that round has seen it.
constexpr auto first_round_delay = std::chrono::milliseconds(100);
constexpr auto restoration_retry = std::chrono::milliseconds(20);

}  // namespace

struct LeaseKeeper::Impl : std::enable_shared_from_this<LeaseKeeper::Impl> {
  Impl(io::Loop& l, LeaseKeeperOptions o)
      : loop(l), options(std::move(o)), timer(l, [this] { round(); }), restorer(options.record_folder) {
    // Without it a removal is seen in the next round.
    if (io::Fd fd(net::open_address_removals()); fd.valid()) removed.emplace(loop, std::move(fd));
  }

  io::Loop& loop;
  LeaseKeeperOptions options;
  io::Alarm timer;
  std::optional<io::Readable> removed;
  AddressRestorer restorer;
  Instant last_round{}, next_round{};
  bool allowed = false;
  std::vector<std::string> resources;
  std::optional<std::set<std::string>> unmanaged;
  std::chrono::seconds extension{0};
  std::set<std::string> lost;                    // reported and not seen since
  std::map<std::string, Instant> renewed;        // when last
  std::map<std::string, net::LeaseRecord> seen;  // a stop removes the record before the address
  std::optional<std::set<std::string>> links;
  std::map<std::string, Instant> stranded;  // when last told
  std::function<void(const std::string&, const UserMessage&)> on_lost;
  std::function<void(const std::string&)> on_stranded;
  std::function<void(const Note&)> on_note;

  void say(Note text) {
    if (on_note) on_note(text);
  }

  void allow(bool value) {
    const bool is_new = std::exchange(allowed, value) != value;
    // What calls here has woken the process anyway.
    if (allowed && (is_new || loop.now() - last_round >= options.period * 3 / 4)) return round();
    if (is_new) timer.clear();
  }

  void wait_for_removals() {
    if (!removed) return;
    removed->wait([weak = weak_from_this()] {
      const auto self = weak.lock();
      if (!self) return;
      self->read_removals();
      self->wait_for_removals();
      if (self->allowed) self->round();
    });
  }

  void read_removals() {
    if (removed) restorer.note_removals(net::read_address_removals(removed->fd()), loop.now());
  }

  void advance_next_round(Duration delay) {
    next_round = std::min(next_round, loop.now() + delay);
    timer.set(next_round);
  }

  void round() {
    last_round = loop.now();
    next_round = last_round + options.period * 5 / 4;
    timer.set(next_round);
    const auto names = possibly_leased();
    for (std::size_t first = 0; first < names.size(); first += held_together) {
      look_after(names, first, std::min(first + held_together, names.size()));
    }
  }

  /// With many resources, one listing of the directory is much cheaper than a failed open for each of them.
  [[nodiscard]] std::vector<std::string> possibly_leased() const {
    if (resources.size() <= held_together) return resources;
    auto listed = net::leased_resources(options.record_folder);
    std::ranges::sort(listed);
    auto names = resources;
    // A listing can miss a record that is being replaced, so a known lease is always included.
    std::erase_if(names,
                  [&](const auto& name) { return !seen.contains(name) && !std::ranges::binary_search(listed, name); });
    return names;
  }

  using Held = std::vector<std::pair<std::string, net::HeldLease>>;

  /// Held from before the look until after the renewal: a stop in between waits, so nothing that it removes comes back.
  void look_after(const std::vector<std::string>& names, std::size_t first, std::size_t end) {
    Held held;
    for (auto i = first; i < end; ++i) {
      if (auto lease = net::try_hold_lease(options.record_folder, names[i])) {
        seen.insert_or_assign(names[i], lease->record());
        held.emplace_back(names[i], std::move(*lease));
      }
    }
    if (held.empty()) return;
    // A lease counts from before the address was seen, so that a stall in this round cannot extend it.
    const auto start = loop.now();
    const auto list = net::addresses();
    if (!list) return say(Note{Level::error, msg::resmgrd::renewal_failed(list.error().reason)});
    std::vector<Renewal> renewals;
    for (const auto& [resource, lease] : held)
      if (const auto* address = renewable_address(resource, lease.record(), *list))
        renewals.push_back({resource, lease.record(), *address});
    if (!renewals.empty() && renew(renewals, start)) undo_returns(renewals);
  }

  /// An address whose lease is to be renewed in this round.
  struct Renewal {
    const std::string& resource;
    const net::LeaseRecord& record;
    const net::InterfaceAddress& address;
  };

  [[nodiscard]] bool is_unmanaged(const std::string& resource) const {
    return unmanaged && unmanaged->contains(resource);
  }

  /// Returns the address of the resource, or null if it is missing, has expired or was just added again.
  const net::InterfaceAddress* renewable_address(const std::string& resource, const net::LeaseRecord& record,
                                                 const std::vector<net::InterfaceAddress>& list) {
    const auto* address = net::find_leased(list, record);
    if (address == nullptr) {
      handle_missing(resource, record, list);
      return nullptr;
    }
    lost.erase(resource);
    look_for_carrier(resource, record);
    if (is_unmanaged(resource) && options.guard != nullptr) options.guard->forget(resource);
    if (address->valid_lft == 0 || (options.guard != nullptr && options.guard->has_expired(resource, *address))) {
      // This process slept through the lease. Another node may hold the address already.
      say(Note{Level::warning, msg::resmgrd::lease_expired(resource, ip_text(record.ip))});
      if (address->valid_lft != 0) (void)net::remove_address(*address, record.interface_name);
      return nullptr;
    }
    if (is_unmanaged(resource) || !restorer.complete(resource, record, *address, list, loop.now())) return address;
    // The next round finds the address with a new creation time, or finds it missing.
    advance_next_round(restoration_retry);
    return nullptr;
  }

  void handle_missing(const std::string& resource, const net::LeaseRecord& record,
                      const std::vector<net::InterfaceAddress>& list) {
    using Outcome = AddressRestorer::Outcome;
    read_removals();
    const auto outcome = is_unmanaged(resource) ? Outcome::lost : restorer.restore(resource, record, list, loop.now());
    if (outcome == Outcome::lost) return report_lost(resource, record);
    advance_next_round(restoration_retry);
    if (outcome != Outcome::restored) return;
    renewed.erase(resource);
    say(Note{Level::notice, msg::resmgrd::address_restored(resource, ip_text(record.ip), record.interface_name)});
  }

  /// Returns whether a lifetime in the kernel was changed.
  bool renew(const std::vector<Renewal>& renewals, Instant start) {
    const std::chrono::steady_clock::time_point guard_start(start.time_since_epoch());
    // The guard must know the end of a lease before the kernel's lifetime exceeds it.
    std::vector<net::GuardedLease> leases;
    for (const auto& [resource, record, address] : renewals)
      if (!is_unmanaged(resource))
        leases.push_back({resource, address.ip, address.interface, address.created, guard_start + record.lease + extension});
    const bool is_guarded = options.guard != nullptr && !leases.empty() && options.guard->renew(leases);
    // Changing all lifetimes together wakes the programs that watch addresses only once.
    const bool is_any_due = is_guarded && std::ranges::any_of(renewals, [&](const Renewal& one) {
                              return one.address.valid_lft <= lease_seconds(one.record);
                            });
    bool is_changed = false;
    for (const auto& renewal : renewals) {
      const auto& [resource, record, address] = renewal;
      const auto wanted = wanted_lifetime(renewal, is_guarded, is_any_due);
      if (wanted && !set_lifetime(renewal, *wanted)) continue;
      is_changed = is_changed || wanted;
      if (wanted || is_guarded) restorer.note_renewal(resource, address, start + record.lease + extension);
    }
    return is_changed;
  }

  bool set_lifetime(const Renewal& renewal, std::uint32_t seconds) {
    const auto& [resource, record, address] = renewal;
    auto changed = address;
    changed.valid_lft = seconds;
    if (address.preferred_lft != 0) changed.preferred_lft = seconds;  // 0: deprecated on purpose
    if (const auto done = net::change_lifetime(address, changed, record.interface_name); !done) {
      say(Note{Level::error, msg::general::context(resource, done.error().reason)});
      return false;
    }
    renewed[resource] = loop.now();
    return true;
  }

  void look_for_carrier(const std::string& resource, const net::LeaseRecord& record) {
    if (!links || links->contains(record.interface_name)) {
      stranded.erase(resource);
      return;
    }
    const auto last = stranded.find(resource);
    if (last != stranded.end() && loop.now() - last->second < stranded_again) return;
    stranded.insert_or_assign(resource, loop.now());
    loop.post([weak = weak_from_this(), resource] {
      const auto self = weak.lock();
      if (self && self->on_stranded) self->on_stranded(resource);
    });
  }

  void drop_addresses() {
    restorer.keep_only({});
    const auto list = net::addresses();
    if (!list) return say(Note{Level::error, msg::resmgrd::removal_failed(list.error().reason)});
    std::optional<std::vector<net::SourceRoute>> routes;
    for (const auto& resource : resources) {
      if (is_unmanaged(resource)) continue;
      auto record = net::read_lease(options.record_folder, resource);
      if (const auto known = seen.find(resource); !record && known != seen.end()) record = known->second;
      const auto* address = record ? net::find_leased(*list, *record) : nullptr;
      if (address == nullptr) continue;
      if (!routes) routes = net::source_routes().value_or(std::vector<net::SourceRoute>());
      if (const auto count = net::detach_routes(options.record_folder, *address, *routes); count > 0)
        say(Note{Level::notice, msg::resmgrd::routes_detached(resource, ip_text(record->ip), count)});
      const auto done = net::remove_address(*address, record->interface_name);
      if (!done && done.error().kind == ErrorKind::not_found) continue;  // its agent was quicker
      say(done ? Note{Level::notice, msg::resmgrd::address_removed(resource, ip_text(record->ip))}
               : Note{Level::error, msg::general::context(resource, done.error().reason)});
    }
  }

  /// An address that went between the look and the renewal (its time was over, somebody removed it by hand) was added
  /// by that. It has another birthday now, and goes again.
  void undo_returns(const std::vector<Renewal>& renewals) {
    const auto after = net::addresses();
    if (!after) return;
    for (const auto& [resource, record, was] : renewals) {
      const auto* is = net::find_leased(*after, record);
      if (is == nullptr || was.created == is->created) continue;
      // It matters who removed the address the first time.
      read_removals();
      (void)net::remove_address(*is, record.interface_name);
      if (removed) (void)net::read_address_removals(removed->fd());
      handle_missing(resource, record, *after);
    }
  }

  [[nodiscard]] std::uint32_t lease_seconds(const net::LeaseRecord& record) const {
    return static_cast<std::uint32_t>((record.lease + extension).count());
  }

  /// What its lifetime should become now; nothing when it is good for another round.
  [[nodiscard]] std::optional<std::uint32_t> wanted_lifetime(const Renewal& renewal, bool is_guarded,
                                                             bool is_any_due) const {
    const auto& [resource, record, address] = renewal;
    const bool endless = address.valid_lft == net::forever;
    if (is_unmanaged(resource)) return endless ? std::nullopt : std::optional(net::forever);
    const auto lease = lease_seconds(record) + (is_guarded ? guarded_margin : 0);
    if (endless) return unmanaged ? std::optional(lease) : std::nullopt;
    if (address.valid_lft > lease) return lease;
    if (is_guarded) return is_any_due ? std::optional(lease) : std::nullopt;
    // Each renewal wakes all who listen to the kernel's changes: not each round, but before half of the lease is over.
    const auto last = renewed.find(resource);
    const bool can_wait = last != renewed.end() && 2 * (loop.now() - last->second + options.period) <= record.lease &&
                          2 * address.valid_lft > lease;
    return can_wait ? std::nullopt : std::optional(lease);
  }

  void report_lost(const std::string& resource, const net::LeaseRecord& record) {
    renewed.erase(resource);
    if (options.is_given_up && options.is_given_up(resource)) return;
    if (!lost.insert(resource).second) return;
    const auto reason = msg::resmgrd::address_lost(ip_text(record.ip), record.interface_name);
    loop.post([weak = weak_from_this(), resource, reason] {
      const auto self = weak.lock();
      if (self && self->on_lost) self->on_lost(resource, reason);
    });
  }
};

LeaseKeeper::LeaseKeeper(io::Loop& loop, LeaseKeeperOptions options)
    : impl_(std::make_shared<Impl>(loop, std::move(options))) {
  impl_->wait_for_removals();
}
LeaseKeeper::~LeaseKeeper() { impl_->timer.clear(); }

void LeaseKeeper::allow(bool allowed) { impl_->allow(allowed); }

void LeaseKeeper::set_extension(Duration extension) {
  impl_->extension = std::chrono::ceil<std::chrono::seconds>(extension);
}

void LeaseKeeper::set_resources(std::vector<std::string> resources) {
  if (!std::ranges::is_sorted(resources)) std::ranges::sort(resources);
  const auto gone = [&](const std::string& name) { return !std::ranges::binary_search(resources, name); };
  std::erase_if(impl_->lost, gone);
  std::erase_if(impl_->renewed, [&](const auto& entry) { return gone(entry.first); });
  std::erase_if(impl_->seen, [&](const auto& entry) { return gone(entry.first); });
  std::erase_if(impl_->stranded, [&](const auto& entry) { return gone(entry.first); });
  impl_->restorer.keep_only(resources);
  if (impl_->allowed && !std::ranges::includes(impl_->resources, resources))
    impl_->advance_next_round(first_round_delay);
  impl_->resources = std::move(resources);
}

void LeaseKeeper::set_unmanaged(std::set<std::string> resources) {
  if (impl_->unmanaged == resources) return;
  impl_->unmanaged = std::move(resources);
  // At once: the daemon may be about to end.
  if (impl_->allowed) impl_->round();
}

void LeaseKeeper::set_links(std::set<std::string> up) {
  impl_->links = std::move(up);
  if (impl_->allowed) impl_->round();
}

void LeaseKeeper::drop_addresses() { impl_->drop_addresses(); }

void LeaseKeeper::on_lost(std::function<void(const std::string&, const UserMessage&)> handler) {
  impl_->on_lost = std::move(handler);
}
void LeaseKeeper::on_stranded(std::function<void(const std::string&)> handler) {
  impl_->on_stranded = std::move(handler);
}
void LeaseKeeper::on_note(std::function<void(const Note&)> handler) { impl_->on_note = std::move(handler); }

}  // namespace relevo::resmgr
