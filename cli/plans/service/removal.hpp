// The two changes to the configuration that remove a service.
//
// The resources are stopped before they are deleted. The cluster would stop deleted resources in no particular order,
// so it could unmount a file system while the unit is still writing to it.
#pragma once

#include <string>
#include <vector>

#include "cli/plans/service/configuration.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::service {

/// Returns the primitives that are deleted with the service. An address remains if it existed before the service, or if
/// another service uses it.
[[nodiscard]] std::vector<std::string> primitives_to_delete(const cib::Document& document, const Service& service);

/// Returns the operations that stop those primitives, and leave a remaining address running.
[[nodiscard]] std::vector<cib::Operation> stop_service(const cib::Document& document, const Service& service);
/// Returns the operations that delete those primitives, with their group, clones and constraints.
[[nodiscard]] std::vector<cib::Operation> delete_service(const cib::Document& document, const Service& service);

/// Deletes an element with all references to it and to its descendants.
void delete_element(edit::Draft& draft, pugi::xml_node element);
/// Removes one of Service::parts() from the service. An address that must remain is not deleted.
void remove_part(edit::Draft& draft, const cib::Document& original, const Service& service, const std::string& id);
/// Returns the location constraints that use the result of the gateway check.
[[nodiscard]] std::vector<pugi::xml_node> gateway_rules(const cib::Document& document, const Service& service);
/// Switches the colocations of the addresses with the service's clone between the scores `0` and `INFINITY`.
/// With 0, the addresses keep running while the clone stops, and the constraints still identify them.
void set_clone_colocations(const cib::Document& copy, const Service& service, const char* score);

}  // namespace relevo::cli::service
