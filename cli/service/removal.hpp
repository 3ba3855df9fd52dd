// The two changes to the configuration that remove a service.
//
// The resources are stopped before they are deleted. The cluster would stop deleted resources in no particular order,
// so it could unmount a file system while the unit is still writing to it.
#pragma once

#include <string>
#include <vector>

#include "cli/service/configuration.hpp"

namespace relevo::cli::service {

/// Returns the primitives that are deleted with the service. An address remains if it existed before the service, or if
/// another service uses it.
[[nodiscard]] std::vector<std::string> primitives_to_delete(const cib::Document& document, const Service& service);

/// Returns the operations that stop those primitives, and leave a remaining address running.
[[nodiscard]] std::vector<cib::Operation> stop_service(const cib::Document& document, const Service& service);
/// Returns the operations that delete those primitives, with their group, clones and constraints.
[[nodiscard]] std::vector<cib::Operation> delete_service(const cib::Document& document, const Service& service);

}  // namespace relevo::cli::service
