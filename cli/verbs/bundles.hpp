// Edits bundles. A bundle runs replicas of a container, optionally with one primitive inside.
#pragma once

#include <string>
#include <vector>

#include "cli/verbs/change.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// The requested settings of a bundle. In an update, an empty value removes an option.
struct BundleSpec {
  std::string container{};  ///< docker or podman
  Pairs options{}, network{}, meta{};
  std::vector<Pairs> ports{}, storage{};              ///< the mappings to add
  std::vector<std::string> no_ports{}, no_storage{};  ///< the IDs of the mappings to remove
};

[[nodiscard]] Change create_bundle(const Asked& asked, const std::string& id, const BundleSpec& wanted);
[[nodiscard]] Change update_bundle(const Asked& asked, const std::string& id, const BundleSpec& wanted);
/// Replaces all settings of a bundle. Keeps the container type and the primitive inside the bundle.
[[nodiscard]] Change reset_bundle(const Asked& asked, const std::string& id, const BundleSpec& wanted);

}  // namespace relevo::cli::verbs
