// Lists resources, their operation history and their constraints.
// The functions print their output and errors in the format of crm_resource, and return its exit code.
#pragma once

#include <string>

#include "cli/admin/resource/target.hpp"

namespace relevo::cli::resource_admin {

/// Prints all resources and their state. `root` is the value of --root.
int list_resources(const std::string& root);

/// The parameters of list_operations().
struct OperationsRequest {
  Target target{};     ///< an empty resource means all resources
  std::string node{};  ///< empty means all nodes
  bool all = false;    ///< include the operations that are no longer relevant to the current state
};

/// Prints the operation history.
int list_operations(const OperationsRequest& request);

/// The parameters of show_constraints().
struct ConstraintsRequest {
  Target target{};
  bool recursive = false;  ///< also follow the colocations of the colocated resources
  bool only_own = false;   ///< show the resource itself instead of the outermost group, clone or bundle around it
};

/// Prints the location and colocation constraints of a resource.
int show_constraints(const ConstraintsRequest& request);

}  // namespace relevo::cli::resource_admin
