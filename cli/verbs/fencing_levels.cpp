// Adds, removes and verifies the fencing-level elements of the CIB.
#include "cli/verbs/fencing_levels.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/verbs/constraint_parts.hpp"
#include "cli/verbs/draft.hpp"
#include "cli/verbs/lookup.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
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

bool is_for(const pugi::xml_node& level, const FenceTarget& target) {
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
    if (!found || xml::attribute_or(*found, "class") != "stonith") missing.push_back(id);
  }
  return missing;
}

}  // namespace

Result<FenceTarget> read_fence_target(const std::string& word) {
  if (word.starts_with("regexp%")) return FenceTarget{FenceTarget::Kind::pattern, word.substr(7), ""};
  if (word.starts_with("attrib%")) {
    const auto equals = word.find('=');
    if (equals == std::string::npos) return fail(ErrorKind::invalid, "'{}' needs a value: attrib%NAME=VALUE", word);
    return FenceTarget{FenceTarget::Kind::attribute, word.substr(7, equals - 7), word.substr(equals + 1)};
  }
  if (word.starts_with("node%")) return FenceTarget{FenceTarget::Kind::node, word.substr(5), ""};
  return FenceTarget{FenceTarget::Kind::node, word.starts_with('%') ? word.substr(1) : word, ""};
}

Change add_fencing_level(const Asked& asked, const std::string& typed, const FenceTarget& wanted,
                         const std::vector<std::string>& devices) {
  Change change;
  Draft draft(asked.document);
  auto target = wanted;
  const auto index = parse_int(typed);
  if (!index || *index < 1)
    change.refuse(fmt::format("'{}' is not a valid level value, use a positive integer", typed));
  const auto level = std::to_string(index.value_or(0));
  if (target.kind == FenceTarget::Kind::node) {
    if (const auto node = find_node(asked.document, target.name))
      target.name = std::string(xml::attribute_or(*node, "uname"));
    else if (!is_remote_node(asked.document, target.name))
      change.object(asked, node.error().message);
  }
  if (const auto missing = missing_devices(asked.document, devices); !missing.empty())
    change.object(asked, fmt::format("Stonith resource(s) '{}' do not exist", join(missing, "', '")));
  const auto list = join(devices, ",");
  auto topology = draft.section("fencing-topology");
  for (const auto& old : topology.children("fencing-level"))
    if (is_for(old, target) && xml::attribute_or(old, "index") == level && xml::attribute_or(old, "devices") == list)
      change.refuse(fmt::format("Fencing level for '{}' at level '{}' with device(s) '{}' already exists",
                                text_of(target), level, join(devices, "', '")));
  auto made = topology.append_child("fencing-level");
  xml::set_attribute(made, "id", new_id(draft, fmt::format("fl-{}-{}", target.name, level)));
  xml::set_attribute(made, "index", level);
  write_target(made, target);
  xml::set_attribute(made, "devices", list);
  change.operations = draft.operations();
  return change;
}

Change remove_fencing_levels(const Asked& asked, const std::string& level, const FenceTarget* target,
                             const std::vector<std::string>& devices) {
  Change change;
  Draft draft(asked.document);
  auto topology = draft.section("fencing-topology");
  bool found = false;
  const bool takes_all = level.empty() && !target && devices.empty();
  auto wanted = target ? *target : FenceTarget{};
  const auto matches = [&](const pugi::xml_node& old) {
    return (level.empty() || xml::attribute_or(old, "index") == level) && (!target || is_for(old, wanted)) &&
           (devices.empty() || xml::attribute_or(old, "devices") == join(devices, ","));
  };
  // An exact match takes precedence, so that a level that was stored with a short name can be deleted on its own.
  if (target && wanted.kind == FenceTarget::Kind::node && !topology.find_child(matches))
    if (const auto node = find_node(asked.document, wanted.name)) wanted.name = xml::attribute_or(*node, "uname");
  for (auto old = topology.child("fencing-level"); old;) {
    const auto next = old.next_sibling("fencing-level");
    const bool fits = matches(old);
    if (fits) topology.remove_child(old);
    found = found || fits;
    old = next;
  }
  if (!found && !takes_all)
    change.refuse(fmt::format("Fencing level{}{}{} does not exist",
                              target ? fmt::format(" for '{}'", text_of(*target)) : "",
                              level.empty() ? "" : fmt::format(" at level '{}'", level),
                              devices.empty() ? "" : fmt::format(" with device(s) '{}'", join(devices, "', '"))));
  change.operations = draft.operations();
  return change;
}

std::vector<std::string> verify_fencing_levels(const cib::Document& document) {
  std::vector<std::string> faults, devices;
  for (const auto& level : document.section("fencing-topology").children("fencing-level")) {
    for (const auto& id : split(xml::attribute_or(level, "devices"), ','))
      if (std::find(devices.begin(), devices.end(), id) == devices.end()) devices.push_back(id);
    const std::string target(xml::attribute_or(level, "target"));
    if (!target.empty() && !find_node(document, target) && !is_remote_node(document, target))
      faults.push_back(fmt::format("Node '{}' does not appear to exist in configuration", target));
  }
  if (const auto missing = missing_devices(document, devices); !missing.empty())
    faults.insert(faults.begin(), fmt::format("Stonith resource(s) '{}' do not exist", join(missing, "', '")));
  return faults;
}

}  // namespace relevo::cli::verbs
