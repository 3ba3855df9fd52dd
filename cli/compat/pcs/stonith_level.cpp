// Parses the `pcs stonith level` commands, and prints the fencing levels. stonith.hpp is the header.
#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/output_format.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "cli/compat/pcs/stonith.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/fencing_levels.hpp"

namespace relevo::cli::pcs {
namespace {

using TargetKind = edit::FenceTarget::Kind;

/// Returns the kind of a level's target, and the node name, the pattern or `NAME=VALUE`.
std::pair<TargetKind, std::string> level_target(const pugi::xml_node& level) {
  if (const auto pattern = xml::attribute(level, "target-pattern")) return {TargetKind::pattern, std::string(*pattern)};
  if (const auto name = xml::attribute(level, "target-attribute"))
    return {TargetKind::attribute, fmt::format("{}={}", *name, xml::attribute_or(level, "target-value"))};
  return {TargetKind::node, std::string(xml::attribute_or(level, "target"))};
}

std::vector<std::string> level_devices(const pugi::xml_node& level) {
  return split(xml::attribute_or(level, "devices"), ',');
}

std::string levels_json(const cib::Document& document) {
  nlohmann::ordered_json lists;
  for (const auto* name : {"target_node", "target_regex", "target_attribute"})
    lists[name] = nlohmann::ordered_json::array();
  for (const auto& level : document.section("fencing-topology").children("fencing-level")) {
    nlohmann::ordered_json entry;
    for (std::string name : {"id", "target", "target-pattern", "target-attribute", "target-value"}) {
      const auto value = xml::attribute(level, name);
      std::ranges::replace(name, '-', '_');
      if (value) entry[name] = std::string(*value);
    }
    entry["index"] = level.attribute("index").as_int();
    entry["devices"] = level_devices(level);
    const auto kind = level_target(level).first;
    lists[kind == TargetKind::node      ? "target_node"
          : kind == TargetKind::pattern ? "target_regex"
                                        : "target_attribute"]
        .push_back(std::move(entry));
  }
  return lists.dump() + "\n";
}

Status show_levels(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("stonith level");
  const auto format = output_format(arguments);
  if (!format) return pass(format.error());
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto& document = session->document();
  fmt::print("{}", *format == OutputFormat::json  ? levels_json(document)
                   : *format == OutputFormat::cmd ? command_list_text(fencing_level_commands(document))
                                                  : fencing_levels_text(document, ""));
  return {};
}

Status verify_levels(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("stonith level verify");
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto errors = edit::verify_fencing_levels(session->document());
  return errors.empty() ? Status{} : fail(ErrorKind::invalid, join_messages(errors, "\nError: "));
}

Status add_level(Arguments arguments) {
  std::string id;
  if (!arguments.empty() && arguments.words.back().starts_with("id=")) {
    id = arguments.words.back().substr(3);
    if (id.empty()) return fail(ErrorKind::invalid, msg::edit::invalid_id(id));
    arguments.words.pop_back();
  }
  if (arguments.words.size() < 3) return usage_error("stonith level add");
  const auto index = arguments.take();
  const auto target = edit::read_fence_target(arguments.take());
  if (!target) return pass(target.error());
  const auto devices = split(join(arguments.words, ","), ',');  // pcs 0.11 also accepts commas
  return cib_admin::run_edit(
      arguments, [&](const auto& context) { return edit::add_fencing_level(context, index, *target, devices, id); });
}

/// Implements `delete LEVEL [TARGET] [DEVICE...]` and `clear TARGET|DEVICES`, the syntax without keywords.
/// The first word is a target if a level matches that reading, and otherwise a device. `index` is empty for `clear`.
Result<edit::EditResult> remove_levels_by_position(const edit::EditContext& context, const std::string& index,
                                                   const std::vector<std::string>& names) {
  const auto target = edit::read_fence_target(names.front());
  if (!target) return pass(target.error());
  auto by_target = edit::remove_fencing_levels(context, index, &*target, {names.begin() + 1, names.end()});
  if (by_target.errors.empty()) return by_target;
  auto by_devices = edit::remove_fencing_levels(context, index, nullptr, names);
  if (by_devices.errors.empty()) return by_devices;
  if (!index.empty()) return by_target;
  edit::EditResult unchanged;
  unchanged.warnings.push_back(msg::resource_edit::no_level_cleared(names.front()));
  return unchanged;
}

/// Runs `stonith level delete` or `clear`.
Status remove_levels(Arguments arguments) {
  const bool needs_index = arguments.verb() != "clear";
  const auto* command = needs_index ? "stonith level delete" : "stonith level clear";
  const auto index = needs_index ? arguments.take() : std::string();
  // An empty word, as from an unset shell variable, must not select all levels.
  if ((needs_index && index.empty()) || std::ranges::count(arguments.words, "") != 0) return usage_error(command);
  const Sections sections(arguments.words, {"target", "stonith"});
  const auto names = sections.words(""), targets = sections.words("target"), devices = sections.words("stonith");
  if (!names.empty()) {
    if (names != arguments.words || (!needs_index && names.size() > 1)) return usage_error(command);
    return cib_admin::run_edit(arguments,
                               [&](const auto& context) { return remove_levels_by_position(context, index, names); });
  }
  if ((sections.has("target") && targets.size() != 1) || (sections.has("stonith") && devices.empty()))
    return usage_error(command);
  const auto target = edit::read_fence_target(targets.empty() ? "" : targets.front());
  if (!target) return pass(target.error());
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return edit::remove_fencing_levels(context, index, targets.empty() ? nullptr : &*target, devices);
  });
}

}  // namespace

