// The parameters with which the resource manager can run IPaddr2 in a batch.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "resmgr/model/stored_secret.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::model {

/// Returns false if any of the name and value pairs may need a process, such as one for the standard agent.
template <class Pairs>
[[nodiscard]] bool are_batchable(const Pairs& parameters) {
  static constexpr auto plain = std::to_array<std::string_view>({"ip",
                                                                 "cidr_netmask",
                                                                 "nic",
                                                                 "netmask",
                                                                 "broadcast",
                                                                 "iflabel",
                                                                 "nodad",
                                                                 "noprefixroute",
                                                                 "preferred_lft",
                                                                 "arp_interval",
                                                                 "arp_count",
                                                                 "arp_count_refresh",
                                                                 "arp_bg",
                                                                 "arp_sender",
                                                                 "send_arp_opts",
                                                                 "flush_routes",
                                                                 "check_link_status",
                                                                 "lvs_ipv6_addrlabel",
                                                                 "lvs_ipv6_addrlabel_value",
                                                                 "OCF_CHECK_LEVEL"});
  return std::ranges::all_of(parameters, [](const auto& parameter) {
    const auto& [name, value] = parameter;
    if (needs_decryption(value)) return false;
    return std::ranges::find(plain, name) != plain.end() || (name == via_parameter && value == "arp") ||
           (name == "lvs_support" && value == "false");
  });
}

}  // namespace relevo::model
