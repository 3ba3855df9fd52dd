// Caches the kernel's lists. The search for an interface is in find_interface.cpp.
#include "common/net/host.hpp"

#include <algorithm>

#include "common/net/netlink.hpp"
#include "common/net/prefix_route.hpp"

namespace relevo::net {

Host::Host() = default;
Host::~Host() = default;

/// With a null result, each change tries to open a socket of its own and reports the error.
Netlink* Host::netlink() {
  if (!netlink_)
    if (auto opened = Netlink::open()) netlink_ = std::make_unique<Netlink>(std::move(*opened));
  return netlink_.get();
}

const Result<Host::Addresses>& Host::addresses() {
  if (addresses_) return *addresses_;
  auto list = net::addresses();
  if (!list) return addresses_.emplace(pass(list.error()));
  Addresses all;
  for (auto& address : *list) all.emplace_hint(all.end(), Address(address.ip), std::move(address));
  return addresses_.emplace(std::move(all));
}

const Result<std::vector<Link>>& Host::links() { return links_ ? *links_ : links_.emplace(net::links()); }

const std::vector<SourceRoute>& Host::source_routes() {
  if (source_routes_) return *source_routes_;
  return source_routes_.emplace(net::source_routes().value_or(std::vector<SourceRoute>()));
}

const InterfaceAddress* Host::find_address(const Address& ip, int interface) {
  if (const auto& all = addresses())
    for (auto one = all->lower_bound(ip); one != all->end() && one->first == ip; ++one)
      if (one->second.interface == interface) return &one->second;
  return nullptr;
}

const Link* Host::find_link(int index) {
  const auto& all = links();
  if (!all) return nullptr;
  const auto found = std::ranges::lower_bound(*all, index, {}, &Link::index);
  return found != all->end() && found->index == index ? &*found : nullptr;
}

const Link* Host::find_link(std::string_view name) {
  if (const auto& all = links())
    for (const auto& link : *all)
      if (link.name == name || std::ranges::find(link.alt_names, name) != link.alt_names.end()) return &link;
  return nullptr;
}

bool Host::host_owns_prefix_route(const InterfaceAddress& address) {
  // The route of a /128 address belongs to that address.
  if (address.ip.family != Address::Family::v6 || address.prefix == 128) return false;
  for (const auto& [known, is_owned] : prefix_routes_)
    if (known.interface == address.interface && known.prefix == address.prefix &&
        in_network(address.ip, known.ip, known.prefix))
      return is_owned;
  return prefix_routes_.emplace_back(address, net::host_owns_prefix_route(address)).second;
}

bool Host::promote_secondaries(const Link& link) {
  const auto [entry, is_new] = promotions_.try_emplace(link.index);
  if (is_new) entry->second = net::promote_secondaries(link);
  return entry->second;
}

Status Host::add_address(const InterfaceAddress& address, const std::string& interface_name) {
  auto done = net::add_address(address, interface_name, netlink());
  if (done && addresses_ && *addresses_)
    (*addresses_)->emplace(address.ip, address)->second.tentative = address.ip.family == Address::Family::v6;
  return done;
}

Status Host::extend_address(const InterfaceAddress& address, const std::string& interface_name) {
  return net::extend_address(address, interface_name, netlink());
}

Status Host::remove_address(const InterfaceAddress& address, const std::string& interface_name) {
  auto done = net::remove_address(address, interface_name, netlink());
  if (!done || !addresses_ || !*addresses_) return done;
  const auto [first, last] = (*addresses_)->equal_range(address.ip);
  const auto found = std::find_if(first, last, [&](const auto& one) {
    return one.second.interface == address.interface && one.second.prefix == address.prefix;
  });
  if (found != last) (*addresses_)->erase(found);
  return done;
}

}  // namespace relevo::net
