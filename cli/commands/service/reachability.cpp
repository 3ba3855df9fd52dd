// Connects to the ports of a service, and looks them up in the local firewall.
#include "cli/commands/service/reachability.hpp"

#include "cli/diagnosis/doctor/firewall.hpp"
#include "common/message/codes/reachability.hpp"
#include "common/net/find_interface.hpp"
#include "common/net/tcp_probe.hpp"
#include "resmgr/doctor/firewall_rules.hpp"

namespace relevo::cli::service_command {

std::vector<UserMessage> unreachable_ports(const std::string& node, const std::string& holder,
                                           const std::string& address, const std::vector<std::uint16_t>& ports) {
  auto target = parse_ip(address);
  if (!target || !net::find_interface(*target, "", std::nullopt)) return {};
  std::vector<UserMessage> problems;
  for (const auto port : ports) {
    target->port = port;
    if (const auto connected = net::probe_tcp(*target, 2s); !connected)
      problems.push_back(msg::reachability::unreachable(node, holder, port, connected.error().reason));
  }
  return problems;
}

std::vector<UserMessage> blocked_ports(const std::string& node,
                                       const std::vector<relevo::doctor::ResourceCheck>& resources,
                                       const std::vector<std::string>& addresses,
                                       const std::vector<ListeningPort>& ports) {
  if (ports.empty()) return {};
  const auto firewall = doctor::read_firewall(resources, addresses, doctor::Clock::now() + 30s);
  std::vector<UserMessage> problems;
  for (const auto port : ports)
    if (const auto remedy = relevo::doctor::how_to_open(firewall.closed, port, node); !remedy.empty())
      problems.push_back(join_messages(
          {msg::reachability::port_closed(node, port.is_udp ? "UDP" : "TCP", port.number), remedy}, ". "));
  return problems;
}

}  // namespace relevo::cli::service_command
