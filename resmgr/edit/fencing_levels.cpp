// Adds, removes and verifies the fencing-level elements of the CIB.
#include "resmgr/edit/fencing_levels.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/model.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::edit {
namespace {

std::string text_of(const FenceTarget& target) {
  return target.kind == FenceTarget::Kind::attribute ? fmt::format("{}={}", target.name, target.value) : target.name;
}

void write_target(pugi::xml_node level, const FenceTarget& target) {
  if (target.kind == FenceTarget::Kind::node) xml::set_attribute(level, "target", target.name);
  if (target.kind == FenceTarget::Kind::pattern) xml::set_attribute(level, "target-pattern", target.name);
  if (target.kind != FenceTarget::Kind::attribute) return;
  xml::set_attribute(level, "target-attribute", target.name);
  xml::set_attribute(level, "target-value", target.value);
}

bool has_target(const pugi::xml_node& level, const FenceTarget& target) {
  if (target.kind == FenceTarget::Kind::node) return xml::attribute_or(level, "target") == target.name;
  if (target.kind == FenceTarget::Kind::pattern) return xml::attribute_or(level, "target-pattern") == target.name;
  return xml::attribute_or(level, "target-attribute") == target.name &&
         xml::attribute_or(level, "target-value") == target.value;
}

/// Returns the IDs in `devices` that are not configured fence devices.
std::vector<std::string> missing_devices(const cib::Document& document, const std::vector<std::string>& devices) {
  std::vector<std::string> missing;
  for (const auto& id : devices) {
    const auto found = find_resource(document, id);
    if (!found || !model::is_fence_class(xml::attribute_or(*found, "class"))) missing.push_back(id);
  }
  return missing;
}

}  // namespace

Result<FenceTarget> read_fence_target(const std::string& word) {
  if (word.starts_with("regexp%")) return FenceTarget{FenceTarget::Kind::pattern, word.substr(7), ""};
  if (word.starts_with("attrib%")) {
    const auto equals = word.find('=');
    if (equals == std::string::npos || equals == 7)
      return fail(ErrorKind::invalid, msg::edit::fence_target_value_missing(word));
    return FenceTarget{FenceTarget::Kind::attribute, word.substr(7, equals - 7), word.substr(equals + 1)};
  }
  if (word.starts_with("node%")) return FenceTarget{FenceTarget::Kind::node, word.substr(5), ""};
  if (!word.starts_with('%') && word.find('%') != std::string::npos)
    return fail(ErrorKind::invalid, msg::resource_edit::unknown_target_type(word));
  return FenceTarget{FenceTarget::Kind::node, word.starts_with('%') ? word.substr(1) : word, ""};
}

EditResult add_fencing_level(const EditContext& context, const std::string& level_text, const FenceTarget& wanted,
                             const std::vector<std::string>& devices, const std::string& id) {
  EditResult change;
  Draft draft(context.document);
  auto target = wanted;
  const auto index = parse_int(level_text);
  if (!index || *index < 1 || *index > 9) change.add_error(msg::model::invalid_value(level_text, "level", "1..9"));
  if (!id.empty() && !invalid_name_message({}, id).empty()) change.add_error(msg::edit::invalid_id(id));
  if (id_exists(context.document, id)) change.add_error(msg::edit::id_exists(id));
  for (const auto& device : devices)
    if (!invalid_name_message({}, device).empty()) change.add_error(msg::edit::invalid_id(device));
  const auto level = std::to_string(index.value_or(0));
  if (target.kind == FenceTarget::Kind::node) {
    if (const auto node = find_node(context.document, target.name))
      target.name = std::string(xml::attribute_or(*node, "uname"));
    else if (!is_remote_node(context.document, target.name))
      change.add_forceable_error(context, node.error().reason);
  }
  if (const auto missing = missing_devices(context.document, devices); !missing.empty())
    change.add_forceable_error(context, msg::edit::fence_devices_missing(join(missing, "', '")));
  const auto list = join(devices, ",");
  auto topology = draft.section("fencing-topology");
  for (const auto& old : topology.children("fencing-level"))
    if (has_target(old, target) && xml::attribute_or(old, "index") == level &&
        xml::attribute_or(old, "devices") == list)
      change.add_error(msg::edit::fencing_level_exists(text_of(target), level, join(devices, "', '")));
  if (!change.errors.empty()) return change;
  auto element = topology.append_child("fencing-level");
  xml::set_attribute(element, "id", id.empty() ? new_id(draft, fmt::format("fl-{}-{}", target.name, level)) : id);
  xml::set_attribute(element, "index", level);
  write_target(element, target);
  xml::set_attribute(element, "devices", list);
  change.operations = draft.operations();
  return change;
}

EditResult remove_fencing_levels(const EditContext& context, const std::string& level, const FenceTarget* target,
                                 const std::vector<std::string>& devices) {
  EditResult change;
  Draft draft(context.document);
  auto topology = draft.section("fencing-topology");
  bool found = false;
  const bool removes_all = level.empty() && !target && devices.empty();
  auto wanted = target ? *target : FenceTarget{};
  const auto matches = [&](const pugi::xml_node& old) {
    return (level.empty() || xml::attribute_or(old, "index") == level) && (!target || has_target(old, wanted)) &&
           (devices.empty() || xml::attribute_or(old, "devices") == join(devices, ","));
  };
  // An exact match takes precedence, so that a level that was stored with a short name can be deleted on its own.
  if (target && wanted.kind == FenceTarget::Kind::node && !topology.find_child(matches))
    if (const auto node = find_node(context.document, wanted.name)) wanted.name = xml::attribute_or(*node, "uname");
  for (auto old = topology.child("fencing-level"); old;) {
    const auto next = old.next_sibling("fencing-level");
    const bool is_match = matches(old);
    if (is_match) topology.remove_child(old);
    found = found || is_match;
    old = next;
  }
  if (!found && !removes_all)
    change.add_error(msg::edit::fencing_level_missing(
        target ? msg::edit::fencing_level_target(text_of(*target)) : UserMessage(),
        level.empty() ? UserMessage() : msg::edit::fencing_level_index(level),
        devices.empty() ? UserMessage() : msg::edit::fencing_level_devices(join(devices, "', '"))));
  change.operations = draft.operations();
  return change;
}

std::vector<UserMessage> verify_fencing_levels(const cib::Document& document) {
  std::vector<UserMessage> errors;
  std::vector<std::string> devices;
  for (const auto& level : document.section("fencing-topology").children("fencing-level")) {
    for (const auto& id : split(xml::attribute_or(level, "devices"), ','))
      if (std::find(devices.begin(), devices.end(), id) == devices.end()) devices.push_back(id);
    const std::string target(xml::attribute_or(level, "target"));
    if (!target.empty() && !find_node(document, target) && !is_remote_node(document, target))
      errors.push_back(msg::edit::node_missing(target, UserMessage()));
  }
  if (const auto missing = missing_devices(document, devices); !missing.empty())
    errors.insert(errors.begin(), msg::edit::fence_devices_missing(join(missing, "', '")));
  return errors;
}

}  // namespace relevo::edit
