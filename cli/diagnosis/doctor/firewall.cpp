// Runs nft, ufw and firewall-cmd, and passes their output to resmgr/doctor/firewall_rules.
#include "cli/diagnosis/doctor/firewall.hpp"

#include <algorithm>

#include "cli/diagnosis/doctor/service_host.hpp"
#include "cli/plans/service/configuration.hpp"
#include "cli/support/firewall.hpp"
#include "common/base/text.hpp"
#include "common/net/host.hpp"
#include "resmgr/doctor/containers.hpp"
#include "resmgr/doctor/firewall_rules.hpp"

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;

/// Runs each tool at most once, because ufw and firewall-cmd are slow to start.
class FirewallReader {
 public:
  explicit FirewallReader(Clock::time_point deadline) : host_(local_service_host(deadline, [] {})) {}

  FirewallFacts read(const std::vector<ResourceCheck>& resources, const std::vector<std::string>& addresses) {
    // Podman and Docker forward a published port with rules of their own, so it passes no input chain.
    for (const auto& resource : resources)
      if (resource.standard == "systemd")
        if (const auto container = find_container(host_, resource); container && !container->uses_host_network)
          return {.is_unknown = true};
    FirewallFacts facts;
    for (const auto& address : addresses) {
      const auto place = net::Host().find_routed_interface(parse_ip(address).value_or(Address()), "", std::nullopt);
      for (const auto* protocol : {"tcp", "udp"})
        if (!place || !add_closed_ports({address, place->link.name, protocol}, facts.closed)) facts.is_unknown = true;
    }
    return facts;
  }

  /// Returns the ports that are closed to such a packet. A port counts as open if the rules cannot be read.
  std::vector<ClosedPorts> closed_to(const ClientPacket& packet) {
    std::vector<ClosedPorts> closed;
    return add_closed_ports(packet, closed) ? closed : std::vector<ClosedPorts>();
  }

 private:
  /// Returns an empty string if the command fails.
  const std::string& output_of(const std::vector<std::string>& command) {
    const auto [entry, is_new] = outputs_.try_emplace(command);
    if (is_new)
      if (const auto result = host_.run(command, ""); result && result->exit_code == 0) entry->second = result->output;
    return entry->second;
  }

  /// Returns false if the rules cannot be read.
  bool add_closed_ports(const ClientPacket& packet, std::vector<ClosedPorts>& closed) {
    const auto kind = local_firewall().kind;
    if (kind == Firewall::Kind::ufw) {
      const auto& status = output_of({"ufw", "status", "verbose"});
      closed.push_back(closed_by_ufw(status, packet));
      return !status.empty();
    }
    auto chains = closed_by_nftables(output_of({"nft", "--json", "list", "ruleset"}), packet);
    if (!chains) return false;
    for (auto& chain : *chains) {
      if (chain.kind == Firewall::Kind::firewalld)
        chain.place = trim(output_of({"firewall-cmd", "--get-zone-of-interface=" + packet.interface}));
      closed.push_back(chain);
    }
    // With its iptables backend, firewalld has no table in nftables.
    return kind == Firewall::Kind::none || std::ranges::count(*chains, kind, &ClosedPorts::kind) != 0;
  }

  ServiceHost host_;
  std::map<std::vector<std::string>, std::string> outputs_;
};

}  // namespace

FirewallFacts read_firewall(const std::vector<ResourceCheck>& resources, const std::vector<std::string>& addresses,
                            Clock::time_point deadline) {
  return FirewallReader(deadline).read(resources, addresses);
}

std::map<std::string, FirewallFacts> read_service_firewalls(const cib::Document& document,
                                                            const std::vector<ResourceCheck>& resources,
                                                            Clock::time_point deadline) {
  FirewallReader reader(deadline);
  std::map<std::string, FirewallFacts> facts;
  for (const auto& one : service::find_services(document))
    for (const auto& resource : resources)
      if (one.unit_with_id(resource.id) != nullptr)
        facts[resource.id] = reader.read({resource}, one.definition.addresses);
  return facts;
}

UserMessage how_to_open_probe_port(const Address& address, std::uint16_t port, const std::string& node,
                                   Clock::time_point deadline) {
  const auto place = net::Host().find_routed_interface(address, "", std::nullopt);
  if (!place) return {};
  // Some load balancers probe the virtual IP, and others an address of the node. One open way is therefore enough.
  std::vector destinations{address};
  for (const auto& own : net::addresses().value_or(std::vector<net::InterfaceAddress>()))
    if (own.interface == place->link.index && own.ip.family == address.family) destinations.push_back(own.ip);
  FirewallReader reader(deadline);
  UserMessage remedy;
  for (const auto& destination : destinations) {
    remedy = how_to_open(reader.closed_to({ip_text(destination), place->link.name, "tcp"}), {port, false}, node);
    if (remedy.empty()) break;
  }
  return remedy;
}

}  // namespace relevo::cli::doctor
