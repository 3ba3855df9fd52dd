// Sets target-role, is-managed and maintenance as crmsh does, and resolves conflicts between such attributes.
#pragma once

#include <functional>
#include <string>

#include "cli/compat/crmsh/language/objects.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::crmsh {

/// Asks the user a question, and returns whether the answer is yes.
using Confirm = std::function<bool(const UserMessage& question)>;

/// The parameters of set_resource_state().
struct StateRequest {
  Words resources{};  ///< resources or tags
  std::string name{}, value{};
  Confirm overrides_member{};  ///< decides whether a group member loses its own value
  Confirm removes_conflict{};  ///< decides whether is-managed and maintenance displace each other
};

/// Sets a meta attribute. For the direct child of a clone, it is set on the clone.
/// Warns about each group member that keeps a different value.
void set_resource_state(edit::Draft& draft, const StateRequest& request, edit::EditResult& result);

/// Removes maintenance and is-managed from each resource or node for which the user agrees.
void remove_maintenance_overrides(const cib::Document& document, const Elements& objects, const Confirm& confirm);

/// Returns the nvpairs with this name in the meta attributes of a resource, or in the attributes of a node.
[[nodiscard]] Elements state_pairs(Element object, const std::string& name);
/// Returns whether the resource is a promotable clone or is inside one.
[[nodiscard]] bool is_promotable(Element resource);
/// Returns the resources with these IDs, and the resources in the tags with these IDs. Errors: not_found.
Result<Elements> find_resources(const cib::Document& document, const Words& ids);

}  // namespace relevo::cli::crmsh
