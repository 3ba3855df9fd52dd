// Reads the membership of a node from its `node_state` element. No other file reads `in_ccm`, `crmd` or `join`.
#pragma once

#include <optional>
#include <pugixml.hpp>
#include <string_view>

#include "common/base/time.hpp"

namespace relevo::cib {

/// What a `node_state` element says about its node. An absent attribute counts as false.
struct NodeMembership {
  bool is_known = false;        ///< The element has `in_ccm`, so the cluster has recorded a state for the node.
  bool is_member = false;       ///< `in_ccm`: the node is in the membership.
  bool has_controller = false;  ///< `crmd`: the node's controller is running.
  bool is_expected = false;     ///< `expected`: the node should be a member, so its absence is a failure.
  std::string_view join{};      ///< `join`: `member`, `pending`, `down`, `banned`, or empty. It refers to the document.
  std::optional<WallTime> member_since{};  ///< When the node became a member, if `in_ccm` is a timestamp.
};

/// Reads a `node_state` element, which may be empty.
///
/// `in_ccm` and `crmd` can be booleans, `online` or `offline`. Pacemaker 2.1.7 and later write the time of the change
/// instead, and 0 for false.
[[nodiscard]] NodeMembership read_membership(const pugi::xml_node& node_state);

}  // namespace relevo::cib
