// Predicts a switchover, which moves the promoted role of a clone to another node. Pure.
#pragma once

#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/procedure/procedure.hpp"

namespace relevo::cli::hostd::api {

/// Returns the warnings for a switchover of `clone` to `node` with these edits.
/// Errors: invalid, if the forecast shows that the instance on the node would not be promoted.
Result<std::vector<UserMessage>> check_switchover(const cib::Document& document, const std::string& clone,
                                                  const std::string& node, const procedure::PlannedEdits& edits,
                                                  const forecast::Conditions& conditions);

/// Returns whether the clone is promoted on the node, and no temporary constraint keeps it there.
[[nodiscard]] bool is_switched_over(const cib::Document& document, const std::string& clone, const std::string& node,
                                    LocalTime now);

/// Returns whether an instance of the resource is running on the node in the unpromoted role.
[[nodiscard]] bool is_replica_on(const cib::Document& document, const std::string& resource, const std::string& node,
                                 LocalTime now);

}  // namespace relevo::cli::hostd::api
