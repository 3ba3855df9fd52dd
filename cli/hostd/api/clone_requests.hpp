// The rules for change requests that name a clone, a resource in a clone, or one instance such as `db:0`. Pure.
#pragma once

#include <string>
#include <vector>

#include "cli/hostd/api/change_request.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::cli::hostd::api {

/// Returns the ID of the resource if `name` is the name of a clone instance. Returns any other name unchanged.
[[nodiscard]] std::string without_instance_number(const cib::Document& document, const std::string& name);
/// Returns the ID of the clone that contains the resource, directly or in a group. Otherwise returns an empty string.
[[nodiscard]] std::string enclosing_clone_id(const cib::Document& document, const std::string& id);
/// Returns whether this is the ID of a promotable clone.
[[nodiscard]] bool is_promotable_clone(const cib::Document& document, const std::string& id);

/// Replaces each instance name in the request with the ID of its resource. In a new constraint and in a switchover,
/// also replaces a resource in a clone with that clone. Returns the notes for the preview.
Result<std::vector<UserMessage>> resolve_clone_names(const cib::Document& document, ChangeRequest& request);

/// The valid values of a role or an action in a constraint, separated by '/'. The first one is the default.
inline constexpr const char *location_roles = "Started/Promoted", *colocation_roles = "Started/Promoted/Unpromoted",
                            *order_actions = "start/stop/promote/demote";
/// Adds an error for the request member `member` if `value` is not one of `choices`, or if the value requires a
/// promotable clone and `resource` is not one. An empty value is valid.
void check_role_or_action(const cib::Document& document, const std::string& resource, const std::string& member,
                          const std::string& value, const char* choices, edit::EditResult& change);

}  // namespace relevo::cli::hostd::api
