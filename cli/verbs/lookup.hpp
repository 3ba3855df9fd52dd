// Finding resources and nodes in a CIB by the names people type, with pcs's words for what is missing.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <pugixml.hpp>

#include "cli/verbs/agent.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::verbs {

/// ` (did you mean 'x'?)` when one of `known` is near enough, else nothing: goes behind the name that nobody knows.
[[nodiscard]] std::string guess(std::string_view word, const std::vector<std::string>& known);
/// In their order, without those that were there before: who names a thing twice means it once.
[[nodiscard]] std::vector<std::string> each_once(const std::vector<std::string>& names);
/// primitive, group, clone, bundle (master too) of that id. Errors: not_found `Resource 'x' does not exist`, with the
/// near id.
Result<pugi::xml_node> find_resource(const cib::Document& document, const std::string& id);
/// The group, clone or bundle that this resource stands in directly; or nothing.
[[nodiscard]] pugi::xml_node collection_of(const pugi::xml_node& resource);
/// The resource itself when it is a primitive, or all primitives in it, in their order.
[[nodiscard]] std::vector<pugi::xml_node> primitives_in(const pugi::xml_node& resource);
[[nodiscard]] Agent agent_of(const pugi::xml_node& primitive);
/// Some node's record names it, though it may have been deleted since: what is left of a resource whose stop failed.
[[nodiscard]] bool is_recorded(const cib::Document& document, std::string_view id);
/// The node element by uname (or id), or by the first part of a uname where only one fits: `nodo2` is
/// `nodo2.example.com`. Errors: not_found `Node 'x' does not appear to exist in configuration`.
Result<pugi::xml_node> find_node(const cib::Document& document, const std::string& name);
/// A remote node, or a guest: it has a connection or a container, and not always an element of its own.
[[nodiscard]] bool is_remote_node(const cib::Document& document, std::string_view name);
/// unames in document order.
[[nodiscard]] std::vector<std::string> node_names(const cib::Document& document);
[[nodiscard]] std::vector<std::string> resource_ids(const cib::Document& document);
/// Whether any element of the document bears this id.
[[nodiscard]] bool id_exists(const cib::Document& document, const std::string& id);

}  // namespace relevo::cli::verbs
