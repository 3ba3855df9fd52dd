// Edits the health checks in the trackers' parameters. One tracker runs all checks of `relevo vip check`, and a
// location rule uses its node attribute as the score. See docs/internals/tracker.md, "The tracker".
#include "resmgr/edit/vip/checks.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/health/timing.hpp"
#include "common/message/codes/check_options.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/lost_references.hpp"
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

/// The parameters of a check have these prefixes, followed by its name.
constexpr std::array check_prefixes{"check-", health::script_prefix, health::typed_check_prefix};

/// Returns the check that has this name, in either form.
std::optional<health::Check> stored_check(const Parameters& all, const std::string& name) {
  if (const auto typed = all.find(health::typed_check_prefix + name); typed != all.end())
    if (auto check = health::parse_check(typed->second, health::loopback_address)) return std::move(*check);
  const auto script = all.find(health::script_prefix + name);
  return script == all.end() ? std::nullopt : std::optional(health::check_from_script(script->second));
}

/// Chooses the names of the checks of one tracker.
class CheckNames {
 public:
  /// `all` must outlive this object.
  explicit CheckNames(const Parameters& all) : all_(all) {
    for (const auto& [parameter, value] : all) {
      if (!parameter.starts_with("check-")) continue;
      const auto name = parameter.substr(parameter.find('-') + 1);
      if (const auto check = stored_check(all, name);
          check && health::is_numbered_name(name, health::check_name(*check)))
        by_text_.emplace(health::check_text(*check, health::loopback_address), name);
    }
  }

  /// Returns the name that this check already has, or else a new one, which the caller must add to the parameters.
  std::string name_for(const health::Check& check) {
    auto& name = by_text_[health::check_text(check, health::loopback_address)];
    if (!name.empty()) return name;
    const auto stem = health::check_name(check);
    auto& number = next_numbers_.try_emplace(stem, 2).first->second;
    name = stem;
    while (all_.contains("check-" + name)) name = fmt::format("{}-{}", stem, number++);
    return name;
  }

 private:
  const Parameters& all_;
  std::map<std::string, std::string> by_text_;
  std::map<std::string, int> next_numbers_;  ///< by the stem of the name
};

/// Renames the checks that an earlier release has named after a text with a possible secret.
void rename_old_checks(Parameters& all, CheckNames& names) {
  for (auto& [parameter, instance] : all) {
    if (!parameter.starts_with("instance-")) continue;
    for (const auto& old_name : check_names_in(instance)) {
      const auto check = stored_check(all, old_name);
      if (!check || health::is_numbered_name(old_name, health::check_name(*check))) continue;
      const auto name = names.name_for(*check);
      if (!all.contains("check-" + name))
        for (const auto* prefix : check_prefixes)
          if (const auto found = all.find(prefix + old_name); found != all.end()) all[prefix + name] = found->second;
      for (const auto* separator : {"=", ","})
        if (const auto at = instance.find(separator + old_name + ":"); at != std::string::npos)
          instance.replace(at + 1, old_name.size(), name);
    }
  }
}

