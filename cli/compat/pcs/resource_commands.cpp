// Formats resources as the pcs commands that create them (--output-format cmd). resource_config.hpp is the header.
#include <algorithm>

#include <fmt/format.h>

#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::pcs {
namespace {

using Lines = std::vector<std::string>;

std::string id_word(const pugi::xml_node& node) { return shell_quote(std::string(xml::attribute_or(node, "id"))); }

/// Joins the parts of a command with shell line continuations.
std::string command(const Lines& lines) { return join(lines, " \\\n"); }

void add_pairs(Lines& lines, const std::string& before, const TextPairs& pairs) {
  if (!pairs.empty()) lines.push_back(before + on_one_line(pairs, true));
}

/// Returns the `resource create` command of a primitive, and a `resource utilization` command if it needs one.
Lines create_commands(const pugi::xml_node& primitive) {
  Lines lines{fmt::format("pcs resource create --no-default-ops --force -- {} {}", id_word(primitive),
                          shell_quote(to_string(edit::agent_of(primitive))))};
  add_pairs(lines, "  ", all_pairs(primitive, "instance_attributes"));
  const auto operations = sorted_operations(primitive);
  if (!operations.empty()) lines.emplace_back("  op");
  for (const auto& op : operations) {
    auto pairs = operation_pairs(op);
    const auto after_interval = pairs.begin() + (pairs.empty() ? 0 : 1);
    pairs.insert(after_interval, {"id", std::string(xml::attribute_or(op, "id"))});
    lines.push_back(fmt::format("    {} {}", xml::attribute_or(op, "name"), on_one_line(pairs, true)));
  }
  add_pairs(lines, "  meta ", all_pairs(primitive, "meta_attributes"));
  if (const auto parent = edit::parent_resource(primitive); std::string_view(parent.name()) == "bundle")
    lines.push_back(fmt::format("  bundle {}", id_word(parent)));
  Lines commands{command(lines)};
  if (const auto utilization = all_pairs(primitive, "utilization"); !utilization.empty())
    commands.push_back(command(
        {fmt::format("pcs resource utilization {}", id_word(primitive)), "  " + on_one_line(utilization, true)}));
  return commands;
}

std::string bundle_command(const pugi::xml_node& bundle) {
  const auto container = container_of(bundle);
  Lines lines{fmt::format("pcs resource bundle create {}", id_word(bundle)),
              fmt::format("  container {}", container.name())};
  add_pairs(lines, "    ", attributes_of(container));
  add_pairs(lines, "  network ", attributes_of(bundle.child("network")));
  for (const auto& port : bundle.child("network").children("port-mapping"))
    add_pairs(lines, "  port-map ", attributes_of(port));
  for (const auto& storage : bundle.child("storage").children("storage-mapping"))
    add_pairs(lines, "  storage-map ", attributes_of(storage));
  add_pairs(lines, "  meta ", all_pairs(bundle, "meta_attributes"));
  return command(lines);
}

std::string group_command(const pugi::xml_node& group) {
  Lines members;
  for (const auto& member : group.children("primitive")) members.push_back(id_word(member));
  return command({fmt::format("pcs resource group add {}", id_word(group)), "  " + join(members, " ")});
}

std::string clone_command(const pugi::xml_node& clone) {
  auto inner = clone.child("primitive");
  if (!inner) inner = clone.child("group");
  Lines lines{fmt::format("pcs resource clone {} {}", id_word(inner), id_word(clone))};
  add_pairs(lines, "  meta ", all_pairs(clone, "meta_attributes"));
  return command(lines);
}

/// Returns all elements with the tag `kind` in `resources`, at any depth.
std::vector<pugi::xml_node> all_of(const std::vector<pugi::xml_node>& resources, std::string_view kind) {
  std::vector<pugi::xml_node> found;
  for (const auto& resource : resources) {
    if (resource.name() == kind) found.push_back(resource);
    for (auto inner = xml::first_element(resource); inner; inner = xml::next_element(inner))
      for (const auto& deeper : all_of({inner}, kind)) found.push_back(deeper);
  }
  return found;
}

}  // namespace

std::string resource_commands(const std::vector<pugi::xml_node>& resources) {
  Lines commands;
  // Print the commands in dependency order: a bundle before its primitive, and a group or clone after its contents.
  for (const auto& bundle : all_of(resources, "bundle")) commands.push_back(bundle_command(bundle));
  auto primitives = all_of(resources, "primitive");
  std::stable_partition(primitives.begin(), primitives.end(), [](const auto& primitive) {
    return std::string_view(edit::parent_resource(primitive).name()) == "bundle";
  });
  for (const auto& primitive : primitives)
    for (auto& line : create_commands(primitive)) commands.push_back(std::move(line));
  for (const auto& group : all_of(resources, "group")) {
    commands.push_back(group_command(group));
    if (const auto meta = all_pairs(group, "meta_attributes"); !meta.empty())
      commands.push_back(
          command({fmt::format("pcs resource meta {}", id_word(group)), "  " + on_one_line(meta, true)}));
  }
  for (const auto* kind : {"clone", "master"})
    for (const auto& clone : all_of(resources, kind)) commands.push_back(clone_command(clone));
  return commands.empty() ? std::string() : join(commands, ";\n") + "\n";
}

}  // namespace relevo::cli::pcs
