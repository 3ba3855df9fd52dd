// Finds the services in a configuration. A service is a set of ordinary resources with the meta attribute
// relevo-service, so it is found again after an export and an apply, and after its resources were edited.
#pragma once

#include <string>
#include <vector>

#include "cli/plans/service/request.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/model/service_attribute.hpp"

namespace relevo::cli::service {

/// The meta attribute of a unit's resource that has the derived start and stop timeouts, such as `100s 270s`.
/// An operation with another timeout was set by the administrator, so an update keeps it.
inline constexpr const char* derived_timeouts_attribute = "relevo-derived-timeouts";
using model::temporary_set_suffix;
/// The stickiness of a new group. It prevents a failback, but stays below the difference of 100 between the nodes of
/// `relevo vip prefer`.
inline constexpr const char* group_stickiness = "10";
/// The meta attribute of a unit's resource that has Definition::local_files, separated by commas.
inline constexpr const char* local_files_meta = "relevo-local-files";

/// The resource of one unit that the user has named.
struct ServiceUnit {
  std::string id, name;
  std::vector<std::string> members{};  ///< includes `name`; empty if the unit has no start guard yet
  std::chrono::milliseconds start_timeout{}, stop_timeout{};
  bool has_derived_start = false, has_derived_stop = false;
};

/// A conversion to a mirror that has begun. The units stay stopped until it ends.
struct Conversion {
  std::string node;  ///< the node whose data is copied
  std::string device, directory;
  bool operator==(const Conversion&) const = default;
};

/// A configured service. Each ID is empty if the service has no such resource.
struct Service {
  Definition definition;
  std::string unit_id, address_id;  ///< of the first unit and the first address
  std::string group_id, clone_id, file_system_id, gateway_id;
  std::string mirror_id, mirror_clone_id;  ///< the DRBD primitive, which is not one of parts(), and its clone
  std::optional<Conversion> conversion;
  /// These lists have the order of the lists in `definition`.
  std::vector<ServiceUnit> units;
  std::vector<std::string> address_ids, check_ids;
  /// The primitives that `relevo service` has created. It includes an address unless that existed before.
  std::vector<std::string> primitives;
  bool is_changing = false;  ///< an update is in progress, or was interrupted
  /// The constraints that `relevo service` has created. ownership.hpp describes how they are recognized.
  std::vector<std::string> constraint_ids;
  bool owns_group = true;    ///< false if the group existed before the service
  bool is_recorded = false;  ///< false for a service of release 0.3.0 or 0.4.0, until it is changed

  /// Returns the primitives that must run on the active node, in the order of their start.
  [[nodiscard]] Names parts() const;
  /// Returns the unit whose resource has this ID, or null.
  [[nodiscard]] const ServiceUnit* unit_with_id(std::string_view id) const;
  /// Returns why the service is stopped and what to do, if a conversion has begun.
  [[nodiscard]] UserMessage unfinished_conversion() const;
  /// Returns whether all units have a start guard. A service of release 0.3.0 has none until it is updated.
  [[nodiscard]] bool is_guarded() const;
};

/// Returns all services, in the order of the configuration.
[[nodiscard]] std::vector<Service> find_services(const cib::Document& document);
/// Returns the service that has this name, unit or group. Errors: not_found.
Result<Service> find_service(const cib::Document& document, const std::string& name);
/// Returns the service that the request changes. It has no units if the request adds a new one. Errors: not_found.
Result<Service> service_of(const cib::Document& document, const Request& request);

/// Returns the resource with this ID, or an empty node.
[[nodiscard]] pugi::xml_node resource_element(const cib::Document& document, const std::string& id);
/// Returns the outermost group or clone around the resource, or the resource itself.
[[nodiscard]] std::string top_level_id(const cib::Document& document, const std::string& id);
/// Returns the first operation of a primitive for this action, or an empty node.
[[nodiscard]] pugi::xml_node operation_element(const pugi::xml_node& primitive, const char* action);
/// Returns the value of a parameter that applies while none of the administrator's rules overrides it.
[[nodiscard]] std::string written_parameter(const pugi::xml_node& primitive, std::string_view name);
/// Returns whether an update is stopping or starting the resource.
[[nodiscard]] bool has_temporary_set(const pugi::xml_node& resource);
/// Returns the name of the service that has created the resource, or an empty string.
[[nodiscard]] std::string owner_of(const pugi::xml_node& resource);

}  // namespace relevo::cli::service
