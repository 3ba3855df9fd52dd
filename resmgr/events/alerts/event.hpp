// The events that alert agents receive. Names and values match Pacemaker's, because scripts compare them.
// Sources: Pacemaker Explained, "Alerts"; the environment that agents receive from Pacemaker 2.1.5.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "resmgr/executor/operation.hpp"
#include "resmgr/model/fence.hpp"

namespace relevo::alerts {

/// The value of CRM_alert_kind.
enum class Kind : std::uint8_t { node, fencing, resource, attribute };

/// An event, independent of the alerts and recipients that receive it. calls.hpp selects those.
struct Event {
  Kind kind = Kind::node;
  /// The environment variables without the prefix CRM_alert_, such as `node`, `desc` and `rc`.
  std::map<std::string, std::string> variables{};
  bool operator==(const Event&) const = default;
};

/// The name of a node and its ID in the CIB.
struct NodeRef {
  std::string_view name, id;
};

/// Returns the event for a node that has become a member or has been lost.
[[nodiscard]] Event node_event(const NodeRef& node, bool is_member);
/// Returns the event for a fence that has succeeded or failed.
[[nodiscard]] Event fencing_event(const model::Fence& fence);
/// Returns the event for the result of an operation that ran on `node`.
[[nodiscard]] Event resource_event(std::string_view node, const executor::OperationResult& result);
/// Returns the event for a changed node attribute. An empty value means that the attribute was deleted.
[[nodiscard]] Event attribute_event(const NodeRef& node, std::string_view name, std::string_view value);

}  // namespace relevo::alerts
