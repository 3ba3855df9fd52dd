// Creates a primitive, optionally in a group, clone or bundle.
#pragma once

#include <optional>
#include <string>

#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/clones.hpp"
#include "resmgr/edit/groups.hpp"
#include "resmgr/edit/operations.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// The requested settings of a new primitive.
struct NewResource {
  std::string id;
  Agent agent;
  Pairs parameters{}, meta{};
  OperationSpecs operations{};
  bool disabled = false;
  bool only_monitors = false;  ///< --no-default-ops: of the agent's suggested operations, add only monitors

  // The parent of the primitive. At most one of these three is set.
  std::string group{};
  std::optional<CloneSpec> clone{};
  std::string bundle{};

  GroupPosition position{};  ///< the position in `group`
  std::string with{};        ///< --with: colocate with this resource and start after it
};

/// Validates the primitive against the agent's metadata and adds it to the configuration.
/// If `probe` is set, it is used to check a virtual IP against the local network.
[[nodiscard]] EditResult create(const EditContext& context, const NewResource& wanted,
                                const MetadataLoader& load_metadata, const AddressProbe& probe = {});

}  // namespace relevo::edit
