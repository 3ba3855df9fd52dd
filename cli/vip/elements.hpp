// Parts of the configuration that an import and `relevo vip` write: each is changed where it is there, and made where
// it is missing.
#pragma once

#include <map>
#include <string>

#include "cli/verbs/pairs.hpp"

namespace relevo::cli::vip {

[[nodiscard]] std::string id_of(const pugi::xml_node& element);
/// The child of that id; made when it is missing, or is another kind of element.
pugi::xml_node element(pugi::xml_node parent, const char* tag, const std::string& id);
void remove_by_id(pugi::xml_node parent, const std::string& id);

/// The name as ids and parameters may have it.
[[nodiscard]] std::string plain_name(const std::string& name);
/// The clone of checks with its process, on every server.
pugi::xml_node set_tracker(verbs::Draft& draft, const std::string& id,
                           const std::map<std::string, verbs::Pairs>& by_server);
[[nodiscard]] std::string clone_of(const std::string& tracker);
/// The group of an instance that began with one address. That one bears the instance's name, and would go and come
/// back if it got another.
[[nodiscard]] std::string later_group_of(const std::string& instance);
/// The address of an IPaddr2, or another parameter of which all servers have the same; empty: it has none.
[[nodiscard]] std::string parameter_of(const pugi::xml_node& resource, std::string_view name);
/// Returns a meta attribute that is set on the resource itself, or an empty string.
[[nodiscard]] std::string meta_of(const pugi::xml_node& resource, std::string_view name);

/// Its agent, and a look at it every 10 s where it has no operations yet.
void set_primitive(pugi::xml_node primitive, const char* provider, const char* type);
/// An expression of a rule becomes true on this server alone.
void set_server(pugi::xml_node expression, const std::string& server);
/// Parameters of a resource, by server: what is the same everywhere once, the rest for each.
void set_parameters(verbs::Draft& draft, pugi::xml_node primitive,
                    const std::map<std::string, verbs::Pairs>& by_server);

}  // namespace relevo::cli::vip
