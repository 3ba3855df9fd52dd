// Finds the attributes that hold node names, and replaces one name in them.
#include "resmgr/edit/rename_node.hpp"

#include <algorithm>
#include <cctype>

#include "common/base/text.hpp"
#include "common/message/codes/pcs_cluster.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::edit {
namespace {

/// Replaces a name in a list of hosts, or with `is_map` in the keys of a list such as `node1:1;node2:2,3`.
std::string with_renamed_host(const std::string& list, const std::string& old_name, const std::string& new_name,
                              bool is_map) {
  std::string out;
  for (std::size_t start = 0; start < list.size();) {
    const auto end = std::min(list.find_first_of(" \t,;:=", start), list.size());
    const auto word = list.substr(start, end - start), separator = list.substr(end, 1);
    const bool is_host = !is_map || separator == ":" || separator == "=";
    out += is_host && equals_ignoring_case(word, old_name) ? new_name : word;
    out += separator;
    start = end + 1;
  }
  return out;
}

void rename_in_fence_devices(const pugi::xml_node& configuration, const std::string& old_name,
                             const std::string& new_name) {
  for (const auto& found : configuration.select_nodes("resources//instance_attributes/nvpair[@value]")) {
    const auto name = xml::attribute_or(found.node(), "name");
    if (name != "pcmk_host_list" && name != "pcmk_host_map" && name != "pcmk_delay_base") continue;
    const std::string value(xml::attribute_or(found.node(), "value"));
    xml::set_attribute(found.node(), "value", with_renamed_host(value, old_name, new_name, name != "pcmk_host_list"));
  }
}

}  // namespace

Status check_new_node_name(const std::string& old_name, const std::string& new_name) {
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '.' || c == '_' || c == '-'; };
  if (!new_name.empty() && new_name != old_name && std::ranges::all_of(new_name, is_allowed)) return {};
  return fail(ErrorKind::invalid, msg::pcs_cluster::new_name_invalid(new_name));
}

EditResult rename_node_references(const EditContext& context, const std::string& old_name,
                                  const std::string& new_name) {
  EditResult change;
  if (const auto valid = check_new_node_name(old_name, new_name); !valid) change.add_error(valid.error().reason);
  const auto nodes = node_names(context.document);
  const bool is_known = std::ranges::count(nodes, new_name) != 0;
  if (context.live && !is_known) change.add_forceable_error(context, msg::pcs_cluster::node_not_renamed_yet(new_name));
  // Moving the references to another existing node would make the fence devices power off the wrong machine.
  if (is_known && std::ranges::count(nodes, old_name) != 0)
    change.add_forceable_error(context, msg::pcs_cluster::both_nodes_exist(old_name, new_name));
  const Draft draft(context.document);
  const auto configuration = draft.document().configuration();
  std::string names =
      "constraints/rsc_location/@node | .//expression[@attribute='#uname']/@value | fencing-topology/*/@target";
  // A running cluster takes the name of the node itself from the membership.
  if (!context.live && !is_known) names += " | nodes/node/@uname";
  for (const auto& found : configuration.select_nodes(names.c_str()))
    if (equals_ignoring_case(found.attribute().value(), old_name)) found.attribute().set_value(new_name.c_str());
  rename_in_fence_devices(configuration, old_name, new_name);
  for (const auto& found : configuration.select_nodes("fencing-topology/*[@target-pattern] | acls//*[@xpath]"))
    if (found.node().attribute("target-pattern") ||
        xml::attribute_or(found.node(), "xpath").find(old_name) != std::string_view::npos)
      change.warnings.push_back(msg::pcs_cluster::check_node_reference(xml::attribute_or(found.node(), "id")));
  change.add(draft.operations());
  if (change.operations.empty() && change.errors.empty())
    change.warnings.push_back(msg::pcs_cluster::node_not_referenced(old_name));
  return change;
}

}  // namespace relevo::edit
