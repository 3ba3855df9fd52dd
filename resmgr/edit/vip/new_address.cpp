// Parses an address, and derives the ID and the settings of its resource.
#include "resmgr/edit/vip/new_address.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/cloud.hpp"
#include "common/config/other_clouds.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/via.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/model/via.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::edit::vip {
namespace {

/// Returns the refusal, which has the `vip add --via` command for that cloud.
UserMessage cloud_refusal(const config::Cloud& cloud, const AddressArgument& address) {
  const auto preparation = cloud.via.starts_with("probe")  ? msg::cloud::prepare_probe()
                           : cloud.via.starts_with("hook") ? msg::cloud::prepare_hook()
                           : cloud.name == "aws"           ? msg::cloud::prepare_aws()
                                                           : msg::cloud::prepare_token();
  // Only ARP uses the prefix length of a subnet.
  return msg::cloud::arp_unusable(cloud.title, address.text, preparation, cloud.via,
                                  address.prefix.empty() ? address.text : address.text + "/" + address.prefix);
}

Pairs address_parameters(const AddressSettings& settings, const HostFacts& host) {
  const auto& address = settings.address;
  const bool uses_arp = settings.via.empty() || settings.via == "arp";
  const bool is_routed = !uses_arp || !host.has_subnet;
  Pairs parameters{{"ip", address.text}};
  if (is_routed || !address.prefix.empty())
    parameters.emplace_back("cidr_netmask", address.prefix.empty() ? host_prefix(address.ip) : address.prefix);
  if (!settings.nic.empty()) parameters.emplace_back("nic", settings.nic);
  // With `via`, each node finds its own interface.
  if (is_routed && (!uses_arp || settings.nic.empty()))
    parameters.emplace_back(model::via_parameter, uses_arp ? "arp" : settings.via);
  parameters.insert(parameters.end(), settings.other_parameters.begin(), settings.other_parameters.end());
  return parameters;
}

}  // namespace

Result<AddressArgument> parse_address_argument(const std::string& input) {
  const auto text = input.substr(0, input.find('/'));
  const auto prefix = text == input ? "" : input.substr(text.size() + 1);
  const auto ip = parse_ip(text);
  const std::uint64_t max_length = ip && ip->family == Address::Family::v6 ? 128 : 32;
  const auto length = text == input ? max_length : parse_uint(prefix).value_or(0);
  if (!ip || length == 0 || length > max_length)
    return fail(ErrorKind::invalid, msg::vip_command::address_invalid(input));
  return AddressArgument{*ip, text, prefix};
}

std::string address_id(const AddressArgument& address) {
  auto id = "address-" + address.text;
  std::ranges::replace(id, ':', '-');
  return id;
}

std::string host_prefix(const Address& ip) { return ip.family == Address::Family::v6 ? "128" : "32"; }

Result<NewAddress> new_address(const AddressSettings& settings, const HostFacts& host, Refusal refusal) {
  const auto& address = settings.address;
  std::vector<UserMessage> warnings;
  // An address on the loopback interface does not rely on ARP.
  const bool assumes_arp = settings.via.empty() && settings.nic != "lo";
  const bool is_routed_cloud = assumes_arp && host.cloud != nullptr && !host.cloud->via.empty();
  const bool may_have_arp = is_routed_cloud && config::is_other_cloud(*host.cloud);
  if (may_have_arp) warnings.push_back(msg::cloud::arp_usually_ignored(host.cloud->title, address.text));
  if (is_routed_cloud && !may_have_arp) {
    if (refusal != Refusal::never) return fail(ErrorKind::invalid, cloud_refusal(*host.cloud, address));
    warnings.push_back(msg::cloud::arp_may_not_move(host.cloud->title, address.text));
  } else if (assumes_arp && !host.has_subnet && settings.nic.empty()) {
    if (refusal == Refusal::in_cloud_or_outside_subnets)
      return fail(ErrorKind::invalid, msg::vip_command::address_outside_subnets(ip_text(address.ip)));
    warnings.push_back(msg::via::outside_subnets(address.text));
  }
  const Pairs meta{{"multiple-active", vip_score::multiple_active_policy},
                   {"failure-timeout", start_retry_timeout},
                   quorum_meta(settings.quorum)};
  return NewAddress{{address_id(address), {"ocf", "heartbeat", "IPaddr2"}, address_parameters(settings, host), meta},
                    std::move(warnings)};
}

}  // namespace relevo::edit::vip
