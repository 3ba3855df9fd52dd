// Shows, sets and deletes node attributes, cluster properties and defaults, for crm_attribute and `crm node`.
// The functions print their output and errors in the format of crm_attribute, and return its exit code.
#pragma once

#include <optional>
#include <string>

#include "cli/session/session.hpp"

namespace relevo::cli::cib_admin {

/// Selects attributes. All of `name`, `id` and `pattern` that are given must match.
struct AttributeRequest {
  std::string section{};     ///< crm_config, rsc_defaults, op_defaults, nodes, or status for transient node attributes
  std::string node{};        ///< for nodes and status; empty means the local node
  bool utilization = false;  ///< for nodes: use the utilization instead of the attributes
  std::string set{};         ///< the ID of the attribute set; empty means all sets without a rule
  std::string name{};
  std::optional<std::string> id{};       ///< the XML ID of the nvpair
  std::optional<std::string> pattern{};  ///< a regular expression for the name
  bool quiet = false;                    ///< print only values
  std::string root{};                    ///< the value of --root
  bool score = false;                    ///< increment only an attribute that exists
};

/// Sets the selected attributes, or deletes them if there is no `value`. Does not print errors.
Status change_attribute(session::Session& session, const AttributeRequest& request,
                        const std::optional<std::string>& value);

/// Prints the selected attributes. If there is none, prints `fallback`, or fails without one.
int show_attribute(const AttributeRequest& request, const std::optional<std::string>& fallback = {});
/// Sets the selected attribute. `value++` and `value+=N` increment it.
int set_attribute(const AttributeRequest& request, const std::string& value);
/// Deletes the selected attributes.
int delete_attribute(const AttributeRequest& request);

}  // namespace relevo::cli::cib_admin
