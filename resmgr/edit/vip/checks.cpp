// Edits the health checks in the trackers' parameters. One tracker runs all checks of `relevo vip check`, and a
// location rule uses its node attribute as the score. See docs/internals/agents.md, "The tracker".
#include "resmgr/edit/vip/checks.hpp"

#include <algorithm>
#include <map>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/vip/quorum_settings.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::edit::vip {
namespace {

using Parameters = std::map<std::string, std::string>;

/// Returns a tracker's parameters, merged from all its sets regardless of their rules.
Parameters parameters_of(const cib::Document& document, const char* tracker) {
  Parameters out;
  for (const auto& set : xml::find(document.section("resources"), "primitive", tracker).children("instance_attributes"))
    for (const auto& pair : set.children("nvpair"))
      out[std::string(xml::attribute_or(pair, "name"))] = xml::attribute_or(pair, "value");
  return out;
}

/// Returns the check names from the `checks=a:-10,b:-10` part of an `instance-NAME` parameter value.
std::vector<std::string> check_names_in(const std::string& instance) {
  std::vector<std::string> out;
  for (const auto& word : words(instance))
    if (word.starts_with("checks="))
      for (const auto& entry : split(word.substr(7), ',')) out.push_back(entry.substr(0, entry.find(':')));
  return out;
}

/// Returns the name of the check that runs this script, or a new unique name if there is no such check.
std::string name_for(const std::string& script, const Parameters& all) {
  constexpr std::size_t max_name_length = 40;
  for (const auto& [name, value] : all)
    if (name.starts_with("script-") && value == script) return name.substr(7);
  const auto stem = sanitize_id(check_display_name(script)).substr(0, max_name_length);
  auto name = stem;
  for (int n = 2; all.contains("script-" + name); ++n) name = fmt::format("{}-{}", stem, n);
  return name;
}

/// Removes the parameters of the checks that no instance uses.
void remove_unused_checks(Parameters& all) {
  std::vector<std::string> used;
  for (const auto& [name, value] : all)
    if (name.starts_with("instance-"))
      for (auto& check : check_names_in(value)) used.push_back(std::move(check));
  std::erase_if(all, [&used](const auto& pair) {
    const auto& name = pair.first;
    const bool is_of_check = name.starts_with("check-") || name.starts_with("script-");
    return is_of_check && std::find(used.begin(), used.end(), name.substr(name.find('-') + 1)) == used.end();
  });
}

/// Returns the IP addresses of a primitive or group, in canonical form and separated by commas.
/// The tracker compares them with the addresses in the kernel to find out whether its node holds them.
std::string addresses_of(const cib::Document& document, const std::string& id) {
  std::vector<std::string> out;
  const auto add = [&out](const pugi::xml_node& primitive) {
    for (const auto& set : primitive.children("instance_attributes"))
      for (const auto& pair : set.children("nvpair"))
        if (const auto ip = parse_ip(xml::attribute_or(pair, "value")); ip && xml::attribute_or(pair, "name") == "ip")
          out.push_back(ip_text(*ip));
  };
  if (const auto found = find_resource(document, id)) {
    add(*found);
    for (const auto& member : found->children("primitive")) add(member);
  }
  return join(without_duplicates(out), ",");
}

/// Returns whether a parameter of the import's tracker belongs to one of these instances.
bool belongs_to_instances(const std::string& parameter, const std::vector<std::string>& names) {
  return std::any_of(names.begin(), names.end(), [&](const std::string& name) {
    for (const auto* kind : {"instance-", "members-", "mail-"})
      if (parameter == kind + name) return true;
    for (const auto* kind : {"notify-", "user-"})
      if (parameter.starts_with(kind) && parameter.substr(0, parameter.rfind('-')) == kind + name) return true;
    return false;
  });
}

/// Returns whether a resource that has checks, or a member of it, has that meta attribute.
bool has_checked_resource_with(const cib::Document& document, const Parameters& tracker,
                               const Pairs::value_type& meta) {
  static constexpr std::string_view prefix = "instance-";
  const auto has_meta = [&](const pugi::xml_node& resource) {
    return cib::ResourceView(resource).own_meta(meta.first) == meta.second;
  };
  return std::any_of(tracker.begin(), tracker.end(), [&](const auto& parameter) {
    if (!parameter.first.starts_with(prefix)) return false;
    const auto resource = find_resource(document, parameter.first.substr(prefix.size()));
    return resource && (has_meta(*resource) || !resource->find_child(has_meta).empty());
  });
}

/// Returns the ID of the location constraint that applies the checks to a resource.
std::string check_constraint_id(const std::string& id) { return id + "-checks"; }

}  // namespace

