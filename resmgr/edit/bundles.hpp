// Edits bundles. A bundle runs replicas of a container, optionally with one primitive inside.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// The requested settings of a bundle. In an update, an empty value removes an option.
struct BundleSpec {
  std::string container{};  ///< docker, podman or rkt
  Pairs options{}, network{}, meta{};
  std::vector<Pairs> ports{}, storage{};                        ///< the mappings to add
  std::vector<std::string> removed_ports{}, removed_storage{};  ///< the IDs of the mappings to remove
};

/// Returns whether the bundle has the network options that the cluster needs to manage a primitive inside it.
[[nodiscard]] bool has_control_connection(const pugi::xml_node& bundle);

[[nodiscard]] EditResult create_bundle(const EditContext& context, const std::string& id, const BundleSpec& wanted);
[[nodiscard]] EditResult update_bundle(const EditContext& context, const std::string& id, const BundleSpec& wanted);
/// Replaces all settings of a bundle. Keeps the container type and the primitive inside the bundle.
[[nodiscard]] EditResult reset_bundle(const EditContext& context, const std::string& id, const BundleSpec& wanted);

}  // namespace relevo::edit
