// The actions that look or remove: monitor, validate-all, stop. Start is in start.cpp.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/actions.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>

#include "agents/ocf/resource.d/heartbeat/IPaddr2/announcer.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/presence.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/record.hpp"
#include "common/message/codes/agent.hpp"
#include "common/net/lease.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

/// A probe asks whether it runs; that it does not is no complaint.
Answer not_running(const Call& call, UserMessage reason) {
  return {model::ocf_not_running, call.is_probe() ? UserMessage() : std::move(reason)};
}

/// Before the first address of a network goes: the others in it stay.
void promote_others(const std::vector<net::InterfaceAddress>& going) {
  const auto links = net::links();
  if (!links) return;
  for (const auto& link : *links) {
    const auto is_on_it = [&](const net::InterfaceAddress& address) { return address.interface == link.index; };
    if (std::any_of(going.begin(), going.end(), is_on_it)) net::promote_secondaries(link);
  }
}

/// Only what says which address it is: a mistake in anything else must not keep a stop from removing it.
Call bare(const Call& call) {
  std::map<std::string, std::string> kept;
  const std::string prefix = "OCF_RESKEY_";
  for (const auto& [name, value] : call.environment()) {
    bool keep = !name.starts_with(prefix);
    for (const auto* known : {"ip", "nic", "cidr_netmask", "netmask", "network_namespace", "unique_clone_address"}) {
      keep = keep || name == prefix + known;
    }
    if (keep) kept.emplace(name, value);
  }
  return {call.action(), std::move(kept)};
}

/// The resource manager puts back an address that a network manager has removed. A monitor waits for that.
Result<Presence> find_restored_presence(const Call& call, const Settings& s) {
  constexpr auto interval = std::chrono::milliseconds(20);
  for (auto time_left = std::chrono::milliseconds(net::restoration_time);; time_left -= interval) {
    auto presence = find_presence(s);
    if (!presence || presence->condition != Condition::absent || time_left.count() <= 0 || call.is_probe() ||
        !net::read_lease(s.state_folder, s.resource))
      return presence;
    ::poll(nullptr, 0, static_cast<int>(interval.count()));
  }
}

}  // namespace

Answer monitor(const Call& call) {
  const auto s = read_settings(call);
  if (!s) return s.error();
  if (const auto entered = enter_namespace(*s); !entered) return not_running(call, entered.error().reason);
  const auto presence = find_restored_presence(call, *s);
  if (!presence) return {model::ocf_error, presence.error().reason};
  const auto ip = ip_text(s->ip);
  switch (presence->condition) {
    case Condition::absent:
      return not_running(call, msg::agent::address_missing(ip));
    case Condition::link_down:
      // The address returns with the carrier. After a probe with "not running", the cluster would never remove it.
      return {call.is_probe() ? model::ocf_error : model::ocf_not_running,
              msg::agent::address_unreachable(msg::agent::link_down(presence->link.name), ip)};
    case Condition::duplicate:
      return {model::ocf_error, msg::agent::address_in_use(presence->link.name, ip)};
    case Condition::unlabelled:
      return {model::ocf_error, msg::agent::label_missing(ip, presence->link.name, s->label)};
    case Condition::good:
      break;
  }
  adopt_address(*s, presence->address, presence->link.name);
  // Refreshing the neighbours is a courtesy: that it failed does not make the address fail.
  if (s->arp_count_refresh > 0 && !call.is_probe()) (void)announce_burst(*s, presence->link, s->arp_count_refresh);
  return {};
}

Answer validate(const Call& call) {
  const auto s = read_settings(call);
  if (!s) return s.error();
  if (const auto entered = enter_namespace(*s); !entered) return {model::ocf_not_installed, entered.error().reason};
  const auto place = net::find_interface(s->ip, s->nic, s->prefix);
  if (!place) return {model::ocf_not_installed, place.error().reason};
  return check_label(*s, place->link.name).value_or(Answer{});
}

Answer stop(const Call& call) {
  if (!call.parameter("ip")) return {};
  const auto s = read_settings(bare(call));
  // What cannot be read was never started by this agent either.
  if (!s) return {};
  if (::geteuid() != 0) return {model::ocf_no_permission, msg::agent::remove_requires_root()};
  if (const auto entered = enter_namespace(*s); !entered) return {};
  stop_announcing(*s);
  // First the record: whoever renews the lease must not take the removal for a loss.
  net::remove_lease(s->state_folder, s->resource);
  const auto found = copies(*s);
  if (!found) return {model::ocf_error, found.error().reason};
  if (!found->empty() && s->ip.family == Address::Family::v4) promote_others(*found);
  for (const auto& address : *found) {
    detach_routes(*s, address);
    const auto removed = net::remove_address(address, msg::agent::interface_by_index(address.interface).text());
    if (!removed && removed.error().kind != ErrorKind::not_found) return {model::ocf_error, removed.error().reason};
  }
  return {};
}

}  // namespace relevo::agents::ipaddr2
