// Updates the parameters, operations, meta attributes and utilization of existing resources.
#pragma once

#include <string>

#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/operations.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// The requested changes to a resource.
struct Update {
  Pairs parameters{}, meta{};   ///< an empty value removes the name
  OperationSpecs operations{};  ///< each replaces an operation with the same action, or is added
};

/// Updates a primitive or clone. For a clone, `parameters` are treated as meta attributes.
[[nodiscard]] EditResult update(const EditContext& context, const std::string& resource, const Update& wanted,
                                const MetadataLoader& load_metadata, const AddressProbe& probe = {});
/// Updates the meta attributes of a primitive, group, clone or bundle.
[[nodiscard]] EditResult update_meta(const EditContext& context, const std::string& resource, const Pairs& meta);
/// Updates the utilization of a primitive. Each value is an integer, or empty to remove the name.
[[nodiscard]] EditResult update_utilization(const EditContext& context, const std::string& resource,
                                            const Pairs& values);

}  // namespace relevo::edit