/// Removes the parameters of the checks that no instance uses.
void remove_unused_checks(Parameters& all) {
  std::set<std::string> used;
  for (const auto& [name, value] : all)
    if (name.starts_with("instance-"))
      for (auto& check : check_names_in(value)) used.insert(std::move(check));
  std::erase_if(all, [&used](const auto& pair) {
    const auto& name = pair.first;
    const bool is_of_check =
        std::ranges::any_of(check_prefixes, [&](const char* one) { return name.starts_with(one); });
    return is_of_check && !used.contains(name.substr(name.find('-') + 1));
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

/// Returns a time in the tracker's notation, such as `5` or `0.500`.
std::string tracker_seconds(std::chrono::milliseconds time) {
  const auto whole = time.count() / 1000, rest = time.count() % 1000;
  return rest == 0 ? std::to_string(whole) : fmt::format("{}.{:03}", whole, rest);
}

/// Returns the value of the parameter `check-NAME`. Another text for the defaults would restart the existing trackers.
std::string tracker_options(const health::Check& check) {
  const auto timing = health::tracker_timing(check);
  return fmt::format("interval={} timeout={} fall={}{} user=root", tracker_seconds(timing.interval),
                     tracker_seconds(timing.timeout), timing.fall,
                     timing.rise == 1 ? "" : fmt::format(" rise={}", timing.rise));
}

/// Replaces the instance of one resource in the parameters, and adds its checks.
void write_instance(Parameters& all, CheckNames& names, const std::string& id, const std::string& addresses,
                    const Checks& checks, CheckForm form) {
  std::vector<std::string> weights;
  for (const auto& given : checks) {
    // Both forms must give the same check, also for a command such as `pidof nginx`.
    const auto check = health::check_from_script(health::tracker_script(given));
    const auto name = names.name_for(check);
    for (const auto* prefix : check_prefixes) all.erase(prefix + name);
    if (form == CheckForm::typed)
      all[health::typed_check_prefix + name] = health::check_text(check, health::loopback_address);
    else
      all[health::script_prefix + name] = health::tracker_script(check);
    all["check-" + name] = tracker_options(check);
    weights.push_back(name + ":-10");
  }
  weights = without_duplicates(weights);
  all.erase("instance-" + id);
  if (!weights.empty())
    all["instance-" + id] = fmt::format("checks={} checks-decide{}{}", join(weights, ","),
                                        addresses.empty() ? "" : " addresses=", addresses);
}

/// Returns the texts of the checks of all trackers and services that release 0.4.0 cannot run.
std::set<std::string> checks_of_release_0_5(const cib::Document& document) {
  std::set<std::string> texts;
  for (const auto& found : document.section("resources").select_nodes(".//primitive[@provider='relevo']/*/nvpair")) {
    const auto name = xml::attribute_or(found.node(), "name");
    const std::string value(xml::attribute_or(found.node(), "value"));
    health::Check check;
    if (name.starts_with(health::script_prefix)) check = health::check_from_script(value);
    if (name.starts_with(health::check_parameter))
      check = health::parse_check(value, health::loopback_address).value_or(check);
    if (health::needs_release_0_5(check)) texts.insert(health::check_text(check, health::loopback_address));
  }
  return texts;
}

/// Returns the ID of the location constraint that applies the checks to a resource.
std::string check_constraint_id(const std::string& id) { return id + "-checks"; }

}  // namespace

CheckForm check_form(const cib::Document& document, bool all_members_run_0_5) {
  const auto is_online = [&](const std::string& node) {
    return cib::read_membership(document.section("status").find_child_by_attribute("uname", node.c_str()))
        .has_controller;
  };
  return all_members_run_0_5 && std::ranges::all_of(node_names(document), is_online) ? CheckForm::typed
                                                                                     : CheckForm::script;
}

Status require_supported_checks(const Checks& checks, bool all_members_run_0_5) {
  if (all_members_run_0_5 || std::ranges::none_of(checks, health::needs_release_0_5)) return {};
  return fail(ErrorKind::unsupported, msg::check_options::needs_release());
}

Status require_supported_checks(const cib::Document& before, const cib::Document& after, bool all_members_run_0_5) {
  if (all_members_run_0_5 || std::ranges::includes(checks_of_release_0_5(before), checks_of_release_0_5(after)))
    return {};
  return fail(ErrorKind::unsupported, msg::check_options::needs_release());
}

std::string check_display_name(const health::Check& check, const std::string& default_address) {
  const bool is_plain_command = check.kind == health::Check::Kind::command && !health::needs_release_0_5(check);
  return is_plain_command ? check.argument : health::check_text(check, default_address);
}

Checks checks_of(const cib::Document& document, const std::string& id) {
  auto all = parameters_of(document, vip_score::vip_check_tracker);
  Checks out;
  for (const auto& name : check_names_in(all["instance-" + id]))
    if (auto check = stored_check(all, name)) out.push_back(std::move(*check));
  return out;
}

std::string reported_check(const cib::Document& document, const std::string& id, const std::string& name) {
  auto all = parameters_of(document, vip_score::vip_check_tracker);
  const auto names = check_names_in(all["instance-" + id]);
  const auto position = name.starts_with('#') ? parse_uint(name.substr(1)).value_or(0) : 0;
  const auto check = stored_check(all, position >= 1 && position <= names.size() ? names[position - 1] : name);
  return check ? check_display_name(*check) : "";
}

Checks service_checks_of(const cib::Document& document, const std::string& address_id) {
  Checks out;
  for (const auto& primitive : primitives_in(document.section("resources"))) {
    const cib::ResourceView view(primitive);
    if (view.type() != "healthcheck" || view.own_meta(vip_check_attribute) != address_id) continue;
    if (auto check = health::check_from_parameters([&](const char* name) { return view.parameter(name); }))
      out.push_back(std::move(*check));
  }
  return out;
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

std::vector<UserMessage> removal_warnings(const cib::Document& document, const std::string& id) {
  Draft draft(document);
  const auto constraints = draft.section("constraints");
  remove_by_id(constraints, tracker_order_id(instance_of(document, id)));
  for (const auto& location : document.section("constraints").children("rsc_location"))
    if (xml::attribute_or(location, "rsc") == id) remove_by_id(constraints, id_of(location));
  if (const auto resource = find_resource(draft.document(), id)) resource->parent().remove_child(*resource);
  return remove_lost_references(draft);
}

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
  const auto resources = draft.section("resources");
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
    restrict_clone_to_nodes(draft, name, {});
  }
}

void set_checks(Draft& draft, const std::string& id, const Checks& checks, CheckForm form) {
  set_all_checks(draft, {{id, checks}}, form);
}

void set_all_checks(Draft& draft, const std::map<std::string, Checks>& by_resource, CheckForm form) {
  if (by_resource.empty()) return;
  auto all = parameters_of(draft.document(), vip_score::vip_check_tracker);
  CheckNames names(all);
  rename_old_checks(all, names);
  for (const auto& [id, checks] : by_resource) {
    write_instance(all, names, id, addresses_of(draft.document(), id), checks, form);
    if (checks.empty()) remove_by_id(draft.section("constraints"), check_constraint_id(id));
  }
  remove_unused_checks(all);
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
