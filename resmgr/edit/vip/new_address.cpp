// Parses an address, and derives the ID and the settings of its resource.
#include "resmgr/edit/vip/new_address.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::edit::vip {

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

NewResource new_address(const AddressArgument& address, QuorumNeed need) {
  NewResource wanted;
  wanted.id = "address-" + address.text;
  std::ranges::replace(wanted.id, ':', '-');
  wanted.agent = {"ocf", "heartbeat", "IPaddr2"};
  wanted.parameters = {{"ip", address.text}};
  if (!address.prefix.empty()) wanted.parameters.emplace_back("cidr_netmask", address.prefix);
  wanted.meta = {{"multiple-active", vip_score::multiple_active_policy},
                 {"failure-timeout", start_retry_timeout},
                 quorum_meta(need)};
  return wanted;
}

}  // namespace relevo::edit::vip
