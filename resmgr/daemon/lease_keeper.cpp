// See lease_keeper.hpp.
#include "resmgr/daemon/lease_keeper.hpp"

#include <poll.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>

#include "common/io/alarm.hpp"
#include "common/io/readable.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/net/host.hpp"
#include "common/net/lease.hpp"
#include "common/net/prefix_route.hpp"
#include "common/net/source_routes.hpp"
#include "resmgr/daemon/address_restorer.hpp"
#include "resmgr/daemon/lease_guard.hpp"

namespace relevo::resmgr {
namespace {

/// With more leases, a round skips the listing of the addresses if nothing has changed.
constexpr std::size_t many_leases = 64;
/// An agent that is asked while its look is under way has answered for the time before.
constexpr auto stranded_again = std::chrono::seconds(5);

/// The delay of the first round after a start. The address cannot be restored before that round has seen it.
constexpr auto first_round_delay = std::chrono::milliseconds(100);
constexpr auto restoration_retry = std::chrono::milliseconds(20);

}  // namespace

struct LeaseKeeper::Impl : std::enable_shared_from_this<LeaseKeeper::Impl> {
  Impl(io::Loop& l, LeaseKeeperOptions o)
      : loop(l),
        options(std::move(o)),
        timer(l, [this] { round(); }),
        restorer(options.record_folder),
        records(options.record_folder) {
    // Without it a removal is seen in the next round.
    if (io::Fd fd(net::open_address_removals()); fd.valid()) removed.emplace(loop, std::move(fd));
  }

