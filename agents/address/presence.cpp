// See presence.hpp.
#include "agents/address/presence.hpp"

#include <fcntl.h>
#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "agents/address/handover.hpp"
#include "common/message/codes/agent.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

Condition condition_of(const Settings& s, const net::InterfaceAddress& address, const net::Link& link) {
  if (address.dad_failed) return Condition::duplicate;
  // The carrier itself: the operational state is late by up to a second, in both directions.
  if (s.check_link_status && (!link.up || !link.lower_up)) return Condition::link_down;
  if (is_handover_unfinished(s)) return Condition::unrouted;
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

Result<net::Place> find_place(net::Host& host, const Settings& settings) {
  return settings.is_routed ? host.find_routed_interface(settings.ip, settings.nic, settings.prefix)
                            : host.find_interface(settings.ip, settings.nic, settings.prefix);
}

Result<std::vector<net::InterfaceAddress>> copies(net::Host& host, const Settings& settings) {
  const auto& all = host.addresses();
  if (!all) return pass(all.error());
  std::vector<net::InterfaceAddress> found;
  for (auto one = all->lower_bound(settings.ip); one != all->end() && one->first == settings.ip; ++one) {
    if (!host.links()) return pass(host.links().error());
    const auto& address = one->second;
    const auto* link = host.find_link(address.interface);
    // Real servers behind LVS have the same address on `lo`. If no interface is named, that copy counts only if the
    // address belongs there.
    if (link == nullptr || (!settings.nic.empty() && link != host.find_link(settings.nic))) continue;
    const bool may_be_foreign = settings.nic.empty() && link->loopback;
    if (may_be_foreign || settings.prefix != address.prefix) {
      const auto place = find_place(host, settings);
      if (place ? place->prefix != address.prefix || (may_be_foreign && !place->link.loopback) : may_be_foreign)
        continue;
    }
    found.push_back(address);
  }
  return found;
}

Result<Presence> find_presence(net::Host& host, const Settings& settings) {
  const auto found = copies(host, settings);
  if (!found) return pass(found.error());
  for (const auto& address : *found)
    // IPsec's virtual interfaces carry a copy of the address of the real one.
    if (const auto* link = host.find_link(address.interface); !link->name.starts_with("ipsec"))
      return Presence{condition_of(settings, address, *link), address, link};
  return Presence{};
}

}  // namespace relevo::agents::ipaddr2
