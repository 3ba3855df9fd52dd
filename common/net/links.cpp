// See links.hpp.
#include "common/net/links.hpp"

#include <fcntl.h>
#include <linux/if.h>
#include <linux/ip.h>
#include <net/if_arp.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "common/message/codes/net.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

std::vector<std::uint8_t> hardware_address(const nlattr* attribute) {
  if (attribute == nullptr) return {};
  const auto bytes = payload_of(attribute);
  return {bytes.begin(), bytes.end()};
}

Link read_link(const nlmsghdr* message) {
  const auto* info = family_header<ifinfomsg>(message);
  const Attributes attributes(message, sizeof(ifinfomsg));
  Link link;
  link.index = info->ifi_index;
  link.name = attributes.text(IFLA_IFNAME);
  link.up = (info->ifi_flags & IFF_UP) != 0;
  link.lower_up = (info->ifi_flags & IFF_LOWER_UP) != 0;
  link.loopback = (info->ifi_flags & IFF_LOOPBACK) != 0;
  link.arp = (info->ifi_flags & IFF_NOARP) == 0;
  link.hardware = info->ifi_type;
  link.mac = hardware_address(attributes[IFLA_ADDRESS]);
  link.broadcast = hardware_address(attributes[IFLA_BROADCAST]);
  if (const auto* state = attributes[IFLA_OPERSTATE]) {
    const auto value = static_cast<unsigned char>(payload_of(state).front());
    link.operational = value != IF_OPER_DOWN && value != IF_OPER_LOWERLAYERDOWN;
  }
  if (const auto* list = attributes[IFLA_PROP_LIST]) {
    for_each_attribute(payload_of(list), [&](std::size_t type, const nlattr* name) {
      if (type == IFLA_ALT_IFNAME) link.alt_names.emplace_back(payload_of(name).data());
    });
  }
  return link;
}

/// A switch of one interface: of the network namespace that the process is in.
std::string switch_of(const Link& link, const char* family, const char* name) {
  return "/proc/sys/net/" + std::string(family) + "/conf/" + link.name + "/" + name;
}

char read_switch(const std::string& path) {
  char value = '0';
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return value;
  if (::read(fd, &value, 1) != 1) value = '0';
  ::close(fd);
  return value;
}

}  // namespace

bool promote_secondaries(const Link& link) {
  if (read_switch(switch_of(link, "ipv4", "promote_secondaries")) == '1') return true;
  // Three nested attributes, each of which has a header of four bytes.
  const struct {
    nlattr family{16, AF_INET}, settings{12, IFLA_INET_CONF}, setting{8, IPV4_DEVCONF_PROMOTE_SECONDARIES};
    std::uint32_t value = 1;
  } nested{};
  Request request(RTM_SETLINK, 0);
  request.extra<ifinfomsg>()->ifi_index = link.index;
  request.put(IFLA_AF_SPEC, &nested, sizeof nested);
  auto netlink = Netlink::open();
  return netlink && netlink->change(request);
}

bool routes_ipv6(const Link& link) { return read_switch(switch_of(link, "ipv6", "forwarding")) != '0'; }

Result<std::vector<Link>> links() {
  auto netlink = Netlink::open();
  if (!netlink) return pass(netlink.error());
  Request request(RTM_GETLINK, NLM_F_DUMP);
  request.extra<ifinfomsg>()->ifi_family = AF_UNSPEC;
  std::vector<Link> list;
  auto done = netlink->query(request, [&](const nlmsghdr* message) {
    if (message->nlmsg_type == RTM_NEWLINK) list.push_back(read_link(message));
  });
  if (!done) return in_context(done.error(), msg::net::list_interfaces_failed());
  std::sort(list.begin(), list.end(), [](const Link& a, const Link& b) { return a.index < b.index; });
  return list;
}

Result<Link> find_link(std::string_view name) {
  auto list = links();
  if (!list) return pass(list.error());
  for (auto& link : *list) {
    const auto& others = link.alt_names;
    if (link.name == name || std::find(others.begin(), others.end(), name) != others.end()) return std::move(link);
  }
  return fail(ErrorKind::not_found, msg::net::interface_missing(name));
}

Status set_link_up(const Link& link) {
  auto netlink = Netlink::open();
  if (!netlink) return pass(netlink.error());
  Request request(RTM_NEWLINK, 0);
  auto* info = request.extra<ifinfomsg>();
  info->ifi_family = AF_UNSPEC;
  info->ifi_index = link.index;
  info->ifi_flags = IFF_UP;
  info->ifi_change = IFF_UP;
  if (auto done = netlink->change(request); !done) {
    return fail(netlink->last_errno() == EPERM ? ErrorKind::permission : ErrorKind::failed,
                msg::net::interface_up_failed(link.name, done.error().reason));
  }
  return {};
}

}  // namespace relevo::net
