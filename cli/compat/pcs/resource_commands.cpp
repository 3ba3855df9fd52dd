// Formats resources as the pcs commands that create them (--output-format cmd). resource_config.hpp is the header.
#include <algorithm>

#include <fmt/format.h>

#include "cli/compat/pcs/output_format.hpp"
#include "cli/compat/pcs/resource_config.hpp"
#include "cli/compat/pcs/resource_parts.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/clones.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::cli::pcs {
namespace {

using Lines = std::vector<std::string>;

std::string id_word(const pugi::xml_node& node) { return shell_quote(std::string(xml::attribute_or(node, "id"))); }

/// Joins the parts of a command with shell line continuations.
std::string command(const Lines& lines) { return join(lines, " \\\n"); }

void add_pairs(Lines& lines, const std::string& before, const TextPairs& pairs) {
  if (!pairs.empty()) lines.push_back(before + on_one_line(pairs, true));
}

void warn_not_exported(const pugi::xml_node& element) {
  print_warning(msg::resource_edit::not_exported(
      element.name(), xml::attribute_or(element, "id", xml::attribute_or(element, "id-ref"))));
}

/// Returns the values of the first set that has no rule or reference. The commands can create only one such set.
TextPairs exported_pairs(const pugi::xml_node& owner, const char* tag) {
  TextPairs pairs;
  for (const auto& set : owner.children(tag)) {
    if (pairs.empty() && !set.select_node("rule | descendant-or-self::*[@id-ref]"))
      pairs = sorted_pairs(set);
    else
      warn_not_exported(set);
  }
  return pairs;
}

/// Returns the commands that create a primitive with its operations and its utilization.
Lines create_commands(const pugi::xml_node& primitive) {
  const auto agent = edit::agent_of(primitive);
  const bool is_device = model::is_fence_class(agent.standard);
  const auto* family = is_device ? "stonith" : "resource";
  Lines lines{fmt::format("pcs {} create --no-default-ops --force -- {} {}", family, id_word(primitive),
                          shell_quote(is_device ? agent.type : to_string(agent)))};
  add_pairs(lines, "  ", exported_pairs(primitive, "instance_attributes"));
  if (const auto base = cib::ResourceView(primitive).template_element()) warn_not_exported(base);
  for (const auto& found :
       primitive.select_nodes("operations[@id-ref] | operations/op[@id-ref] | operations/op/meta_attributes"))
    warn_not_exported(found.node());
  auto operations = sorted_operations(primitive);
  std::erase_if(operations, [](const auto& op) { return !op.attribute("name"); });
  if (!operations.empty()) lines.emplace_back("  op");
  for (const auto& op : operations) {
    auto pairs = operation_pairs(op);
    const auto after_interval = pairs.begin() + (pairs.empty() ? 0 : 1);
    pairs.insert(after_interval, {"id", std::string(xml::attribute_or(op, "id"))});
    lines.push_back(fmt::format("    {} {}", shell_quote(op.attribute("name").value()), on_one_line(pairs, true)));
  }
  add_pairs(lines, "  meta ", exported_pairs(primitive, "meta_attributes"));
  if (const auto parent = edit::parent_resource(primitive); std::string_view(parent.name()) == "bundle")
    lines.push_back(fmt::format("  bundle {}", id_word(parent)));
  Lines commands{command(lines)};
  // `create` always adds a monitor.
  if (!primitive.child("operations").find_child_by_attribute("op", "name", "monitor"))
    commands.push_back(fmt::format("pcs {} op remove {} monitor", family, id_word(primitive)));
  if (const auto utilization = exported_pairs(primitive, "utilization"); !utilization.empty())
    commands.push_back(command(
        {fmt::format("pcs resource utilization {}", id_word(primitive)), "  " + on_one_line(utilization, true)}));
  return commands;
}

TextPairs mapping_options(const pugi::xml_node& mapping) {
  auto options = attributes_of(mapping);
  options.emplace_back("id", xml::attribute_or(mapping, "id"));
  return options;
}

std::string bundle_command(const pugi::xml_node& bundle) {
  const auto container = container_of(bundle);
  Lines lines{fmt::format("pcs resource bundle create {}", id_word(bundle)),
              fmt::format("  container {}", container.name())};
  add_pairs(lines, "    ", attributes_of(container));
  add_pairs(lines, "  network ", attributes_of(bundle.child("network")));
  for (const auto& port : bundle.child("network").children("port-mapping"))
    add_pairs(lines, "  port-map ", mapping_options(port));
  for (const auto& storage : bundle.child("storage").children("storage-mapping"))
    add_pairs(lines, "  storage-map ", mapping_options(storage));
  add_pairs(lines, "  meta ", exported_pairs(bundle, "meta_attributes"));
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
  const auto meta = exported_pairs(clone, "meta_attributes");
  edit::EditResult checked;
  edit::check_clone_options({cib::Document()}, inner, meta, metadata::ask_agent, checked);
  const bool needs_force = !checked.errors.empty() || clone.select_node(".//primitive[@class='stonith']");
  Lines lines{fmt::format("pcs resource clone {} {}{}", id_word(inner), id_word(clone), needs_force ? " --force" : "")};
  add_pairs(lines, "  meta ", meta);
  return command(lines);
}

/// Appends the commands for a resource and its contents. A bundle precedes its primitive, and a group or clone follows
/// its contents. Each resource is complete before the next one starts, which preserves their order in the CIB.
void append_resource_commands(const pugi::xml_node& resource, Lines& commands) {
  const std::string_view kind = resource.name();
  if (kind == "bundle") commands.push_back(bundle_command(resource));
  for (const auto& inner : resource.select_nodes("primitive | group")) append_resource_commands(inner.node(), commands);
  if (kind == "primitive") {
    for (auto& line : create_commands(resource)) commands.push_back(std::move(line));
  } else {
    for (const auto& set : resource.children("instance_attributes")) warn_not_exported(set);
  }
  if (kind == "group") {
    commands.push_back(group_command(resource));
    if (const auto meta = exported_pairs(resource, "meta_attributes"); !meta.empty())
      commands.push_back(
          command({fmt::format("pcs resource meta {}", id_word(resource)), "  " + on_one_line(meta, true)}));
  }
  if (kind == "clone" || kind == "master") commands.push_back(clone_command(resource));
  if (const auto text = resource.attribute("description"))
    commands.push_back(
        fmt::format("pcs cib element description -- {} {}", id_word(resource), shell_quote(text.value())));
}

}  // namespace

std::vector<std::string> resource_command_list(const std::vector<pugi::xml_node>& resources) {
  Lines commands;
  for (const auto& resource : resources) {
    // The commands for a listed parent already create this resource.
    const auto is_listed = [&](const pugi::xml_node& node) { return std::ranges::count(resources, node) != 0; };
    if (is_listed(resource.parent()) || is_listed(resource.parent().parent())) continue;
    if (resource.select_node("descendant-or-self::primitive[@template]"))
      warn_not_exported(resource);
    else
      append_resource_commands(resource, commands);
  }
  return commands;
}

std::string resource_commands(const std::vector<pugi::xml_node>& resources) {
  return command_list_text(resource_command_list(resources));
}

}  // namespace relevo::cli::pcs