  io::Loop& loop;
  LeaseKeeperOptions options;
  io::Alarm timer;
  std::optional<io::Readable> removed;
  AddressRestorer restorer;
  net::LeaseRecords records;
  Instant last_round{}, next_round{};
  Instant rested_at{};  // an event causes no round before this time
  /// The result of a round in which the guard has renewed every lease. Any event discards it.
  struct Steady {
    Instant until;  ///< when the lifetimes in the kernel are due
    std::chrono::steady_clock::time_point lease_end;
    std::chrono::seconds lease;
  };
  std::optional<Steady> steady;
  bool allowed = false;
  std::set<std::string> resources;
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
    if (is_new) steady.reset();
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
      self->steady.reset();
      if (!self->allowed) return;
      if (const auto rest = self->rested_at - self->loop.now(); rest > Duration{}) return self->advance_next_round(rest);
      self->round();
    });
  }

  void read_removals() {
    if (removed) restorer.note_removals(net::read_address_removals(removed->fd()), loop.now());
  }

  /// Returns false if no address was removed since read_removals(). The kernel reports a removal before its next change.
  [[nodiscard]] bool may_have_removals() const {
    if (!removed) return true;
    pollfd input{removed->fd(), POLLIN, 0};
    return ::poll(&input, 1, 0) != 0;
  }

  void advance_next_round(Duration delay) {
    if (const auto time = loop.now() + delay; time < next_round) timer.set(next_round = time);
  }

  void round() {
    last_round = loop.now();
    next_round = last_round + options.period * 5 / 4;
    timer.set(next_round);
    if (resources.empty() || extend_steady_leases()) return;
    steady.reset();
    look_after();
    // Stops wait for each round, and each stop causes an event. The pause keeps a large move from running in lockstep.
    const auto now = loop.now();
    rested_at = now + std::min<Duration>(4 * (now - last_round), first_round_delay);
  }

  /// This cannot bring an address back, because it changes nothing in the kernel.
  bool extend_steady_leases() {
    if (!steady || last_round >= steady->until || !records.is_current()) return false;
    const auto end = std::chrono::steady_clock::time_point(last_round.time_since_epoch()) + steady->lease;
    if (!options.guard->extend({steady->lease_end, end})) return false;
    restorer.note_extension(Instant(std::exchange(steady->lease_end, end).time_since_epoch()), last_round + steady->lease);
    return true;
  }

  /// The lock is held from before the records are read until after the renewal, so nothing that a stop removes returns.
  void look_after() {
    const net::RenewalLock lock(options.record_folder);
    const auto& all = records.read();
    if (all.empty()) return;
    // A lease counts from before the address was seen, so that a stall in this round cannot extend it.
    const auto start = loop.now();
    net::Host host;
    if (const auto& list = host.addresses(); !list)
      return say(Note{Level::error, msg::resmgrd::renewal_failed(list.error().reason)});
    restorer.begin_round(host, all);
    std::vector<Renewal> renewals;
    bool is_complete = true;
    for (const auto& [resource, record] : all) {
      if (!resources.contains(resource)) continue;
      seen.insert_or_assign(resource, record);
      if (const auto* address = renewable_address(resource, record, host))
        renewals.push_back({resource, record, *address});
      else
        is_complete = false;
    }
    if (!renewals.empty() && renew(renewals, start, host) && (!is_complete || may_have_removals())) undo_returns(renewals, all);
    if (!is_complete || !removed || !stranded.empty() || restorer.is_busy(start)) steady.reset();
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
                                                 net::Host& host) {
    const auto* address = net::find_leased(host, record);
    if (address == nullptr) {
      handle_missing(resource, record, host);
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
    if (is_unmanaged(resource) || !restorer.complete(resource, record, *address, host, loop.now())) return address;
    // The next round finds the address with a new creation time, or finds it missing.
    advance_next_round(restoration_retry);
    return nullptr;
  }

  void handle_missing(const std::string& resource, const net::LeaseRecord& record,
                      net::Host& host) {
    using Outcome = AddressRestorer::Outcome;
    read_removals();
    const auto outcome = is_unmanaged(resource) ? Outcome::lost : restorer.restore(resource, record, host, loop.now());
    if (outcome == Outcome::lost) return report_lost(resource, record);
    advance_next_round(restoration_retry);
    if (outcome != Outcome::restored) return;
    renewed.erase(resource);
    say(Note{Level::notice, msg::resmgrd::address_restored(resource, ip_text(record.ip), record.interface_name)});
  }

  /// Returns whether a lifetime in the kernel was changed.
  bool renew(const std::vector<Renewal>& renewals, Instant start, net::Host& host) {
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
    const auto ends_with_first = [&](const net::GuardedLease& one) { return one.end == leases.front().end; };
    if (is_guarded && leases.size() > many_leases && std::ranges::all_of(leases, ends_with_first))
      steady = {Instant::max(), leases.front().end, std::chrono::ceil<std::chrono::seconds>(leases.front().end - guard_start)};
    for (const auto& renewal : renewals) {
      const auto& [resource, record, address] = renewal;
      const auto wanted = wanted_lifetime(renewal, is_guarded, is_any_due);
      if (wanted && !set_lifetime(renewal, *wanted, host)) {
        steady.reset();
        continue;
      }
      if (steady) {
        // The kernel rounds up the lifetimes that it lists.
        const std::chrono::seconds lifetime(wanted.value_or(address.valid_lft - 1));
        steady->until = std::min(steady->until, start + std::min(lifetime - steady->lease, std::chrono::seconds(options.guarded_margin)));
      }
      is_changed = is_changed || wanted;
      if (wanted || is_guarded) restorer.note_renewal(resource, address, start + record.lease + extension);
    }
    return is_changed;
  }

  bool set_lifetime(const Renewal& renewal, std::uint32_t seconds, net::Host& host) {
    const auto& [resource, record, address] = renewal;
    auto changed = address;
    changed.valid_lft = seconds;
    if (address.preferred_lft != 0) changed.preferred_lft = seconds;  // 0: deprecated on purpose
    const auto done = address.valid_lft == net::forever ? net::change_lifetime(address, changed, record.interface_name)
                                                        : host.extend_address(changed, record.interface_name);
    if (!done) {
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
    steady.reset();
    for (const auto& resource : resources) restorer.forget(resource);
    for (const auto& [resource, record] : records.read())
      if (resources.contains(resource)) seen.insert_or_assign(resource, record);
    net::Host host;
    if (const auto& list = host.addresses(); !list)
      return say(Note{Level::error, msg::resmgrd::removal_failed(list.error().reason)});
    for (const bool takes_primaries : {false, true})
      for (const auto& [resource, record] : seen) {
        const auto* address = is_unmanaged(resource) ? nullptr : net::find_leased(host, record);
        if (address == nullptr || net::is_primary(*address) != takes_primaries) continue;
        if (const auto count = net::detach_routes(options.record_folder, *address, host.source_routes()); count > 0)
          say(Note{Level::notice, msg::resmgrd::routes_detached(resource, ip_text(record.ip), count)});
        const auto done = host.remove_address(*address, record.interface_name);
        if (!done && done.error().kind == ErrorKind::not_found) continue;  // its agent was quicker
        say(done ? Note{Level::notice, msg::resmgrd::address_removed(resource, ip_text(record.ip))}
                 : Note{Level::error, msg::general::context(resource, done.error().reason)});
      }
  }

  /// An address that went between the look and the renewal (its time was over, somebody removed it by hand) was added
  /// by that. It has another birthday now, and goes again.
  void undo_returns(const std::vector<Renewal>& renewals, const std::map<std::string, net::LeaseRecord>& all) {
    net::Host after;
    // The host's own address can have been removed too, and nothing may be restored without it.
    if (after.addresses()) restorer.begin_round(after, all);
    for (const auto& [resource, record, was] : renewals) {
      const auto* is = net::find_leased(after, record);
      if (is == nullptr || was.created == is->created) continue;
      steady.reset();
      // It matters who removed the address the first time.
      read_removals();
      (void)net::remove_address(*is, record.interface_name);
      if (removed) (void)net::read_address_removals(removed->fd());
      handle_missing(resource, record, after);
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
    const auto lease = lease_seconds(record) + (is_guarded ? options.guarded_margin : 0);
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
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(extension);
  if (std::exchange(impl_->extension, seconds) != seconds) impl_->steady.reset();
}

void LeaseKeeper::set_active(const std::string& resource, bool is_active) {
  impl_->steady.reset();
  if (is_active) {
    if (impl_->resources.insert(resource).second && impl_->allowed)
      impl_->advance_next_round(impl_->seen.size() > many_leases ? 4 * first_round_delay : first_round_delay);
    return;
  }
  impl_->resources.erase(resource);
  impl_->lost.erase(resource);
  impl_->renewed.erase(resource);
  impl_->seen.erase(resource);
  impl_->stranded.erase(resource);
  impl_->restorer.forget(resource);
}

void LeaseKeeper::set_unmanaged(std::set<std::string> resources) {
  if (impl_->unmanaged == resources) return;
  impl_->unmanaged = std::move(resources);
  impl_->steady.reset();
  // At once: the daemon may be about to end.
  if (impl_->allowed) impl_->round();
}

void LeaseKeeper::set_links(std::set<std::string> up) {
  impl_->links = std::move(up);
  impl_->steady.reset();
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
