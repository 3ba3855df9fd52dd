// Reads the standby attribute of a node without running the scheduler.
#pragma once

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// Returns whether the configuration has put the node in standby. It ignores rules and transient attributes.
inline bool has_configured_standby(const Replica& replica, NodeId node) {
  const auto is_standby = [](const pugi::xml_node& pair) {
    return xml::attribute_or(pair, "name") == "standby" && parse_bool(xml::attribute_or(pair, "value")).value_or(false);
  };
  return !xml::child(replica.cib().section("nodes"), "node", replica.uuid_of(node)).find_node(is_standby).empty();
}

}  // namespace relevo::controller
