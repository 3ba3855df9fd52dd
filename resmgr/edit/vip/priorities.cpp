// Decodes the node attributes in which the trackers publish priorities and check results.
#include "resmgr/edit/vip/priorities.hpp"

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/model/service_attribute.hpp"

namespace relevo::edit::vip {
namespace {

/// Converts the tracker's name for an imported check to display form: `interface-eth0` becomes `interface eth0`.
/// The names of scripts have no such prefix and are unchanged.
std::string imported_name(std::string check) {
  for (const auto* kind : {"interface-", "process-", "file-"})
    if (check.starts_with(kind)) check[std::string_view(kind).size() - 1] = ' ';
  return check;
}

}  // namespace

std::map<std::string, std::string> transient_attribute_values(const cib::Document& document, std::string_view name) {
  std::map<std::string, std::string> out;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& set : state.child("transient_attributes").children("instance_attributes"))
      for (const auto& pair : set.children("nvpair"))
        if (xml::attribute_or(pair, "name") == name)
          out[std::string(xml::attribute_or(state, "uname"))] = xml::attribute_or(pair, "value");
  return out;
}

std::string failover_unit_id(const cib::Document& document, const std::string& resource) {
  const auto found = find_resource(document, resource);
  const auto group = found ? parent_resource(*found) : pugi::xml_node();
  // An address keeps its own health checks when `relevo service add` puts it into a group.
  if (group && !cib::ResourceView(group).own_meta(model::service_attribute).empty()) return resource;
  return group ? std::string(xml::attribute_or(group, "id")) : resource;
}

std::vector<NodePriority> node_priorities(const cib::Document& document, const std::string& resource) {
  const auto unit = failover_unit_id(document, resource);
  const bool has_vip_checks = !checks_of(document, unit).empty();
  const auto id = has_vip_checks ? unit : instance_of(document, unit);
  if (id.empty()) return {};
  const auto scores = transient_attribute_values(document, vip_score::attribute_of(id));
  const auto reasons = transient_attribute_values(
      document, vip_score::reasons_of(has_vip_checks ? vip_score::vip_check_tracker : vip_score::import_tracker));
  std::vector<NodePriority> out;
  for (const auto& server : node_names(document)) {
    NodePriority entry{server, std::nullopt};
    if (const auto score = scores.find(server); score != scores.end())
      if (const auto number = parse_int(score->second)) {
        entry.priority = vip_score::priority_of(*number);
        entry.is_waiting = vip_score::is_waiting(*number);
      }
    if (const auto text = reasons.find(server); text != reasons.end())
      if (auto all = vip_score::read_reasons(text->second); all.contains(id)) entry.reasons = std::move(all[id]);
    if (entry.reasons)
      for (auto& part : entry.reasons->effects)
        part.check = has_vip_checks ? reported_check(document, id, part.check) : imported_name(part.check);
    out.push_back(std::move(entry));
  }
  return out;
}

}  // namespace relevo::edit::vip