Result<std::string> script_for(const std::string& input) {
  return health::parse_check(input, health::loopback_address).map(health::tracker_script);
}

std::string check_display_name(const std::string& script) {
  const auto check = health::check_from_script(script);
  return check.kind == health::Check::Kind::command ? script : health::check_text(check, health::loopback_address);
}

std::vector<std::string> checks_of(const cib::Document& document, const std::string& id) {
  auto all = parameters_of(document, vip_score::vip_check_tracker);
  std::vector<std::string> out;
  for (const auto& name : check_names_in(all["instance-" + id])) out.push_back(all["script-" + name]);
  return out;
}

std::string script_named(const cib::Document& document, const std::string& check) {
  return parameters_of(document, vip_score::vip_check_tracker)["script-" + check];
}

std::string instance_of(const cib::Document& document, const std::string& id) {
  const auto all = parameters_of(document, vip_score::import_tracker);
  if (all.contains("instance-" + id)) return id;
  const auto instance = id.substr(0, id.rfind('-'));
  const bool is_converted_group = id == converted_group_id(instance) && all.contains("instance-" + instance);
  const auto location = xml::find(document.section("constraints"), "rsc_location", instance + "-priority");
  // The constraint distinguishes the import's group from a user's group that has the same name.
  return is_converted_group && xml::attribute_or(location, "rsc") == id ? instance : std::string();
}

bool is_imported(const cib::Document& document, const std::string& id) { return !instance_of(document, id).empty(); }

void detach_imported_address(Draft& draft, const std::string& instance, const std::string& id) {
  const auto removed = xml::find(draft.section("resources"), "primitive", id);
  const auto address = cib::ResourceView(removed).parameter("ip");
  // Only one member of an imported group has a stickiness. If that member is removed, another address must get it.
  const auto stickiness =
      removed.child("meta_attributes").find_child_by_attribute("nvpair", "name", "resource-stickiness");
  const auto next = removed.parent().find_child(
      [&](const pugi::xml_node& one) { return one != removed && !cib::ResourceView(one).parameter("ip").empty(); });
  if (const std::string points(xml::attribute_or(stickiness, "value")); next && parse_int(points).value_or(0) > 0) {
    update_block(draft, next, "meta_attributes", {{"resource-stickiness", points}});
    xml::set_attribute(stickiness, "value", "0");
  }
  constexpr std::string_view key = "addresses=";
  const auto tracker = xml::find(draft.section("resources"), "primitive", vip_score::import_tracker);
  for (const auto& set : tracker.children("instance_attributes")) {
    const auto pair = set.find_child_by_attribute("nvpair", "name", ("instance-" + instance).c_str());
    auto all = words(xml::attribute_or(pair, "value"));
    for (auto& word : all) {
      if (!word.starts_with(key)) continue;
      auto left = split(word.substr(key.size()), ',');
      std::erase(left, address);
      std::erase(left, address + "%" + cib::ResourceView(removed).parameter("nic"));
      word = fmt::format("{}{}", key, join(left, ","));
    }
    if (pair) xml::set_attribute(pair, "value", join(all, " "));
  }
}

