// See lease_keeper.hpp.
#include "resmgr/daemon/lease_keeper.hpp"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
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

namespace relevo::resmgr {
namespace {

constexpr std::size_t held_together = 64;  // each is an open file
/// An agent that is asked while its look is under way has answered for the time before.
constexpr auto stranded_again = std::chrono::seconds(5);

/// Readable when an address was removed. The kernel keeps all other news to itself: each renewal is one.
io::Fd removals() {
  std::array<sock_filter, 4> only_removals{{BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(nlmsghdr, nlmsg_type)),
                                            BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, htons(RTM_DELADDR), 0, 1),
                                            BPF_STMT(BPF_RET | BPF_K, UINT32_MAX), BPF_STMT(BPF_RET | BPF_K, 0)}};
  const sock_fprog program{only_removals.size(), only_removals.data()};
  sockaddr_nl to{};
  to.nl_family = AF_NETLINK;
  to.nl_groups = RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR;
  io::Fd fd(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE));
  if (::setsockopt(fd.get(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) != 0 ||
      ::bind(fd.get(), reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0)
    fd.reset();
  return fd;
}

}  // namespace

struct LeaseKeeper::Impl : std::enable_shared_from_this<LeaseKeeper::Impl> {
  Impl(io::Loop& l, LeaseKeeperOptions o) : loop(l), options(std::move(o)), timer(l, [this] { round(); }) {
    // Without it a removal is seen in the next round.
    if (auto fd = removals(); fd.valid()) removed.emplace(loop, std::move(fd));
  }

  io::Loop& loop;
  LeaseKeeperOptions options;
  io::Alarm timer;
  std::optional<io::Readable> removed;
  Instant last_round{};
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
      std::array<char, 4096> news{};
      while (::recv(self->removed->fd(), news.data(), news.size(), MSG_DONTWAIT) > 0 || errno == ENOBUFS) {
      }
      self->wait_for_removals();
      if (self->allowed) self->round();
    });
  }

  void round() {
    last_round = loop.now();
    timer.set(last_round + options.period * 5 / 4);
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
    const auto list = net::addresses();
    if (!list) return say(Note{Level::error, msg::resmgrd::renewal_failed(list.error().reason)});
    bool any = false;
    for (const auto& [resource, lease] : held) any = look_after(resource, lease.record(), *list) || any;
    if (any) undo_returns(held, *list);
  }

  /// Whether it was renewed.
  bool look_after(const std::string& resource, const net::LeaseRecord& record,
                  const std::vector<net::InterfaceAddress>& list) {
    const auto* address = net::find_leased(list, record);
    if (address == nullptr) {
      report_lost(resource, record);
      return false;
    }
    lost.erase(resource);
    look_for_carrier(resource, record);
    const auto wanted = wanted_lifetime(resource, record, *address);
    if (!wanted) return false;
    if (address->valid_lft == 0) {
      // This process slept through the lease, and the kernel is about to drop it. Another node may hold it already.
      say(Note{Level::warning, msg::resmgrd::lease_expired(resource, ip_text(record.ip))});
      return false;
    }
    auto changed = *address;
    changed.valid_lft = *wanted;
    if (address->preferred_lft != 0) changed.preferred_lft = *wanted;  // 0: deprecated on purpose
    if (const auto done = net::change_lifetime(*address, changed, record.interface_name); !done) {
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
    const auto list = net::addresses();
    if (!list) return say(Note{Level::error, msg::resmgrd::removal_failed(list.error().reason)});
    std::optional<std::vector<net::SourceRoute>> routes;
    for (const auto& resource : resources) {
      if (unmanaged && unmanaged->contains(resource)) continue;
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
  void undo_returns(const Held& held, const std::vector<net::InterfaceAddress>& before) {
    const auto after = net::addresses();
    if (!after) return;
    for (const auto& [resource, lease] : held) {
      const auto* was = net::find_leased(before, lease.record());
      const auto* is = net::find_leased(*after, lease.record());
      if (was == nullptr || is == nullptr || was->created == is->created) continue;
      (void)net::remove_address(*is, lease.record().interface_name);
      report_lost(resource, lease.record());
    }
  }

  /// What its lifetime should become now; nothing when it is good for another round.
  [[nodiscard]] std::optional<std::uint32_t> wanted_lifetime(const std::string& resource,
                                                             const net::LeaseRecord& record,
                                                             const net::InterfaceAddress& address) const {
    const bool endless = address.valid_lft == net::forever;
    if (unmanaged && unmanaged->contains(resource)) return endless ? std::nullopt : std::optional(net::forever);
    const auto lease = static_cast<std::uint32_t>((record.lease + extension).count());
    if (endless) return unmanaged ? std::optional(lease) : std::nullopt;
    // Each renewal wakes all who listen to the kernel's changes: not each round, but before half of the lease is over.
    const auto last = renewed.find(resource);
    const bool can_wait = last != renewed.end() && 2 * (loop.now() - last->second + options.period) <= record.lease &&
                          2 * address.valid_lft > lease;
    return can_wait ? std::nullopt : std::optional(lease);
  }

  void report_lost(const std::string& resource, const net::LeaseRecord& record) {
    renewed.erase(resource);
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
