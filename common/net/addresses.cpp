// See addresses.hpp.
#include "common/net/addresses.hpp"

#include <linux/if_addr.h>

#include <cerrno>

#include "common/base/subnet.hpp"
#include "common/message/codes/net.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

std::optional<InterfaceAddress> read_address(const nlmsghdr* message) {
  const auto* info = family_header<ifaddrmsg>(message);
  const Attributes attributes(message, sizeof(ifaddrmsg));
  const auto local = attributes.ip(IFA_LOCAL);
  const auto remote = attributes.ip(IFA_ADDRESS);
  if (!local && !remote) return std::nullopt;
  InterfaceAddress address;
  address.ip = local ? *local : *remote;
  if (local && remote && *local != *remote) address.peer = remote;
  address.prefix = info->ifa_prefixlen;
  address.interface = static_cast<int>(info->ifa_index);
  address.label = attributes.text(IFA_LABEL);
  address.broadcast = attributes.ip(IFA_BROADCAST);
  address.metric = attributes.u32(IFA_RT_PRIORITY);
  const auto flags = attributes.u32(IFA_FLAGS).value_or(info->ifa_flags);
  address.no_dad = (flags & IFA_F_NODAD) != 0;
  address.no_prefix_route = (flags & IFA_F_NOPREFIXROUTE) != 0;
  address.tentative = (flags & IFA_F_TENTATIVE) != 0;
  address.is_secondary = info->ifa_family == AF_INET && (flags & IFA_F_SECONDARY) != 0;
  address.dad_failed = (flags & IFA_F_DADFAILED) != 0;
  if (const auto* cache = attributes[IFA_CACHEINFO];
      cache != nullptr && payload_of(cache).size() >= sizeof(ifa_cacheinfo)) {
    const auto* times = reinterpret_cast<const ifa_cacheinfo*>(payload_of(cache).data());
    address.preferred_lft = times->ifa_prefered;
    address.valid_lft = times->ifa_valid;
    address.created = times->cstamp;
  }
  return address;
}

void fill(Request& request, const InterfaceAddress& address, bool lifetimes) {
  auto* info = request.extra<ifaddrmsg>();
  info->ifa_family = family_of(address.ip);
  info->ifa_prefixlen = address.prefix;
  info->ifa_index = static_cast<std::uint32_t>(address.interface);
  info->ifa_scope = RT_SCOPE_UNIVERSE;
  request.put_ip(IFA_LOCAL, address.ip);
  request.put_ip(IFA_ADDRESS, address.peer.value_or(address.ip));
  const bool v4 = address.ip.family == Address::Family::v4;
  if (v4 && !address.label.empty()) request.put_text(IFA_LABEL, address.label);
  if (!lifetimes) return;
  if (v4 && address.broadcast) request.put_ip(IFA_BROADCAST, *address.broadcast);
  std::uint32_t flags = address.no_prefix_route ? std::uint32_t{IFA_F_NOPREFIXROUTE} : 0;
  if (address.no_dad && !v4) flags |= IFA_F_NODAD;
  if (flags != 0) request.put_u32(IFA_FLAGS, flags);
  if (address.metric) request.put_u32(IFA_RT_PRIORITY, *address.metric);
  ifa_cacheinfo times{};
  times.ifa_prefered = address.preferred_lft;
  times.ifa_valid = address.valid_lft;
  request.put(IFA_CACHEINFO, &times, sizeof(times));
}

ErrorKind kind_of(int error) {
  switch (error) {
    case EEXIST:
      return ErrorKind::exists;
    case EADDRNOTAVAIL:
      return ErrorKind::not_found;
    case EPERM:
      return ErrorKind::permission;
    default:
      return ErrorKind::failed;
  }
}

Status change(Netlink* netlink, std::uint16_t type, std::uint16_t flags, const InterfaceAddress& address,
              const std::string& interface_name, MessageCode<4> failure) {
  if (netlink == nullptr) {
    auto own = Netlink::open();
    return own ? change(&*own, type, flags, address, interface_name, failure) : pass(own.error());
  }
  Request request(type, flags);
  fill(request, address, type == RTM_NEWADDR);
  if (auto done = netlink->change(request); !done) {
    return fail(kind_of(netlink->last_errno()),
                failure(ip_text(address.ip), address.prefix, interface_name, done.error().reason));
  }
  return {};
}

}  // namespace

Result<std::vector<InterfaceAddress>> addresses() {
  auto netlink = Netlink::open();
  if (!netlink) return pass(netlink.error());
  Request request(RTM_GETADDR, NLM_F_DUMP);
  request.extra<ifaddrmsg>()->ifa_family = AF_UNSPEC;
  std::vector<InterfaceAddress> list;
  auto done = netlink->query(request, [&](const nlmsghdr* message) {
    if (message->nlmsg_type != RTM_NEWADDR) return;
    if (auto address = read_address(message)) list.push_back(std::move(*address));
  });
  if (!done) return in_context(done.error(), msg::net::list_addresses_failed());
  return list;
}

Status add_address(const InterfaceAddress& address, const std::string& interface_name, Netlink* socket) {
  return change(socket, RTM_NEWADDR, NLM_F_CREATE | NLM_F_EXCL, address, interface_name, msg::net::add_address_failed);
}

Status extend_address(const InterfaceAddress& address, const std::string& interface_name, Netlink* socket) {
  return change(socket, RTM_NEWADDR, NLM_F_REPLACE, address, interface_name, msg::net::renew_address_failed);
}

Status remove_address(const InterfaceAddress& address, const std::string& interface_name, Netlink* socket) {
  return change(socket, RTM_DELADDR, 0, address, interface_name, msg::net::remove_address_failed);
}

bool in_network(const Address& address, const Address& network, std::uint8_t prefix) {
  return is_in_subnet(address, network, prefix);
}

Address network_of(const Address& address, std::uint8_t prefix) {
  auto result = address;
  for (std::size_t bit = prefix; bit < 32; ++bit) {
    result.bytes[bit / 8] = static_cast<std::uint8_t>(result.bytes[bit / 8] & ~(0x80U >> (bit % 8)));
  }
  return result;
}

Address broadcast_of(const Address& address, std::uint8_t prefix) {
  auto result = address;
  for (std::size_t bit = prefix; bit < 32; ++bit) {
    result.bytes[bit / 8] = static_cast<std::uint8_t>(result.bytes[bit / 8] | (0x80U >> (bit % 8)));
  }
  return result;
}

}  // namespace relevo::net
