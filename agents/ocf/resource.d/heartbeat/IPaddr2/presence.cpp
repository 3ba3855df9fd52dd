// See presence.hpp.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/presence.hpp"

#include <fcntl.h>
#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "common/message/codes/agent.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

Condition condition_of(const Settings& s, const net::InterfaceAddress& address, const net::Link& link) {
  if (address.dad_failed) return Condition::duplicate;
  // The carrier itself: the operational state is late by up to a second, in both directions.
  if (s.check_link_status && (!link.up || !link.lower_up)) return Condition::link_down;
  const bool labelled =
      s.label.empty() || s.ip.family == Address::Family::v6 || address.label == link.name + ":" + s.label;
  return labelled ? Condition::good : Condition::unlabelled;
}

}  // namespace

Status enter_namespace(const Settings& s) {
  if (s.network_namespace.empty()) return {};
  const auto path = "/run/netns/" + s.network_namespace;
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return fail(msg::agent::cannot_enter_namespace(s.network_namespace, ::strerrordesc_np(errno)));
  const int done = ::setns(fd, CLONE_NEWNET);
  const int error = errno;
  ::close(fd);
  if (done != 0) return fail(msg::agent::cannot_enter_namespace(s.network_namespace, ::strerrordesc_np(error)));
  return {};
}

Result<std::vector<net::InterfaceAddress>> copies(const Settings& s) {
  auto list = net::addresses();
  if (!list) return pass(list.error());
  std::erase_if(*list, [&](const net::InterfaceAddress& address) { return address.ip != s.ip; });
  if (list->empty()) return list;
  const auto links = net::links();
  if (!links) return pass(links.error());
  const auto place = net::find_interface(s.ip, s.nic, s.prefix);
  // The interface that is named, and none else: real servers behind LVS have the same address on `lo`. Where none is
  // named, a copy on `lo` counts only if the address belongs there.
  const auto counts = [&](const net::Link& link) {
    if (!s.nic.empty())
      return link.name == s.nic || std::count(link.alt_names.begin(), link.alt_names.end(), s.nic) > 0;
    return !link.loopback || (place && place->link.loopback);
  };
  std::erase_if(*list, [&](const net::InterfaceAddress& address) {
    const auto link =
        std::find_if(links->begin(), links->end(), [&](const auto& l) { return l.index == address.interface; });
    return link == links->end() || !counts(*link) || (place && address.prefix != place->prefix);
  });
  return list;
}

Result<Presence> find_presence(const Settings& s) {
  const auto found = copies(s);
  if (!found) return pass(found.error());
  if (found->empty()) return Presence{};
  const auto links = net::links();
  if (!links) return pass(links.error());
  for (const auto& address : *found) {
    for (const auto& link : *links) {
      // IPsec's virtual interfaces carry a copy of the address of the real one.
      if (link.index != address.interface || link.name.starts_with("ipsec")) continue;
      return Presence{condition_of(s, address, link), address, link};
    }
  }
  return Presence{};
}

}  // namespace relevo::agents::ipaddr2
