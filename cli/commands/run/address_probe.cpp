// The probe is ARP for IPv4, and neighbor discovery for IPv6.
#include "cli/commands/run/address_probe.hpp"

#include <algorithm>

#include "common/net/arp_probe.hpp"
#include "common/net/host.hpp"
#include "common/net/neighbor_probe.hpp"

namespace relevo::cli::run {

std::vector<VirtualIp> virtual_ips_of(const run_file::File& file) {
  std::vector<VirtualIp> all;
  for (const auto& group : file.groups)
    for (const auto& address : group.addresses)
      all.push_back({parse_ip(address.substr(0, address.find('/'))).value_or(Address{}), group.nic});
  return all;
}

bool is_any_local(const std::vector<VirtualIp>& addresses) {
  net::Host host;
  const auto& present = host.addresses();
  return present && std::ranges::any_of(addresses, [&](const VirtualIp& one) { return present->contains(one.ip); });
}

bool is_held_elsewhere(const VirtualIp& address) {
  constexpr std::chrono::milliseconds timeout{60};
  const auto place = net::Host().find_routed_interface(address.ip, address.nic.substr(0, address.nic.find(':')), {});
  if (!place || is_any_local({address})) return false;
  if (address.ip.family == Address::Family::v6) return net::neighbor_answers(place->link, address.ip, timeout);
  return net::arp_probe(place->link, address.ip, timeout).value_or(std::nullopt).has_value();
}

std::string address_in_use(const run_file::File& file) {
  const auto all = virtual_ips_of(file);
  const auto used = std::ranges::find_if(all, is_held_elsewhere);
  return used == all.end() ? "" : ip_text(used->ip);
}

}  // namespace relevo::cli::run
