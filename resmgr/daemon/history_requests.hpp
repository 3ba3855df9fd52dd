// Answers the `history` and `plan_undo` requests. Only root can read the history file directly.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "resmgr/cib/acl/policy.hpp"

namespace relevo::resmgr {

/// Returns the members of the reply. It reads the file at `path`, so it must run on a helper thread.
Result<nlohmann::json> answer_history_request(const std::string& path, const cib::Document& document,
                                              const std::optional<cib::acl::Policy>& policy,
                                              const nlohmann::json& request);

}  // namespace relevo::resmgr
