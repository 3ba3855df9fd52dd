// The probe is ARP for IPv4, and neighbor discovery for IPv6.
#include "cli/commands/run/address_probe.hpp"

#include <fmt/ranges.h>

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

std::vector<VirtualIp> added_virtual_ips(const run_file::File& before, const run_file::File& after) {
  const auto known = virtual_ips_of(before);
  auto added = virtual_ips_of(after);
  std::erase_if(added, [&](const VirtualIp& one) { return std::ranges::count(known, one.ip, &VirtualIp::ip) != 0; });
  return added;
}

bool is_any_local(const std::vector<VirtualIp>& addresses) {
  net::Host host;
  const auto& present = host.addresses();
  return present && std::ranges::any_of(addresses, [&](const VirtualIp& one) { return present->contains(one.ip); });
}

bool is_held_elsewhere(const VirtualIp& address) {
  constexpr std::chrono::milliseconds timeout{60};
  net::Host host;
  const auto place = host.find_routed_interface(address.ip, address.nic.substr(0, address.nic.find(':')), {});
  if (!place || !host.links()) return false;
  // With IPv6, this host would answer itself. The kernel's duplicate address detection covers that case.
  if (address.ip.family == Address::Family::v6)
    return !is_any_local({address}) && net::neighbor_answers(place->link, address.ip, timeout);
  const auto mac = net::arp_probe(place->link, address.ip, timeout).value_or(std::nullopt);
  // Another interface of this host can be on the same network.
  return mac && std::ranges::none_of(*host.links(), [&](const net::Link& link) {
           return fmt::format("{:02x}", fmt::join(link.mac, ":")) == *mac;
         });
}

std::string address_in_use(const std::vector<VirtualIp>& addresses) {
  const auto used = std::ranges::find_if(addresses, is_held_elsewhere);
  return used == addresses.end() ? "" : ip_text(used->ip);
}

}  // namespace relevo::cli::run
