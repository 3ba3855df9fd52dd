// `resource config`: how resources are set up, as text, as the commands that make them, and as JSON.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>
#include <pugixml.hpp>

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// words: [RESOURCE...]
Status resource_config(Arguments arguments);

/// Returns a copy of the CIB in which each legacy `master` element has the meta attribute promotable=true.
/// The output formats show such an element as a clone, and a clone is not promotable by default.
[[nodiscard]] cib::Document with_explicit_promotable(const cib::Document& document);

/// A resource with all that is in it, each line `indent` spaces in.
[[nodiscard]] std::string resource_text(const pugi::xml_node& resource, std::size_t indent);
/// Single resources first, then groups, clones and bundles: the order in which people are shown them.
[[nodiscard]] std::vector<pugi::xml_node> in_order_of_kind(std::vector<pugi::xml_node> resources);

/// pcs commands that make these resources, and what is in them, in an empty cluster.
[[nodiscard]] std::string resource_commands(const std::vector<pugi::xml_node>& resources);
/// Returns those commands as a list. Warns about each element that no command can create.
[[nodiscard]] std::vector<std::string> resource_command_list(const std::vector<pugi::xml_node>& resources);
/// The same in pcs's JSON.
[[nodiscard]] nlohmann::ordered_json resources_json(const std::vector<pugi::xml_node>& resources);

/// Returns a copy of the CIB without the encrypted values of secret parameters.
/// With --show-secrets, each placeholder is replaced by its value, or causes a warning if that cannot be decrypted.
[[nodiscard]] cib::Document with_displayed_secrets(const cib::Document& document, const Arguments& arguments);

}  // namespace relevo::cli::pcs
