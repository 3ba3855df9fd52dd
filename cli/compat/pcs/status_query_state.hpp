// Evaluates `pcs status query resource ID is-state`. Source: pcs(8).
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/status/pacemaker/cluster_status.hpp"

namespace relevo::cli::pcs {

/// The status of one resource: a single tree, or one for each instance if the resource is in a clone or a bundle.
using ResourceTrees = std::vector<const status::ResourceTree*>;

/// The arguments of `is-state`. An empty member was not given.
struct StateQuery {
  std::string state, locked_to, node;
  std::string members, instances;  ///< `all`, `any` or `none`
};

/// Parses `STATE [NODE] [on-node NODE] [members QUANTIFIER] [instances QUANTIFIER]`. Errors: invalid.
Result<StateQuery> parse_state_query(const std::vector<std::string>& arguments);

/// Returns whether the resource is in the state. By default that needs all members of a group, and any instance.
[[nodiscard]] bool is_in_state(const ResourceTrees& resource, const StateQuery& query);

/// Returns `primitive`, `group`, `clone` or `bundle`.
[[nodiscard]] std::string tree_kind(const status::ResourceTree& tree);
/// Returns the members of a group, or the instances of a clone. For each replica of a bundle, returns the resource in
/// it, or else its container.
[[nodiscard]] ResourceTrees tree_members(const status::ResourceTree& tree);

}  // namespace relevo::cli::pcs
