// Creates and updates the CIB elements of virtual IPs and trackers.
#include "resmgr/edit/vip/elements.hpp"

#include <algorithm>
#include <cctype>
#include <set>

#include "common/xml/tree.hpp"
#include "resmgr/edit/vip/quorum_settings.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::edit::vip {

std::string id_of(const pugi::xml_node& element) { return std::string(xml::attribute_or(element, "id")); }

std::string sanitize_id(const std::string& name) {
  std::string out;
  for (const char c : name) {
    const bool is_allowed = std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-' || c == '.';
    out += is_allowed && static_cast<unsigned char>(c) < 0x80 ? c : '-';
  }
  const bool has_valid_start = !out.empty() && (std::isalpha(static_cast<unsigned char>(out[0])) != 0 || out[0] == '_');
  return has_valid_start ? out : "vip-" + out;
}

void restrict_clone_to_nodes(Draft& draft, const std::string& clone, const std::map<std::string, Pairs>& by_node) {
  auto constraints = draft.section("constraints");
  const auto prefix = clone + "-on-";
  std::set<std::string> wanted;
  for (const auto& [server, pairs] : by_node) {
    const auto id = prefix + server;
    auto constraint = element(constraints, "rsc_location", id);
    for (const auto& [name, value] : {std::pair{"rsc", clone}, {"node", server}, {"score", std::string("0")}})
      xml::set_attribute(constraint, name, value);
    xml::set_attribute(constraint, "resource-discovery", "exclusive");
    wanted.insert(id);
  }
  std::vector<std::string> obsolete;
  for (const auto& one : constraints.children("rsc_location"))
    if (xml::attribute_or(one, "rsc") == clone && id_of(one).starts_with(prefix) && !wanted.contains(id_of(one)))
      obsolete.push_back(id_of(one));
  for (const auto& id : obsolete) remove_by_id(constraints, id);
}

std::string tracker_order_id(const std::string& instance) { return instance + "-then-" + vip_score::import_tracker; }

std::string clone_of(const std::string& tracker) { return tracker + "-clone"; }

std::string converted_group_id(const std::string& instance) { return instance + "-group"; }

pugi::xml_node set_tracker(Draft& draft, const std::string& id, const std::map<std::string, Pairs>& by_node) {
  auto clone = element(draft.section("resources"), "clone", clone_of(id));
  auto primitive = element(clone, "primitive", id);
  set_primitive(primitive, "relevo", "tracker");
  set_parameters(draft, primitive, by_node);
  update_block(draft, clone, "meta_attributes", {{"interleave", "true"}});
  update_block(draft, primitive, "meta_attributes", {{"failure-timeout", start_retry_timeout}});
  return primitive;
}

pugi::xml_node element(pugi::xml_node parent, const char* tag, const std::string& id) {
  for (auto child : parent.children()) {
    if (id_of(child) != id) continue;
    if (child.name() == std::string_view(tag)) return child;
    parent.remove_child(child);
    break;
  }
  auto made = parent.append_child(tag);
  xml::set_attribute(made, "id", id);
  return made;
}

void remove_by_id(pugi::xml_node parent, const std::string& id) {
  for (auto child : parent.children())
    if (id_of(child) == id) {
      parent.remove_child(child);
      return;
    }
}

void set_primitive(pugi::xml_node primitive, const char* provider, const char* type) {
  xml::set_attribute(primitive, "class", "ocf");
  xml::set_attribute(primitive, "provider", provider);
  xml::set_attribute(primitive, "type", type);
  if (primitive.child("operations")) return;
  auto monitor = primitive.append_child("operations").append_child("op");
  xml::set_attribute(monitor, "id", id_of(primitive) + "-monitor-interval-10s");
  xml::set_attribute(monitor, "name", "monitor");
  xml::set_attribute(monitor, "interval", "10s");
}

void set_node_expression(pugi::xml_node expression, const std::string& node) {
  xml::set_attribute(expression, "attribute", "#uname");
  xml::set_attribute(expression, "operation", "eq");
  xml::set_attribute(expression, "value", node);
}

void set_parameters(Draft& draft, pugi::xml_node primitive, const std::map<std::string, Pairs>& by_node) {
  std::map<std::pair<std::string, std::string>, std::size_t> count;
  for (const auto& [node, pairs] : by_node)
    for (const auto& pair : pairs) ++count[pair];
  const auto is_common = [&](const auto& pair) { return count[pair] == by_node.size(); };

  // The common parameters go into the set without a rule. An empty value removes each other parameter from that set.
  Pairs common;
  std::set<std::string> names;
  for (const auto& [pair, times] : count)
    if (times == by_node.size() && names.insert(pair.first).second) common.push_back(pair);
  for (const auto& set : primitive.children("instance_attributes"))
    if (!set.child("rule"))
      for (const auto& pair : set.children("nvpair"))
        if (const std::string name(xml::attribute_or(pair, "name")); names.insert(name).second)
          common.emplace_back(name, "");
  update_block(draft, primitive, "instance_attributes", common);

  // Rebuild the node-specific sets.
  std::vector<pugi::xml_node> old;
  for (const auto& set : primitive.children("instance_attributes"))
    if (set.child("rule")) old.push_back(set);
  for (const auto& set : old) primitive.remove_child(set);
  for (const auto& [node, pairs] : by_node) {
    if (std::all_of(pairs.begin(), pairs.end(), is_common)) continue;
    const auto id = fmt::format("{}-on-{}", id_of(primitive), node);
    auto set = primitive.append_child("instance_attributes");
    xml::set_attribute(set, "id", id);
    xml::set_attribute(set, "score", "1");
    auto rule = set.append_child("rule");
    xml::set_attribute(rule, "id", id + "-rule");
    xml::set_attribute(rule, "score", "INFINITY");
    set_node_expression(element(rule, "expression", id + "-rule-expr"), node);
    for (const auto& pair : pairs) {
      if (is_common(pair)) continue;
      auto line = set.append_child("nvpair");
      xml::set_attribute(line, "id", fmt::format("{}-{}", id, pair.first));
      xml::set_attribute(line, "name", pair.first);
      xml::set_attribute(line, "value", pair.second);
    }
  }
  // A first import adds the meta attributes after these sets. A repeated one must give the same order.
  if (const auto meta = primitive.child("meta_attributes"); meta && !old.empty()) primitive.append_move(meta);
}

}  // namespace relevo::edit::vip
