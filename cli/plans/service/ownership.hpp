// Decides which addresses and constraints belong to a service. Everything else belongs to the administrator.
//
// A resource that the service creates has the meta attribute relevo-service. A constraint cannot have one, and an
// address can exist before the service or serve several. So the first unit lists those in relevo-service-parts.
//
// Releases 0.3.0 and 0.4.0 wrote no list. Their services are recognized by the IDs and the layout that they wrote.
#pragma once

#include "cli/plans/service/configuration.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::service {

/// The meta attribute with the IDs of a service's addresses, and of the group and the constraints that it has created.
inline constexpr const char* parts_attribute = "relevo-service-parts";

/// Sets `address_ids`, `constraint_ids`, `owns_group` and `is_recorded`. The resources must have been read.
void read_ownership(const cib::Document& document, Service& service);
/// Stores those of the `ids` that exist in the first of the units, and removes the list from the others.
void record_ownership(const edit::Draft& draft, const Names& unit_ids, Names ids);
/// Returns the expressions of a location constraint that read the result of the service's gateway check.
[[nodiscard]] std::vector<pugi::xml_node> gateway_expressions(const cib::Document& document, const Service& service,
                                                              const pugi::xml_node& location);

}  // namespace relevo::cli::service
