// Checks a planned virtual IP against cluster.conf, the local interfaces and an ARP probe.
#include "cli/session/address_conflicts.hpp"

#include <memory>

#include "cli/support/dmi.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/other_clouds.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/session.hpp"
#include "common/net/addresses.hpp"
#include "common/net/arp_probe.hpp"
#include "common/net/host.hpp"

namespace relevo::cli::session {
namespace {

const config::Cloud* provider_of_host(const io::Root& root) {
  if (const auto* cloud = local_cloud(root)) return cloud;
  return config::detect_other_cloud([&root](std::string_view file) { return read_dmi(root, file); });
}

/// The timeout of the ARP probe. A reply normally takes a millisecond or two, and the rest allows for a busy host.
constexpr std::chrono::milliseconds arp_probe_timeout{60};

/// Describes the node whose address is `ip`. Returns an empty message if there is none.
UserMessage owner_among_nodes(const std::string& root_option, const Address& ip) {
  const auto root = io::find_root(root_option);
  const auto path = io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
  const auto text = io::read_file(path);
  if (!text) return {};
  const auto config = config::parse_cluster_config(*text, path);
  if (!config) return {};
  for (const auto& node : config->nodes)
    for (std::size_t link = 0; link < node.addresses.size(); ++link)
      if (parse_ip(node.addresses[link]) == ip) return msg::session::address_owner_node(node.name, link);
  return {};
}

/// Describes `ip` if it is the network or broadcast address of its subnet. Subnets of /31 and /32 have neither.
UserMessage describe_reserved(const Address& ip, std::uint8_t prefix) {
  if (ip.family != Address::Family::v4 || prefix > 30) return {};
  const auto network = net::network_of(ip, prefix);
  if (ip == net::broadcast_of(ip, prefix)) return msg::session::broadcast_address(ip_text(network), prefix);
  return ip == network ? msg::session::network_address(ip_text(network), prefix) : UserMessage();
}

}  // namespace

edit::vip::HostFactsReader local_host_facts() {
  // One Host reads the interfaces and the routes once for all addresses.
  return [cloud = provider_of_host(io::find_root("")), host = std::make_shared<net::Host>()](const Address& ip,
                                                                                             const std::string& nic) {
    return edit::vip::HostFacts(cloud,
                                host->find_interface(ip, nic.substr(0, nic.find(':')), std::nullopt).has_value());
  };
}

edit::AddressProbe address_checker(const std::string& root) {
  return [root](const edit::AddressRequest& request) {
    edit::AddressProbeResult result;
    result.cloud = provider_of_host(io::find_root(root));
    result.owner = owner_among_nodes(root, request.ip);
    if (!result.owner.empty()) return result;
    // The interface name may include an address label, as in `eth0:1`.
    const auto name = request.interface.substr(0, request.interface.find(':'));
    net::Host host;
    auto interface = host.find_interface(request.ip, name, request.prefix);
    if (!interface && interface.error().kind == ErrorKind::not_found) {
      result.interface_error = interface.error().reason;
      interface = host.find_routed_interface(request.ip, name, std::nullopt);
    }
    if (!interface) return result;
    result.reserved = describe_reserved(request.ip, interface->prefix);
    if (!result.reserved.empty()) return result;
    if (const auto list = net::addresses())
      for (const auto& own : *list)
        if (own.ip == request.ip) {
          result.owner = msg::session::address_owner_local();
          return result;
        }
    if (const auto reply = net::arp_probe(interface->link, request.ip, arp_probe_timeout); reply && *reply)
      result.responder_mac = **reply;
    return result;
  };
}

}  // namespace relevo::cli::session
