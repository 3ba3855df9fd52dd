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
/// Returns the change that deletes those primitives, with their group, clones and constraints. Its warnings name the
/// administrator's configuration that is deleted with them.
[[nodiscard]] edit::EditResult deletion_of(const cib::Document& document, const Service& service);

/// Returns the name of another service on the same address, or an empty string.
[[nodiscard]] std::string other_user_of_address(const cib::Document& document, const Service& service,
                                                const std::string& id);
/// Removes one of Service::parts() from the service, with the service's constraints for it. An address that must remain
/// is not deleted. The service's group and clone remain even if they become empty.
void remove_part(edit::Draft& draft, const cib::Document& original, const Service& service, const std::string& id,
                 edit::EditResult& result);
/// Removes the group or the clone from the service. It is deleted unless it has members left.
void release_collection(edit::Draft& draft, const Service& service, const std::string& id, edit::EditResult& result);
/// Switches the service's colocations of its addresses with its clone between the scores `0` and `INFINITY`.
/// With 0, the addresses keep running while the clone stops.
void set_clone_colocations(const cib::Document& copy, const Service& service, const char* score);

}  // namespace relevo::cli::service
