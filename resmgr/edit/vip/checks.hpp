// Health checks for virtual IPs. Each node runs the checks, and an address moves to a node on which all of them pass.
// If no node passes, the address stays where it is. Also has helpers for addresses from the keepalived import.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/health/check.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::edit::vip {

/// The health checks of one address.
using Checks = std::vector<health::Check>;

/// How the tracker's parameters store a check.
enum class CheckForm : std::uint8_t {
  script,  ///< as a command, which every release reads
  typed,   ///< as its text, which the tracker of release 0.4.0 refuses
};
/// Returns the form for new checks. The release of an offline node is unknown, so it also prevents the typed form.
[[nodiscard]] CheckForm check_form(const cib::Document& document, bool all_members_run_0_5);

/// Fails with `unsupported` if a member of the cluster cannot run one of the checks.
[[nodiscard]] Status require_supported_checks(const Checks& checks, bool all_members_run_0_5);
/// The same for the checks of virtual IPs and services that a change of the configuration adds.
[[nodiscard]] Status require_supported_checks(const cib::Document& before, const cib::Document& after,
                                              bool all_members_run_0_5);

/// Returns the text of a check for the status. A command that has no options is shown without the word `command`.
[[nodiscard]] std::string check_display_name(const health::Check& check,
                                             const std::string& default_address = health::loopback_address);

/// Returns the checks that the tracker of `relevo vip` runs for a resource. `id` is the result of failover_unit_id().
[[nodiscard]] Checks checks_of(const cib::Document& document, const std::string& id);
/// Returns the display name of the check that the tracker reports for that resource, by its name or as `#POSITION`.
[[nodiscard]] std::string reported_check(const cib::Document& document, const std::string& id, const std::string& name);

/// This meta attribute marks a check that `relevo vip check` has added to a service. It has the ID of the address.
inline constexpr const char* vip_check_attribute = "relevo-vip-check";
/// Returns the checks that have this mark for the address.
[[nodiscard]] Checks service_checks_of(const cib::Document& document, const std::string& address_id);

/// Returns the name of the keepalived instance that a primitive or group represents.
/// Returns an empty string if the resource was not imported.
[[nodiscard]] std::string instance_of(const cib::Document& document, const std::string& id);
/// Returns whether the primitive or group represents an imported keepalived instance.
[[nodiscard]] bool is_imported(const cib::Document& document, const std::string& id);
/// Names what the deletion of an address or its group takes from other resources, tags and ACL roles.
/// The location constraints of the address mean nothing without it, so they get no warning.
[[nodiscard]] std::vector<UserMessage> removal_warnings(const cib::Document& document, const std::string& id);
/// Prepares the removal of the primitive `id` from an imported instance that has other addresses.
/// The tracker no longer waits for this address before it calls the notify scripts. Another address of the group
/// receives its stickiness.
void detach_imported_address(Draft& draft, const std::string& instance, const std::string& id);
/// Removes the checks and notify scripts of the imported instance `id`, after its last address has been removed.
/// If it was the last instance, also removes the import's tracker, the load balancer and the static routes.
void remove_imported_instance(Draft& draft, const std::string& id);
/// Replaces the health checks of a primitive or group. An empty list removes the checks and their location rule.
void set_checks(Draft& draft, const std::string& id, const Checks& checks, CheckForm form = CheckForm::script);
/// Does the same for several resources. It rewrites the tracker only once, which matters with hundreds of addresses.
void set_all_checks(Draft& draft, const std::map<std::string, Checks>& by_resource, CheckForm form);
/// Returns whether the resource has the rule of add_check_constraint().
[[nodiscard]] bool has_check_constraint(const cib::Document& document, const std::string& id);
/// Adds the location rule that places the resource by the results of its checks.
/// Call it after all nodes have published a result. Otherwise the address would move to the first node that does.
void add_check_constraint(Draft& draft, const std::string& id);

}  // namespace relevo::edit::vip
