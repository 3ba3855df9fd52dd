// The start action: find the place, add the address, wait until it is usable, tell the neighbours.
#include <unistd.h>

#include <algorithm>

#include "agents/address/actions.hpp"
#include "agents/address/handover.hpp"
#include "agents/address/presence.hpp"
#include "agents/address/record.hpp"
#include "common/message/codes/agent.hpp"
#include "common/message/codes/net.hpp"
#include "common/net/prefix_route.hpp"
#include "common/net/source_routes.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

using std::chrono::milliseconds;
constexpr milliseconds carrier_wait{1000};
constexpr milliseconds dad_wait{10000};  // what the agent's users know: ten looks, a second apart

int code_of(const Error& error) {
  return error.kind == ErrorKind::permission ? model::ocf_no_permission : model::ocf_error;
}

void set_lifetimes(const Settings& s, net::InterfaceAddress& address) {
  address.valid_lft = s.lease.value_or(net::forever);
  address.preferred_lft = std::min(s.preferred_lft.value_or(net::forever), address.valid_lft);
}

net::InterfaceAddress wanted_address(net::Host& host, const Settings& s, const net::Place& place) {
  net::InterfaceAddress address;
  address.ip = s.ip;
  address.prefix = place.prefix;
  address.interface = place.link.index;
  if (!s.label.empty()) address.label = place.link.name + ":" + s.label;
  address.broadcast = s.broadcast;
  if (!s.broadcast && s.ip.family == Address::Family::v4 && place.prefix <= 30) {
    address.broadcast = s.no_host_bits ? net::network_of(s.ip, place.prefix) : net::broadcast_of(s.ip, place.prefix);
  }
  address.no_dad = s.nodad;
  address.no_prefix_route = s.noprefixroute || (s.lease && host.host_owns_prefix_route(address));
  address.metric = place.metric;
  set_lifetimes(s, address);
  return address;
}

/// It is here already: its lifetime becomes what was asked for now.
Answer keep(const Settings& s, const Presence& presence) {
  auto address = presence.address;
  set_lifetimes(s, address);
  if (address.valid_lft != presence.address.valid_lft || address.preferred_lft != presence.address.preferred_lft) {
    const auto set = net::change_lifetime(presence.address, address, presence.link->name);
    if (!set) return {code_of(set.error()), set.error().reason};
  }
  return record_lease(s, address, presence.link->name);
}

}  // namespace

void Action::prepare(net::Host& host) const {
  if (task_ != Task::start || stage_ != Stage::first || !settings_ || !host.addresses()) return;
  if (const auto place = find_place(host, *settings_)) (void)wanted_address(host, *settings_, *place);
}

/// A link that was just brought up needs a moment to find its carrier. It then sends nothing until it is operational.
Result<bool> Action::has_carrier(net::Host& host) const {
  if (!settings_->check_link_status) return true;
  const auto* link = host.find_link(link_.name);
  if (link == nullptr) return fail(msg::net::interface_missing(link_.name));
  const bool is_overdue = Clock::now() - stage_start_ >= carrier_wait;
  if (!link->lower_up && Clock::now() >= (*raised_links_)[link_.index] + carrier_wait)
    return fail(msg::agent::link_down(link_.name));
  return link->lower_up && (link->operational || is_overdue);
}

/// As with the standard agent, an address that is still tentative at the end passes.
Result<bool> Action::has_passed_duplicate_detection(net::Host& host) {
  const auto now = Clock::now();
  if (added_.ip.family != Address::Family::v6 || link_.loopback || now - stage_start_ >= dad_wait) return true;
  if (!host.addresses()) return pass(host.addresses().error());
  const auto* address = host.find_address(added_.ip, added_.interface);
  if (address == nullptr) return fail(msg::agent::address_removed_during_dad(ip_text(added_.ip), link_.name));
  if (address->dad_failed) return fail(msg::agent::address_in_use(link_.name, ip_text(added_.ip)));
  // The resource manager renews the lease only after the start.
  if (settings_->lease && now - last_extension_ >= milliseconds(500)) {
    last_extension_ = now;
    (void)host.extend_address(added_, link_.name);
  }
  return !address->tentative;
}

/// Returns an answer if the start ends here.
std::optional<Answer> Action::add(net::Host& host) {
  const auto& s = *settings_;
  if (::geteuid() != 0) return Answer{model::ocf_no_permission, msg::agent::add_requires_root()};
  if (const auto entered = enter_namespace(s); !entered)
    return Answer{model::ocf_not_installed, entered.error().reason};
  const auto presence = find_presence(host, s);
  if (!presence) return Answer{model::ocf_error, presence.error().reason};
  if (presence->condition == Condition::good) return keep(s, *presence);
  if (presence->condition == Condition::link_down)
    return Answer{model::ocf_not_installed,
                  msg::agent::address_unusable(ip_text(s.ip), msg::agent::link_down(presence->link->name))};
  const auto place = find_place(host, s);
  if (!place) return Answer{model::ocf_not_installed, place.error().reason};
  link_ = place->link;
  if (auto too_long = check_label(s, link_.name)) return too_long;
  if (presence->condition != Condition::absent) {
    detach_routes(host, s, presence->address);
    (void)host.remove_address(presence->address, presence->link->name);
  }
  if (const auto up = link_.up ? Status() : net::set_link_up(link_); !up)
    return Answer{code_of(up.error()), up.error().reason};
  if (!link_.up) (*raised_links_)[link_.index] = Clock::now();
  added_ = wanted_address(host, s, *place);
  if (s.ip.family == Address::Family::v4) host.promote_secondaries(link_);
  const auto added = host.add_address(added_, link_.name);
  if (!added && added.error().kind != ErrorKind::exists) return Answer{code_of(added.error()), added.error().reason};
  // Only a new address gets a new local route.
  if (added) end_handover(s);
  return std::nullopt;
}

std::optional<Answer> Action::start(net::Host& host, Announcer& announcer) {
  const auto& s = *settings_;
  const auto enter = [this](Stage stage) {
    stage_ = stage;
    stage_start_ = Clock::now();
  };
  const auto give_up = [&](int code, const UserMessage& reason) {
    (void)host.remove_address(added_, link_.name);
    return Answer{code, reason};
  };
  if (stage_ == Stage::first) {
    if (auto answer = add(host)) return answer;
    enter(Stage::carrier);
  }
  if (stage_ == Stage::carrier) {
    const auto is_ready = has_carrier(host);
    if (!is_ready) return give_up(model::ocf_not_installed, is_ready.error().reason);
    if (!*is_ready) return std::nullopt;
    enter(Stage::duplicate_detection);
  }
  const auto is_usable = has_passed_duplicate_detection(host);
  if (!is_usable) return give_up(model::ocf_error, is_usable.error().reason);
  if (!*is_usable) return std::nullopt;
  if (const auto recorded = record_lease(s, added_, link_.name); recorded.code != model::ocf_ok)
    return give_up(recorded.code, recorded.reason);
  if (s.lease) net::reattach_routes(s.state_folder, s.ip);
  // More announcements follow, so the loss of the first one is only a warning.
  const auto announced = announcer.begin(s, link_, s.arp_count);
  return Answer{model::ocf_ok, announced ? UserMessage() : announced.error().reason};
}

}  // namespace relevo::agents::ipaddr2