std::string fencing_levels_text(const cib::Document& document, const std::string& indent) {
  const bool is_0_12 = emulates_pcs_0_12();
  // Sort the targets by kind: nodes, patterns, attributes. The levels of each target are sorted by index.
  std::map<std::pair<TargetKind, std::string>, std::map<int, std::string>> targets;
  for (const auto& level : document.section("fencing-topology").children("fencing-level")) {
    const auto index = level.attribute("index").as_int();
    targets[level_target(level)][index] += fmt::format("{}  Level {}{} {}\n", indent, index, is_0_12 ? ":" : " -",
                                                       join(level_devices(level), is_0_12 ? " " : ","));
  }
  std::string text;
  for (const auto& [target, levels] : targets) {
    const auto* kind = target.first == TargetKind::pattern ? " (regexp)"
                       : !is_0_12                          ? ""
                       : target.first == TargetKind::node  ? " (node)"
                                                           : " (attribute)";
    text += fmt::format("{}Target{}: {}\n", indent, kind, target.second);
    for (const auto& [index, lines] : levels) text += lines;
  }
  return text;
}

std::vector<std::string> fencing_level_commands(const cib::Document& document) {
  std::vector<std::string> commands;
  for (const auto& level : document.section("fencing-topology").children("fencing-level")) {
    const auto [kind, target] = level_target(level);
    const auto* prefix = kind == TargetKind::pattern             ? "regexp%"
                         : kind == TargetKind::attribute         ? "attrib%"
                         : target.find('%') != std::string::npos ? "node%"
                                                                 : "";
    auto devices = level_devices(level);
    for (auto& device : devices) device = shell_quote(device);
    commands.push_back(fmt::format("pcs stonith level add --force -- {} {} {} id={}", level.attribute("index").as_int(),
                                   shell_quote(prefix + target), join(devices, " "),
                                   shell_quote(level.attribute("id").value())));
  }
  return commands;
}

CommandTable fencing_level_table() {
  return {
      {"stonith level,stonith level config|", "[config]", "--output-format", show_levels, "List the fencing levels.",
       default_listing},
      {"stonith level add", "LEVEL TARGET DEVICE... [id=ID]", "--force", add_level,
       "Add a fencing level from 1 to 9. The cluster tries level 1 first, and tries the next level if that fails.\n"
       "TARGET is a node name, 'regexp%PATTERN' or 'attrib%NAME=VALUE'.\n"
       "Example: relevo stonith level add 1 node1 ipmi1"},
      {"stonith level delete|remove", "LEVEL [target TARGET] [stonith DEVICE...]", "", remove_levels,
       "Delete a fencing level."},
      {"stonith level clear", "[target TARGET | stonith DEVICE...]", "", remove_levels,
       "Delete all fencing levels, or only those with the given target or devices."},
      {"stonith level verify", "", "", verify_levels, "Check that the nodes and devices in the fencing levels exist.",
       read_only},
  };
}

}  // namespace relevo::cli::pcs
