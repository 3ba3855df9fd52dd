// The rules that connect this node's transient attributes with the replicated CIB. OwnAttributes holds the values.
#pragma once

#include <optional>

#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// Adopts the changes that other nodes made to this node's attributes while it was absent.
/// Call it before `image` is loaded, because loading replaces this node's attributes in the CIB.
void reconcile_attributes(const Image& image, const NodeView& node, OwnAttributes& own_attributes);

/// Decides whether a client's write is stored as a private attribute, and changes its name accordingly.
void choose_visibility(AttributeRequest& write, const Replica& replica, const OwnAttributes& own_attributes);

/// Sets the CIB and the private attributes of a snapshot, including the local writes that the cluster has not applied.
void add_cib(Snapshot& snapshot, const NodeView& node, const OwnAttributes& own_attributes);

/// Logs an action that the DC repeats without progress, and shows it in the status. No `action` removes the notice.
void report_repeating_plan(const std::optional<UserMessage>& action, OwnAttributes& own_attributes, Turn& turn);

}  // namespace relevo::controller
