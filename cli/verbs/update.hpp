// Updates the parameters, operations, meta attributes and utilization of existing resources.
#pragma once

#include <string>

#include "cli/verbs/addresses.hpp"
#include "cli/verbs/agent.hpp"
#include "cli/verbs/change.hpp"
#include "cli/verbs/operations.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// The requested changes to a resource.
struct Update {
  Pairs parameters{}, meta{};   ///< an empty value removes the name
  OperationSpecs operations{};  ///< each replaces an operation with the same action, or is added
};

/// Updates a primitive or clone. For a clone, `parameters` are treated as meta attributes.
[[nodiscard]] Change update(const Asked& asked, const std::string& resource, const Update& wanted, const AskAgent& ask,
                            const LookAround& look = {});
/// Updates the meta attributes of a primitive, group, clone or bundle.
[[nodiscard]] Change update_meta(const Asked& asked, const std::string& resource, const Pairs& meta);
/// Updates the utilization of a primitive. Each value is an integer, or empty to remove the name.
[[nodiscard]] Change update_utilization(const Asked& asked, const std::string& resource, const Pairs& values);

}  // namespace relevo::cli::verbs
