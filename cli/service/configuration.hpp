// Finds the services in a configuration. A service is a set of ordinary resources with the meta attribute
// relevo-service, so it is found again after an export and an apply, and after its resources were edited.
#pragma once

#include <string>
#include <vector>

#include "cli/service/request.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::service {

/// A configured service. Each ID is empty if the service has no such resource.
struct Service {
  Definition definition;
  std::string unit_id, address_id, group_id, clone_id, check_id, file_system_id, gateway_id;
  /// The primitives that `relevo service add` has created. It includes the address unless that existed before.
  std::vector<std::string> primitives;
};

/// Returns all services, in the order of the configuration.
[[nodiscard]] std::vector<Service> find_services(const cib::Document& document);
/// Returns the service that has this name, unit or group. Errors: not_found.
Result<Service> find_service(const cib::Document& document, const std::string& name);

/// Returns the name of the service that has created the resource, or an empty string.
[[nodiscard]] std::string owner_of(const pugi::xml_node& resource);

}  // namespace relevo::cli::service
