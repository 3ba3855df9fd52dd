// Looks up resources and nodes in a CIB by the names that users type. The error messages follow those of pcs.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/edit/agent.hpp"

namespace relevo::edit {

/// Returns ` (did you mean 'x'?)` if a name in `known` is similar to `word`, and otherwise an empty message.
[[nodiscard]] UserMessage suggestion_suffix(std::string_view word, const std::vector<std::string>& known);
/// Returns the names without duplicates, in the order of their first occurrence.
[[nodiscard]] std::vector<std::string> without_duplicates(const std::vector<std::string>& names);
/// Returns the primitive, group, clone, master or bundle with this ID.
/// Errors: not_found, `Resource 'x' does not exist`, with a suggestion if a similar ID exists.
Result<pugi::xml_node> find_resource(const cib::Document& document, const std::string& id);
/// Returns the parent group, clone or bundle of a resource, or an empty node for a top-level resource.
[[nodiscard]] pugi::xml_node parent_resource(const pugi::xml_node& resource);
/// Returns all primitives below an element, in document order. For a primitive, returns the primitive itself.
[[nodiscard]] std::vector<pugi::xml_node> primitives_in(const pugi::xml_node& resource);
/// Returns the agent of a primitive, which its template may name, or of a template.
[[nodiscard]] Agent agent_of(const pugi::xml_node& primitive);
/// Returns the node element with this uname or ID. An unambiguous short name also matches: `node2` finds
/// `node2.example.com`. Errors: not_found, `Node 'x' does not appear to exist in configuration`.
Result<pugi::xml_node> find_node(const cib::Document& document, const std::string& name);
/// Returns whether a resource defines a remote node or guest node of this name. Such a node may have no node element.
[[nodiscard]] bool is_remote_node(const cib::Document& document, std::string_view name);
/// Returns the unames of all nodes, in document order.
[[nodiscard]] std::vector<std::string> node_names(const cib::Document& document);
/// Returns the IDs of all primitives, groups, clones and bundles, in document order.
[[nodiscard]] std::vector<std::string> resource_ids(const cib::Document& document);
/// Returns whether any element of the configuration has this ID. The status section is not searched.
[[nodiscard]] bool id_exists(const cib::Document& document, const std::string& id);

}  // namespace relevo::edit
