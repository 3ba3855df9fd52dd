// Ranks the addresses of this host.
#include "cli/admin/cluster/node_address.hpp"

#include <net/if_arp.h>

#include <algorithm>
#include <array>

#include "cli/hostd/protocol/loopback.hpp"
#include "cli/support/dmi.hpp"
#include "common/io/fd.hpp"
#include "common/io/sockaddr.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/vip_command.hpp"
#include "common/net/addresses.hpp"
#include "common/net/links.hpp"

namespace relevo::cli::cluster_admin {
namespace {

bool is_in(const Address& ip, const char* network, std::uint8_t prefix) {
  return net::in_network(ip, parse_ip(network).value_or(Address{}), prefix);
}

bool is_private(const Address& ip) {
  return is_in(ip, "10.0.0.0", 8) || is_in(ip, "172.16.0.0", 12) || is_in(ip, "192.168.0.0", 16) ||
         is_in(ip, "fc00::", 7);
}

bool is_reachable(const net::InterfaceAddress& own) {
  return !own.dad_failed && !net::is_link_local(own.ip) && !hostd::protocol::is_loopback_address(ip_text(own.ip));
}

bool is_for_containers(const net::Link& link) {
  constexpr std::array prefixes{"docker", "br-",     "podman", "cni",    "virbr", "lxc",   "lxd",
                                "incus",  "flannel", "cali",   "cilium", "kube-", "vxlan."};
  return std::ranges::any_of(prefixes, [&](const char* prefix) { return link.name.starts_with(prefix); });
}

/// Returns the source address of the route to `destination`. Connecting a UDP socket sends no packet.
Address source_for(const char* destination) {
  auto address = io::to_sockaddr(parse_ip(destination, 9).value_or(Address{}));
  const io::Fd socket(::socket(address.storage.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  if (!socket.valid() || ::connect(socket.get(), address.get(), address.length) != 0 ||
      ::getsockname(socket.get(), address.get(), &address.length) != 0)
    return {};
  auto source = io::from_sockaddr(address.get());
  source.port = 0;
  return source;
}

/// The addresses and the default routes of this host.
struct HostNetwork {
  std::vector<net::InterfaceAddress> addresses;
  std::vector<int> default_interfaces{};
  const config::Cloud* cloud = local_cloud(io::find_root(""));
  /// No network uses these reserved destinations, so only a default route matches them.
  std::array<Address, 2> default_sources{source_for("240.0.0.1"), source_for("3fff::1")};
};

/// Returns whether the address accompanies the main address of its interface, as a virtual IP does.
bool is_additional(const net::InterfaceAddress& own, const HostNetwork& host) {
  const auto is_main = [&](const net::InterfaceAddress& other) {
    if (other.interface != own.interface || other.ip.family != own.ip.family) return false;
    if (own.ip.family == Address::Family::v6)
      return own.prefix == 128 && (other.prefix < 128 || other.created < own.created);
    // DigitalOcean's anchor address is a private address on the public interface.
    if (host.cloud != nullptr && host.cloud->name == "digitalocean" && is_private(own.ip) && !is_private(other.ip))
      return true;
    // The kernel lists the oldest IPv4 address first.
    return own.prefix == 32 && &other < &own;
  };
  return own.is_secondary || own.preferred_lft == 0 || std::ranges::any_of(host.addresses, is_main);
}

/// The criteria for an address, with the most important one first. The first is false for an unusable address.
using Rank = std::array<bool, 8>;

Rank rank_of(const net::InterfaceAddress& own, const net::Link& link, const Address& wanted, const HostNetwork& host) {
  const bool is_main = !is_additional(own, host);
  const bool is_source = std::ranges::count(host.default_sources, own.ip) != 0;
  const bool has_default_route = std::ranges::count(host.default_interfaces, own.interface) != 0;
  const bool is_external =
      has_default_route || (link.up && !link.loopback && !is_for_containers(link) && !is_in(own.ip, "169.254.0.0", 16));
  const bool is_in_subnet =
      net::in_network(wanted, own.ip, own.prefix) && (host.cloud == nullptr || (is_external && is_main));
  // A provider's network is neither a tunnel nor a bridge that the host has created.
  const bool is_of_provider = host.cloud != nullptr && link.hardware == ARPHRD_ETHER &&
                              (has_default_route || !io::file_exists("/sys/class/net/" + link.name + "/bridge"));
  return {is_external || is_in_subnet,
          is_of_provider && is_main && is_private(own.ip),
          is_in_subnet,
          is_main,
          has_default_route,
          is_source,
          link.lower_up,
          own.ip.family == Address::Family::v4};
}

}  // namespace

Result<std::string> node_address_for(const Address& address) {
  const auto all = net::addresses();
  const auto links = all ? net::links() : pass(all.error());
  if (!links) return pass(links.error());
  HostNetwork host{*all};
  for (const auto& own : *all)
    if (std::ranges::count(host.default_sources, own.ip) != 0) host.default_interfaces.push_back(own.interface);
  const auto first_in_subnet = std::ranges::find_if(
      host.addresses, [&](const auto& own) { return net::in_network(address, own.ip, own.prefix); });
  if (first_in_subnet != host.addresses.end() && first_in_subnet->ip == address)
    return fail(ErrorKind::invalid, msg::vip_command::address_is_local(ip_text(address)));
  std::erase_if(host.addresses, [&](const auto& own) { return own.ip == address || !is_reachable(own); });
  Rank best{};
  Address selected;
  for (const auto& own : host.addresses) {
    const auto link = std::ranges::find(*links, own.interface, &net::Link::index);
    if (const auto rank = link == links->end() ? Rank{} : rank_of(own, *link, address, host); rank > best) {
      best = rank;
      selected = own.ip;
    }
  }
  if (!best.front()) return fail(ErrorKind::not_found, msg::cloud::no_node_address());
  return ip_text(selected);
}

Result<std::string> checked_node_address(const std::string& text) {
  const auto wanted = parse_ip(text);
  if (!wanted) return fail(ErrorKind::invalid, msg::vip_command::address_invalid(text));
  const auto all = net::addresses();
  if (!all) return pass(all.error());
  if (std::ranges::none_of(*all, [&](const auto& own) { return own.ip == *wanted && is_reachable(own); }))
    return fail(ErrorKind::invalid, msg::vip_command::node_address_unusable(text));
  return ip_text(*wanted);
}

}  // namespace relevo::cli::cluster_admin
