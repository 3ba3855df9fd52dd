// What is valid and yet likely not meant; see verify.hpp.
#include "resmgr/cib/verify.hpp"

#include <map>
#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/model.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/rules/unreadable.hpp"

namespace relevo::cib {
namespace {

template <class Visit>
void each_element(const pugi::xml_node& top, const Visit& visit) {
  if (top.type() == pugi::node_element) visit(top);
  for (auto inner = xml::first_element(top); inner; inner = xml::next_element(inner)) each_element(inner, visit);
}

void check_fencing(const Document& document, Notes& notes) {
  if (!bool_option(document, "stonith-enabled")) {
    notes.push_back({Level::warning, msg::cib::fencing_disabled()});
    return;
  }
  bool has_device = bool_option(document, "have-watchdog");
  each_element(document.section("resources"), [&](const pugi::xml_node& node) {
    if (model::is_fence_class(xml::attribute_or(node, "class"))) has_device = true;
  });
  if (has_device) return;
  notes.push_back({Level::error, msg::cib::no_fence_device()});
}

void check_options(const Document& document, Notes& notes) {
  for (const auto& set : document.section("crm_config").children("cluster_property_set"))
    for (const auto& pair : set.children("nvpair")) {
      const auto* option = model::find_option(model::cluster_options(), xml::attribute_or(pair, "name"));
      if (option == nullptr) continue;
      if (const auto ok = model::check_configured(*option, xml::attribute_or(pair, "value")); !ok)
        notes.push_back({Level::error, msg::general::context(xml::path_of(pair), ok.error().reason)});
      if (auto warning = model::property_warning(option->name, xml::attribute_or(pair, "value")); !warning.empty())
        notes.push_back({Level::warning, std::move(warning)});
    }
}

/// A CIB from a later Pacemaker can rely on features or defaults that Relevo does not know.
void check_format_versions(const Document& document, Notes& notes) {
  const auto major_and_minor = [](std::string_view text) {
    auto parts = split(text.substr(text.find('-') + 1), '.');
    parts.resize(2);
    return std::pair(parse_uint(parts[0]).value_or(0), parse_uint(parts[1]).value_or(0));
  };
  for (const auto& [name, newest] : {std::pair("validate-with", "pacemaker-4.0"), std::pair("crm_feature_set", "3.20")})
    if (const auto value = xml::attribute_or(document.root(), name); major_and_minor(value) > major_and_minor(newest))
      notes.push_back({Level::warning, msg::cib::newer_format(name, value, newest)});
}

void check_tag_members(const Document& document, Notes& notes) {
  std::set<std::string_view> ids;
  each_element(document.configuration(), [&](const pugi::xml_node& node) {
    if (std::string_view(node.name()) != "obj_ref") ids.insert(xml::attribute_or(node, "id"));
  });
  for (const auto& tag : document.section("tags").children())
    for (const auto& member : tag.children())
      if (const auto id = xml::attribute_or(member, "id"); !ids.contains(id))
        notes.push_back({Level::warning, msg::cib::unknown_tag_member(xml::attribute_or(tag, "id"), id)});
}

/// Warns about an operation that never runs, and about options that have no effect.
void check_operation_effect(const pugi::xml_node& op, Notes& notes) {
  for (const auto& option : op.attributes())
    if (const auto warning = model::operation_warning(xml::attribute_or(op, "name"), option.name(), option.value());
        !warning.empty())
      notes.push_back({Level::warning, msg::general::context(xml::attribute_or(op, "id"), warning)});
  if (xml::attribute_or(op, "role") != "Stopped") return;
  for (auto parent = op.parent(); parent; parent = parent.parent())
    if (std::string_view(parent.name()) == "clone")
      notes.push_back({Level::warning, msg::model::stopped_monitor_of_clone(xml::attribute_or(op, "id"))});
}

/// Two operations of one name and interval cannot be told apart.
void check_operations(const Document& document, Notes& notes) {
  each_element(document.section("resources"), [&](const pugi::xml_node& operations) {
    if (std::string_view(operations.name()) != "operations") return;
    std::map<std::pair<std::string, std::int64_t>, std::string> seen;
    for (auto op = xml::child(operations, "op"); op; op = op.next_sibling("op")) {
      for (const auto* name : {"interval", "timeout", "start-delay"})
        if (const auto text = xml::attribute(op, name); text && !parse_duration(*text))
          notes.push_back({Level::error, msg::cib::invalid_operation_time(xml::path_of(op), name, *text)});
      if (!xml::attribute(op, "name")) continue;
      check_operation_effect(op, notes);
      const auto interval = parse_duration(xml::attribute_or(op, "interval")).value_or(std::chrono::milliseconds(0));
      const auto [at, is_new] =
          seen.emplace(std::pair(std::string(xml::attribute_or(op, "name")), interval.count()), xml::attribute_or(op, "id"));
      if (is_new) continue;
      if (interval.count() > 0)
        notes.push_back({Level::error, msg::cib::duplicate_recurring_operation(xml::path_of(op), at->second)});
      else
        notes.push_back({Level::warning, msg::cib::duplicate_operation(xml::path_of(op), at->second)});
    }
  });
}

void check_nodes(const Document& document, Notes& notes) {
  std::set<std::string_view> known;
  const auto nodes = document.section("nodes");
  for (auto node = xml::first_element(nodes); node; node = xml::next_element(node)) known.insert(xml::attribute_or(node, "uname"));
  each_element(document.section("resources"), [&](const pugi::xml_node& node) {  // remote and guest nodes bear other names
    if (xml::attribute_or(node, "type") == "remote") known.insert(xml::attribute_or(node, "id"));
    if (xml::attribute_or(node, "name") == "remote-node") known.insert(xml::attribute_or(node, "value"));
  });
  const auto constraints = document.section("constraints");
  for (auto item = xml::child(constraints, "rsc_location"); item; item = item.next_sibling("rsc_location")) {
    const auto name = xml::attribute(item, "node");
    const bool is_known = !name || std::any_of(known.begin(), known.end(), [&](auto k) { return equals_ignoring_case(k, *name); });
    if (!is_known) notes.push_back({Level::warning, msg::cib::unknown_node(xml::path_of(item), *name)});
  }
}

/// A rule that cannot be evaluated is never true, and nobody would notice.
void check_rules(const Document& document, Notes& notes) {
  const rules::RuleIds ids(document.root());
  each_element(document.configuration(), [&](const pugi::xml_node& node) {
    if (std::string_view(node.name()) != "rule" || std::string_view(node.parent().name()) == "rule") return;
    for (auto& message : rules::unreadable(node, ids)) notes.push_back(Note{Level::error, std::move(message)});
  });
}

}  // namespace

Notes verify(const Document& document) {
  Notes notes;
  check_fencing(document, notes);
  check_options(document, notes);
  check_operations(document, notes);
  check_rules(document, notes);
  for (auto& message : limit_violations(document)) notes.push_back(Note{Level::error, std::move(message)});
  check_nodes(document, notes);
  check_format_versions(document, notes);
  check_tag_members(document, notes);
  std::stable_partition(notes.begin(), notes.end(), [](const Note& item) { return item.level == Level::error; });
  return notes;
}

}  // namespace relevo::cib
