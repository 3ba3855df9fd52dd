// See settings.hpp.
#include "agents/address/settings.hpp"

#include <net/if.h>

#include "agents/address/delegate.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/agent.hpp"
#include "common/message/codes/via.hpp"
#include "common/net/addresses.hpp"
#include "common/net/host_interface.hpp"
#include "common/net/lease.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

using Failure = tl::unexpected<Answer>;

constexpr std::size_t longest_label = 15;  // IFNAMSIZ - 1

/// The prefix length of `24` or `255.255.255.0`.
std::optional<std::uint8_t> read_netmask(const std::string& text, Address::Family family) {
  const std::uint64_t longest = family == Address::Family::v6 ? 128 : 32;
  if (const auto number = parse_uint(text)) {
    return *number <= longest ? std::optional(static_cast<std::uint8_t>(*number)) : std::nullopt;
  }
  const auto mask = parse_ip(text);
  if (family != Address::Family::v4 || !mask || mask->family != Address::Family::v4) return std::nullopt;
  std::uint8_t ones = 0;
  bool ended = false;
  for (std::size_t bit = 0; bit < 32; ++bit) {
    const bool one = (mask->bytes[bit / 8] & (0x80U >> (bit % 8))) != 0;
    if (one && ended) return std::nullopt;
    ended = !one;
    if (one) ++ones;
  }
  return ones;
}

std::optional<Answer> find_unsupported(const Call& call) {
  if (const auto asked = unsupported_parameter(call)) {
    return Answer{model::ocf_not_configured, msg::agent::standard_agent_required(*asked)};
  }
  const auto sender = call.parameter_or("arp_sender", "");
  for (const auto* known : {"", "send_arp", "iputils_arping", "libnet_arping", "ipoibarping"}) {
    if (sender == known) return std::nullopt;  // whatever is named, ours sends
  }
  return Answer{model::ocf_invalid_parameter, msg::agent::unknown_arp_sender(sender)};
}

