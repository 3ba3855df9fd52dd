// Shows, sets and deletes the instance attributes, meta attributes and utilization of a resource.
// The functions print their output and errors in the format of crm_resource, and return its exit code.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "cli/admin/resource/target.hpp"

namespace relevo::cli::resource_admin {

/// The kinds of attribute sets that a resource has. `element` means the XML attributes of the resource itself.
enum class ParameterKind : std::uint8_t { instance, meta, utilization, element };

/// Selects one attribute of a resource.
struct ParameterRequest {
  Target target{};  ///< may name an instance, because agents of unique clones pass `NAME:0`
  ParameterKind kind = ParameterKind::instance;
  std::string name{};
  std::optional<std::string> set{};  ///< the ID of the attribute set
  std::string node{};                ///< the node for which rules are evaluated; empty means the local node
  bool force = false;      ///< change a meta attribute only in the named resource, and not in its clone or members
  bool quiet = false;      ///< do not report changes
  std::string id{};        ///< the XML ID of the nvpair
  bool recursive = false;  ///< also set a meta attribute in the resources that are colocated with this one
};

/// Prints the value that the scheduler uses. A missing attribute is reported, but the exit code is 0.
int show_parameter(const ParameterRequest& request);
/// Sets the attribute.
int set_parameter(const ParameterRequest& request, const std::string& value);
/// Deletes the attribute.
int delete_parameter(const ParameterRequest& request);

}  // namespace relevo::cli::resource_admin
