// The meta attributes that decide whether a virtual IP and its helper resources need quorum.
//
// They are set on each primitive. On a group they would be inherited by any service that is added to it later, and
// as cluster properties they would apply to every resource.
#pragma once

#include "resmgr/edit/pairs.hpp"

namespace relevo::edit::vip {

/// When a resource requires quorum.
enum class QuorumNeed {
  from_three_nodes,  ///< a single node of a two-node cluster without fencing may start it; otherwise it needs quorum
  never,             ///< it runs without quorum, even on the last remaining node, as with keepalived
};

/// Returns the meta attribute for that need.
[[nodiscard]] Pairs::value_type quorum_meta(QuorumNeed need);

/// Sets that meta attribute, unless the primitive already has a value for it.
void set_quorum_need(Draft& draft, pugi::xml_node primitive, QuorumNeed need);

/// A failed start bans a resource from its node. This failure-timeout lets the node try again.
inline constexpr const char* start_retry_timeout = "30s";

/// Replaces the cluster properties that earlier releases set by meta attributes on the virtual IPs.
/// Returns the names of the removed properties. If there are none, the draft is unchanged.
std::vector<std::string> replace_legacy_properties(Draft& draft);

}  // namespace relevo::edit::vip