std::optional<Answer> read_ip(const Call& call, Settings& s) {
  const auto text = call.parameter("ip");
  if (!text) return Answer{model::ocf_not_configured, msg::agent::ip_required()};
  const auto ip = parse_ip(*text);
  if (!ip) return Answer{model::ocf_not_configured, msg::agent::invalid_ip(*text)};
  s.ip = *ip;
  if (call.boolean("unique_clone_address", false).value_or(false)) {
    const auto number = parse_uint(s.resource.substr(s.resource.find(':') + 1)).value_or(0);
    auto& last = s.ip.bytes[s.ip.family == Address::Family::v6 ? 15 : 3];
    if (last + number > 255) return Answer{model::ocf_not_configured, msg::agent::clone_address_overflow()};
    last = static_cast<std::uint8_t>(last + number);
  }
  auto mask = call.parameter("cidr_netmask");
  if (!mask) mask = call.parameter("netmask");  // its name in the first versions
  if (mask) {
    s.prefix = read_netmask(*mask, s.ip.family);
    if (!s.prefix) return Answer{model::ocf_not_configured, msg::agent::invalid_netmask(*mask, *text)};
  }
  if (const auto broadcast = call.parameter("broadcast"); broadcast && s.ip.family == Address::Family::v4) {
    if (*broadcast == "+") return std::nullopt;  // ip(8): all host bits set, as without the parameter
    s.no_host_bits = *broadcast == "-";
    if (s.no_host_bits) return std::nullopt;
    s.broadcast = parse_ip(*broadcast);
    if (!s.broadcast || s.broadcast->family != Address::Family::v4) {
      return Answer{model::ocf_not_configured, msg::agent::invalid_broadcast(*broadcast)};
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<Answer> check_label(const Settings& s, const std::string& interface) {
  if (s.label.empty() || interface.size() + 1 + s.label.size() <= longest_label) return std::nullopt;
  return Answer{model::ocf_invalid_parameter, msg::agent::label_too_long(interface, s.label, longest_label)};
}

namespace {

std::optional<Answer> read_interface(const Call& call, Settings& s) {
  s.nic = call.parameter_or("nic", "");
  if (const auto own = net::read_host_interface(s.state_folder, s.resource)) {
    // Since the start, the file may have named another interface, or the interface may have been renamed.
    const auto started = call.action() == "stop" ? net::read_lease(s.state_folder, s.resource) : std::nullopt;
    s.nic = started && ::if_nametoindex(started->interface_name.c_str()) != 0 ? started->interface_name : *own;
  }
  s.label = call.parameter_or("iflabel", "");
  if (const auto colon = s.nic.find(':'); colon != std::string::npos) {
    if (s.label.empty()) s.label = s.nic.substr(colon + 1);
    s.nic.resize(colon);
  }
  s.network_namespace = call.parameter_or("network_namespace", "");
  if (s.network_namespace.find('/') != std::string::npos || s.network_namespace.starts_with('.')) {
    return Answer{model::ocf_invalid_parameter, msg::agent::invalid_namespace(s.network_namespace)};
  }
  if (!s.nic.empty()) return check_label(s, s.nic);
  return std::nullopt;
}

std::optional<Answer> read_lifetimes(const Call& call, Settings& s) {
  const auto text = call.parameter_or("preferred_lft", "forever");
  if (text != "forever") {
    const auto seconds = parse_uint(text);
    if (!seconds || *seconds > 0xfffffffe) {
      return Answer{model::ocf_invalid_parameter, msg::agent::invalid_preferred_lifetime(text)};
    }
    s.preferred_lft = static_cast<std::uint32_t>(*seconds);
  }
  const auto lease = parse_uint(call.variable("RELEVO_LEASE_SECONDS").value_or("0")).value_or(0);
  // Whoever renews looks at its own network namespace only.
  if (lease > 0 && lease <= 3600 && s.network_namespace.empty()) s.lease = static_cast<std::uint32_t>(lease);
  return std::nullopt;
}

template <class T, class U>
void take(const Result<T>& value, U& into, std::optional<Answer>& failure) {
  if (value) {
    into = U(*value);
  } else if (!failure) {
    failure = Answer{model::ocf_invalid_parameter, value.error().reason};
  }
}

void read_via(const Call& call, Settings& s, std::optional<Answer>& failure) {
  const auto text = call.parameter(model::via_parameter);
  const auto via = model::parse_via(text.value_or("arp"));
  s.is_routed = text.has_value();
  if (s.is_routed && !s.prefix) s.prefix = s.ip.family == Address::Family::v6 ? 128 : 32;
  if (call.action() == "stop") return;
  s.via = via.value_or(model::Via());
  take(call.boolean(model::via_local_parameter, true), s.is_local, failure);
  if (!via) failure = Answer{model::ocf_not_configured, msg::via::unknown_method(text.value_or(""))};
  if (via && s.via.hook.empty() && !s.is_local) failure = Answer{model::ocf_not_configured, msg::via::needs_hook()};
  if (s.via.is_arp()) return;
  // A cloud's gateway may answer for any address.
  s.arp_count = s.arp_count_refresh = 0;
  s.nodad = true;
  // Requests to the provider must not come from an IPv6 address that the provider does not route here yet.
  if (s.ip.family == Address::Family::v6 && !call.parameter("preferred_lft")) s.preferred_lft = 0;
}

}  // namespace

tl::expected<Settings, Answer> read_settings(const Call& call) {
  Settings s;
  s.resource = call.instance();
  s.state_folder = call.state_folder();
  std::optional<Answer> failure = read_ip(call, s);
  if (!failure) failure = read_interface(call, s);
  if (!failure) failure = read_lifetimes(call, s);
  bool ignored = false;
  take(call.number("arp_interval", 200, 1, 60000), s.arp_interval, failure);
  take(call.number("arp_count", 5, 0, 1000), s.arp_count, failure);
  take(call.number("arp_count_refresh", 0, 0, 1000), s.arp_count_refresh, failure);
  take(call.boolean("nodad", false), s.nodad, failure);
  // In a takeover, the resource manager looks for a duplicate itself, once the previous holder's lease has ended.
  if (call.variable("RELEVO_TAKEOVER") == "true") s.nodad = true;
  take(call.boolean("noprefixroute", false), s.noprefixroute, failure);
  take(call.boolean("check_link_status", true), s.check_link_status, failure);
  for (const auto* name : {"unique_clone_address", "arp_bg", "flush_routes", "lvs_ipv6_addrlabel"}) {
    take(call.boolean(name, false), ignored, failure);
  }
  take(call.number("lvs_ipv6_addrlabel_value", 99, 0, 0xffffffffL), ignored, failure);
  read_via(call, s, failure);
  // A stop removes what is there, whatever else is asked for.
  if (!failure && call.action() != "stop") failure = find_unsupported(call);
  if (failure) return Failure(*failure);
  return s;
}

}  // namespace relevo::agents::ipaddr2
