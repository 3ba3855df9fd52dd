// The checks of the area `network`.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/firewall.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/doctor/areas.hpp"

namespace relevo::doctor {
namespace {

UserMessage with_firewall_command(const UserMessage& remedy, const std::string& host, const Firewall& firewall,
                                  ListeningPort port) {
  const auto command = firewall_command(firewall, port);
  return command.empty() ? remedy : msg::firewall::run_on_host(remedy, host, command);
}

void judge_paths(const Hosts& hosts, const std::string& name, std::size_t number, Findings& out) {
  namespace text = msg::doctor;
  constexpr std::uint32_t ipv6_and_udp_headers = 48, jumbo_mtu = 9000;
  const auto add = [&](const char* id, Grade grade, const UserMessage& evidence, const UserMessage& remedy) {
    out.push_back({id, grade, name, "", evidence, remedy});
  };
  const auto& link = hosts.at(name).links[number];
  for (const auto& [peer, path] : link.paths) {
    const auto other = hosts.find(peer);
    if (other == hosts.end()) continue;  // hosts.reachable has reported it
    if (path.udp == Probe::failed) {
      // A link is down if either end drops its packets.
      auto remedy = text::fix_udp(link.port);
      for (const auto& end : {name, peer})
        remedy = with_firewall_command(remedy, end, hosts.at(end).firewall, {link.port, true});
      add("network.ports", Grade::fail, text::udp_blocked(number, peer, link.port), remedy);
    }
    if (path.udp == Probe::untested)
      add("network.ports", Grade::warn, text::path_untested(number, peer), text::fix_stopped());
    if (path.icmp != Probe::passed)
      add("network.icmp", Grade::warn,
          path.icmp == Probe::failed ? text::icmp_blocked(peer, number) : text::path_untested(number, peer),
          text::fix_icmp());
    const auto other_mtu = number < other->second.links.size() ? other->second.links[number].mtu : link.mtu;
    if (link.mtu < other_mtu)
      add("network.mtu", Grade::warn, text::mtu_differs(number, link.mtu, other_mtu, peer), text::fix_mtu());
    if (link.mtu == other_mtu && path.max_payload != 0 &&
        path.max_payload + ipv6_and_udp_headers < std::min(link.mtu, jumbo_mtu))
      add("network.mtu", Grade::warn, text::path_mtu_low(number, peer, path.max_payload, link.mtu), text::fix_mtu());
  }
}

}  // namespace

UserMessage remedy_for_unreachable(const Hosts& hosts, const std::string& host, const UserMessage& error) {
  const auto port = parse_uint(error.find(msg::hostd::connect_failed).argument("port").text());
  if (!port) return msg::doctor::fix_unreachable();
  auto firewall = hosts.at(host).firewall;
  if (!hosts.at(host).error.empty())
    for (const auto& [name, other] : hosts)
      if (other.firewall.kind != Firewall::Kind::none) firewall = other.firewall;
  return with_firewall_command(msg::doctor::fix_unreachable(), host, firewall, {*port, false});
}

void judge_network(const Hosts& hosts, Findings& out) {
  namespace text = msg::doctor;
  for (const auto& [name, host] : hosts) {
    const auto add = [&](const char* id, Grade grade, const UserMessage& evidence, const UserMessage& remedy) {
      out.push_back({id, grade, name, "", evidence, remedy});
    };
    for (const auto& [peer, facts] : host.peers)
      if (!facts.error.empty() && hosts.contains(peer))
        add("network.ports", Grade::fail, facts.error, remedy_for_unreachable(hosts, peer, facts.error));
    if (host.is_arbiter_unreachable)
      add("network.ports", Grade::fail, text::arbiter_unreachable(), text::fix_arbiter());
    std::map<std::string, std::size_t> first_link;
    for (std::size_t number = 0; number < host.links.size(); ++number) {
      const auto& link = host.links[number];
      if (link.port == 0) continue;  // a gap in the link numbers
      if (link.interface.empty()) {
        add("network.interfaces", Grade::fail, text::address_missing(link.address, number), text::fix_address());
        continue;
      }
      if (const auto [first, is_new] = first_link.emplace(link.interface, number); !is_new)
        add("network.interfaces", Grade::warn, text::interface_shared(first->second, number, link.interface),
            text::fix_interface_shared());
      if (link.is_dynamic)
        add("network.dhcp", Grade::warn, text::address_dynamic(link.address, number), text::fix_address());
      judge_paths(hosts, name, number, out);
    }
  }
}

}  // namespace relevo::doctor