void remove_imported_instance(Draft& draft, const std::string& id) {
  auto resources = draft.section("resources"), constraints = draft.section("constraints");
  // The tracker has one set for the common parameters and one for each node. `drop` edits all of them.
  const auto tracker = xml::find(resources, "primitive", vip_score::import_tracker);
  auto names = words(parameters_of(draft.document(), vip_score::import_tracker)["members-" + id]);
  names.push_back(id);
  std::vector<std::string> used;
  bool is_last = true;
  const auto drop = [&tracker](const auto& should_remove) {
    for (auto set : tracker.children("instance_attributes")) {
      std::vector<pugi::xml_node> obsolete;
      for (const auto& pair : set.children("nvpair"))
        if (should_remove(std::string(xml::attribute_or(pair, "name")), pair)) obsolete.push_back(pair);
      for (const auto& pair : obsolete) set.remove_child(pair);
    }
  };
  // Remove the parameters of this instance, and collect the checks that other instances use.
  drop([&](const std::string& name, const pugi::xml_node& pair) {
    if (belongs_to_instances(name, names)) return true;
    if (!name.starts_with("instance-")) return false;
    is_last = false;
    for (auto& check : check_names_in(std::string(xml::attribute_or(pair, "value")))) used.push_back(std::move(check));
    return false;
  });
  // Remove the checks that are now unused.
  drop([&](const std::string& name, const pugi::xml_node&) {
    const bool is_of_check = name.starts_with("check-") || name.starts_with("script-") || name.starts_with("init-");
    return is_of_check && std::find(used.begin(), used.end(), name.substr(name.find('-') + 1)) == used.end();
  });
  if (!is_last) return;
  // No imported instance is left, so remove the tracker, the load balancer and the static routes.
  std::vector<std::string> obsolete;
  for (const auto& clone : resources.children("clone"))
    if (const auto name = id_of(clone); name == clone_of(vip_score::import_tracker) ||
                                        name == clone_of(vip_score::balancer) ||
                                        name.starts_with(vip_score::static_route_prefix))
      obsolete.push_back(name);
  for (const auto& name : obsolete) {
    remove_by_id(resources, name);
    std::vector<std::string> constraint_ids;
    for (const auto& location : constraints.children("rsc_location"))
      if (xml::attribute_or(location, "rsc") == name) constraint_ids.push_back(id_of(location));
    for (const auto& one : constraint_ids) remove_by_id(constraints, one);
  }
}

void set_checks(Draft& draft, const std::string& id, const std::vector<std::string>& scripts) {
  auto all = parameters_of(draft.document(), vip_score::vip_check_tracker);
  std::vector<std::string> weights;
  for (const auto& script : without_duplicates(scripts)) {
    const auto name = name_for(script, all);
    all["script-" + name] = script;
    // A restarting service is briefly unavailable, so all checks except those of files must fail twice in a row.
    all["check-" + name] =
        fmt::format("interval=1 timeout=5 fall={} user=root", script.starts_with("test -e ") ? 1 : 2);
    weights.push_back(name + ":-10");
  }
  all.erase("instance-" + id);
  const auto addresses = addresses_of(draft.document(), id);
  if (!weights.empty())
    all["instance-" + id] = fmt::format("checks={} checks-decide{}{}", join(weights, ","),
                                        addresses.empty() ? "" : " addresses=", addresses);
  remove_unused_checks(all);
  if (weights.empty()) remove_by_id(draft.section("constraints"), check_constraint_id(id));
  if (all.empty()) return remove_by_id(draft.section("resources"), clone_of(vip_score::vip_check_tracker));
  const auto tracker = set_tracker(draft, vip_score::vip_check_tracker, {{"", {all.begin(), all.end()}}});
  // The checks must run wherever one of their addresses may run.
  set_quorum_need(draft, tracker, QuorumNeed::from_three_nodes);
  auto exemption = quorum_meta(QuorumNeed::never);
  if (!has_checked_resource_with(draft.document(), all, exemption)) exemption.second.clear();
  update_block(draft, tracker, "meta_attributes", {exemption});
}

bool has_check_constraint(const cib::Document& document, const std::string& id) {
  return !xml::child(document.section("constraints"), "rsc_location", check_constraint_id(id)).empty();
}

void add_check_constraint(Draft& draft, const std::string& id) {
  auto location = element(draft.section("constraints"), "rsc_location", check_constraint_id(id));
  xml::set_attribute(location, "rsc", id);
  auto rule = element(location, "rule", check_constraint_id(id) + "-rule");
  xml::set_attribute(rule, "score-attribute", vip_score::attribute_of(id));
  auto expression = element(rule, "expression", check_constraint_id(id) + "-rule-expr");
  // A node that has not published a result yet gets no score from the rule. It remains eligible as a last resort.
  xml::set_attribute(expression, "attribute", vip_score::attribute_of(id));
  xml::set_attribute(expression, "operation", "defined");
}

}  // namespace relevo::edit::vip
