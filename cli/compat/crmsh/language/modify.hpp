// Small changes to existing objects: the commands set, modgroup, default-timeouts, trace and untrace.
#pragma once

#include <string>

#include "cli/compat/crmsh/language/objects.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::crmsh {

/// Sets an existing attribute, or an option of an operation. `path` is `ID.NAME` or `ID.ACTION[.INTERVAL].NAME`.
Status set_by_path(edit::Draft& draft, const std::string& path, const std::string& value);

/// Runs `GROUP add ID [after|before ID]` or `GROUP remove ID`.
Status modify_group(edit::Draft& draft, const Words& words);

/// Returns the primitive with this ID. Errors: invalid.
Result<Element> find_primitive(const cib::Document& document, const std::string& id);

/// Sets the timeouts of start, stop and all configured operations to those that the agent suggests.
Status set_default_timeouts(edit::Draft& draft, Element primitive, const edit::AgentMetadata& metadata);

/// Selects operations of a primitive for tracing. An empty action or interval selects all.
struct TraceRequest {
  std::string resource{}, action{}, interval{};
  std::string directory{};  ///< where the agent writes its trace; empty for its default
};
/// Sets `trace_ra` on the operations. Adds a missing operation, unless it is a recurring one.
Status start_tracing(edit::Draft& draft, const TraceRequest& request);
/// Removes the trace settings, and the operations that exist only for them.
Status stop_tracing(edit::Draft& draft, const TraceRequest& request);

}  // namespace relevo::cli::crmsh
