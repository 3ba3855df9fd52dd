// Names to elements; see lookup.hpp.
#include "resmgr/edit/lookup.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/general.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"

namespace relevo::edit {
namespace {

bool is_resource(std::string_view name) {
  static const std::set<std::string_view> names{"primitive", "group", "clone", "master", "bundle"};
  return names.contains(name);
}

template <class Visit>
void each_element(const pugi::xml_node& top, const Visit& visit) {
  for (auto node = xml::first_element(top); node; node = xml::next_element(node)) {
    visit(node);
    each_element(node, visit);
  }
}

}  // namespace

UserMessage suggestion_suffix(std::string_view word, const std::vector<std::string>& known) {
  const auto near = did_you_mean(word, known);
  return near ? msg::general::did_you_mean(*near) : UserMessage();
}

std::vector<std::string> without_duplicates(const std::vector<std::string>& names) {
  std::vector<std::string> out;
  for (const auto& name : names)
    if (std::find(out.begin(), out.end(), name) == out.end()) out.push_back(name);
  return out;
}

Result<pugi::xml_node> find_resource(const cib::Document& document, const std::string& id) {
  pugi::xml_node found;
  each_element(document.section("resources"), [&](const pugi::xml_node& node) {
    if (is_resource(node.name()) && xml::attribute_or(node, "id") == id) found = node;
  });
  if (found) return found;
  return fail(ErrorKind::not_found, msg::edit::resource_missing(id, suggestion_suffix(id, resource_ids(document))));
}

pugi::xml_node parent_resource(const pugi::xml_node& resource) {
  const auto parent = resource.parent();
  return is_resource(parent.name()) ? parent : pugi::xml_node();
}

std::vector<pugi::xml_node> primitives_in(const pugi::xml_node& resource) {
  if (std::string_view(resource.name()) == "primitive") return {resource};
  std::vector<pugi::xml_node> found;
  each_element(resource, [&](const pugi::xml_node& node) {
    if (std::string_view(node.name()) == "primitive") found.push_back(node);
  });
  return found;
}

Agent agent_of(const pugi::xml_node& primitive) {
  const cib::ResourceView view(primitive);
  return {std::string(view.agent_class()), std::string(view.provider()), std::string(view.type())};
}

Result<pugi::xml_node> find_node(const cib::Document& document, const std::string& name) {
  for (const auto& node : document.section("nodes").children("node"))
    if (xml::attribute_or(node, "uname") == name || xml::attribute_or(node, "id") == name) return node;
  std::vector<pugi::xml_node> longer;
  for (const auto& node : document.section("nodes").children("node"))
    if (xml::attribute_or(node, "uname").starts_with(name + ".")) longer.push_back(node);
  if (longer.size() == 1) return longer.front();
  return fail(ErrorKind::not_found, msg::edit::node_missing(name, suggestion_suffix(name, node_names(document))));
}

bool is_remote_node(const cib::Document& document, std::string_view name) {
  bool found = false;
  each_element(document.section("resources"), [&](const pugi::xml_node& node) {
    const bool is_connection = xml::attribute_or(node, "type") == "remote" && xml::attribute_or(node, "provider") == "pacemaker";
    found = found || (is_connection && xml::attribute_or(node, "id") == name) ||
            (xml::attribute_or(node, "name") == "remote-node" && xml::attribute_or(node, "value") == name);
  });
  return found;
}

std::vector<std::string> node_names(const cib::Document& document) {
  std::vector<std::string> names;
  for (const auto& node : document.section("nodes").children("node"))
    names.emplace_back(xml::attribute_or(node, "uname"));
  return names;
}

std::vector<std::string> resource_ids(const cib::Document& document) {
  std::vector<std::string> ids;
  each_element(document.section("resources"), [&](const pugi::xml_node& node) {
    if (is_resource(node.name())) ids.emplace_back(xml::attribute_or(node, "id"));
  });
  return ids;
}

bool id_exists(const cib::Document& document, const std::string& id) {
  bool found = false;
  each_element(document.configuration(), [&](const pugi::xml_node& node) {
    found = found || xml::attribute(node, "id") == std::optional<std::string_view>(id);
  });
  return found;
}

}  // namespace relevo::edit
