// Injects events into a CIB for simulation: a node joins, leaves or fails, an operation ends, or a ticket is granted.
// Configuration changes are made with resmgr/cib/edit instead.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::forecast {

enum class NodeEvent {
  up,     ///< the node joins, and is added to the configuration if it is missing
  leave,  ///< the node has shut down cleanly, and runs no resources
  fail,   ///< the node is lost, and may still run resources
};
/// Sets the state of a node. For `leave` and `fail`, it fails with not_found if the node is unknown.
Status inject_node_event(cib::Document& document, std::string_view node, NodeEvent event, WallTime now);

enum class TicketEvent { grant, revoke, standby, activate };
/// Sets the state of a ticket, and adds the ticket to the status section if it is missing.
void inject_ticket_event(cib::Document& document, std::string_view ticket, TicketEvent event);

/// Sets `have-quorum`.
void inject_quorum(cib::Document& document, bool quorate);

/// An operation result in the syntax of crm_simulate: `RESOURCE_OPERATION_INTERVAL@NODE=RC`.
struct OperationSpec {
  std::string resource, operation;
  std::chrono::milliseconds interval{0};
  std::string node;
  int rc = model::ocf_ok;
};
/// Parses that syntax. Fails with `invalid` if the text is malformed.
Result<OperationSpec> parse_operation_spec(std::string_view text);

/// Records the result in the history, and increments the fail count for a failure. Fails with not_found if the resource
/// or the node is unknown.
Status inject_result(cib::Document& document, const OperationSpec& spec, WallTime now);

}  // namespace relevo::forecast
