// Ranks the addresses of a host. On the active node, they include the virtual IPs that keepalived holds.
#include "cli/import/keepalived/node_address.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "common/message/codes/import_checks.hpp"

namespace relevo::cli::keepalived {
namespace {

std::set<Address> virtual_ips(const ImportPlan& plan) {
  std::set<Address> out;
  for (const auto& service : plan.services)
    for (const auto& address : service.addresses)
      if (const auto ip = parse_ip(address.ip)) out.insert(*ip);
  return out;
}

}  // namespace

std::optional<Address> select_node_address(const ImportPlan& plan, const Configuration& configuration,
                                           const std::vector<net::InterfaceAddress>& addresses,
                                           const std::map<std::string, int>& interfaces) {
  const auto vips = virtual_ips(plan);
  std::optional<Address> best;
  std::array<bool, 5> best_rank{};
  for (const auto& own : addresses) {
    const auto text = ip_text(own.ip);
    if (vips.contains(own.ip) || net::is_link_local(own.ip) || own.dad_failed || text.starts_with("127.") ||
        text == "::1")
      continue;
    bool is_source = false, is_on_interface = false;
    for (const auto& instance : configuration.instances) {
      const auto index = interfaces.find(instance.interface);
      is_source = is_source || parse_ip(instance.source) == own.ip;
      is_on_interface = is_on_interface || (index != interfaces.end() && index->second == own.interface);
    }
    const bool is_in_subnet =
        std::ranges::any_of(vips, [&](const Address& vip) { return net::in_network(vip, own.ip, own.prefix); });
    const bool is_ipv4 = own.ip.family == Address::Family::v4;
    // An IPv6 address with a lifetime may be a temporary one. Among equals, the first address is the primary one.
    const std::array rank{is_source, is_on_interface, is_ipv4, is_in_subnet, !is_ipv4 && own.valid_lft == net::forever};
    if ((is_source || is_on_interface || is_in_subnet) && rank > best_rank) {
      best = own.ip;
      best_rank = rank;
    }
  }
  return best;
}

Findings check_node_addresses(const ImportPlan& plan) {
  Findings findings;
  const auto vips = virtual_ips(plan);
  for (const auto& node_file : plan.node_files)
    if (vips.contains(node_file.address))
      findings.add(Finding::Kind::error, {node_file.configuration.file, 0},
                   msg::import_checks::node_address_is_virtual(node_file.node, ip_text(node_file.address)));
  return findings;
}

}  // namespace relevo::cli::keepalived
