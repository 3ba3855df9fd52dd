// Health checks for virtual IPs. Each node runs the checks, and an address moves to a node on which all of them pass.
// If no node passes, the address stays where it is. Also has helpers for addresses from the keepalived import.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::edit::vip {

/// Converts the text of a check, such as `process nginx`, to the command that the tracker runs.
/// Errors: invalid. The message lists the valid forms.
[[nodiscard]] Result<std::string> script_for(const std::string& input);
/// Converts a tracker command back to the text of its check. The command of a `command` check is unchanged.
[[nodiscard]] std::string check_display_name(const std::string& script);

/// Returns the commands that `relevo vip check` configured for a resource. `id` is the result of failover_unit_id().
[[nodiscard]] std::vector<std::string> checks_of(const cib::Document& document, const std::string& id);
/// Returns the command of the check that has this name in the tracker of `relevo vip`.
[[nodiscard]] std::string script_named(const cib::Document& document, const std::string& check);
/// Returns the name of the keepalived instance that a primitive or group represents.
/// Returns an empty string if the resource was not imported.
[[nodiscard]] std::string instance_of(const cib::Document& document, const std::string& id);
/// Returns whether the primitive or group represents an imported keepalived instance.
[[nodiscard]] bool is_imported(const cib::Document& document, const std::string& id);
/// Prepares the removal of the primitive `id` from an imported instance that has other addresses.
/// The tracker no longer waits for this address before it calls the notify scripts. Another address of the group
/// receives its stickiness.
void detach_imported_address(Draft& draft, const std::string& instance, const std::string& id);
/// Removes the checks and notify scripts of the imported instance `id`, after its last address has been removed.
/// If it was the last instance, also removes the import's tracker, the load balancer and the static routes.
void remove_imported_instance(Draft& draft, const std::string& id);
/// Replaces the health checks of a primitive or group. An empty list removes the checks and their location rule.
void set_checks(Draft& draft, const std::string& id, const std::vector<std::string>& scripts);
/// Returns whether the resource has the rule of add_check_constraint().
[[nodiscard]] bool has_check_constraint(const cib::Document& document, const std::string& id);
/// Adds the location rule that places the resource by the results of its checks.
/// Call it after all nodes have published a result. Otherwise the address would move to the first node that does.
void add_check_constraint(Draft& draft, const std::string& id);

}  // namespace relevo::edit::vip
