// Finds the virtual IPs that are, or would be, on a node to which their provider sends no traffic.
#pragma once

#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/forecast/positions.hpp"

namespace relevo::forecast {

/// The move of an address that has a provider's hook.
struct AddressMove {
  std::string resource, from, to;
};

/// Returns the moves that lead from `before` to `after`.
[[nodiscard]] std::vector<AddressMove> routed_address_moves(const cib::Document& before, const Running& after);

/// Returns a warning for each move whose target cannot expect a confirmation, by what the nodes publish in `document`.
[[nodiscard]] std::vector<UserMessage> stranding_warnings(const cib::Document& document,
                                                          const std::vector<AddressMove>& moves);

/// Returns a warning for each address that gets no traffic now, and that `relevo vip take` would repair.
[[nodiscard]] std::vector<UserMessage> stranded_address_warnings(const scheduler::ClusterState& cluster);

}  // namespace relevo::forecast
