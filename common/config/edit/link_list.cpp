// Edits the `ringN_addr` entries and the `interface` sections.
#include "common/config/edit/link_list.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/edit/editor.hpp"
#include "common/config/edit/node_list.hpp"
#include "common/config/edit/section_options.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::config {
namespace {

constexpr std::uint64_t link_number_limit = 8;

std::string address_key(std::uint64_t number) { return fmt::format("ring{}_addr", number); }

/// Leaves one `key: value` line in a section. An empty value removes the key.
void set_entry(Editor& editor, const Section& section, const std::string& key, const std::string& value,
               std::string_view indent) {
  std::size_t position = section.line + 1;
  bool is_found = false;
  for (const auto& entry : section.entries) {
    // Insert a new address after the existing addresses.
    if (!is_found && entry.key.starts_with("ring") && key.starts_with("ring")) position = entry.line + 1;
    if (entry.key != key) continue;
    editor.erase(entry.line);
    position = entry.line;
    is_found = true;
  }
  if (!value.empty()) editor.insert_before(position, {fmt::format("{}{}: {}", indent, key, value)});
}

/// Returns the `interface` sections of a link. A section without `linknumber` is link 0. Source: corosync.conf(5).
std::vector<const Section*> interfaces_of(const Section& root, std::uint64_t number) {
  auto sections = sections_at(root, "totem.interface");
  std::erase_if(sections, [number](const Section* section) {
    const auto former_key = parse_uint(option_of(*section, "ringnumber")).value_or(0);
    return parse_uint(option_of(*section, "linknumber")).value_or(former_key) != number;
  });
  return sections;
}

void set_link_options(Editor& editor, const Section& totem, const LinkChange& change) {
  const auto known = interfaces_of(editor.root(), change.number);
  for (const auto* section : known)
    for (const auto& [name, value] : change.options) set_entry(editor, *section, name, value, "        ");
  if (!known.empty()) return;
  std::vector<std::string> lines = {"    interface {", fmt::format("        linknumber: {}", change.number)};
  for (const auto& [name, value] : change.options)
    if (!value.empty()) lines.push_back(fmt::format("        {}: {}", name, value));
  lines.emplace_back("    }");
  if (lines.size() == 3) return;  // no option has a value, so the section is not needed
  editor.prepend(totem, lines);
}

/// Sets an explicit transport to knet for any link other than 0, so that the file stays valid for Corosync. Corosync
/// supports several links only with knet. Relevo treats all transports alike.
void adjust_transport(Editor& editor, const Section& totem, std::uint64_t number) {
  if (number > 0 && !option_of(totem, "transport").empty()) set_entry(editor, totem, "transport", "knet", "    ");
}

/// A node without `name` or `nodeid` gets them from its first address. This function writes them into the file before
/// the address of link `number` is set or removed, because the node would otherwise become a different node.
void keep_identity(Editor& editor, std::string_view text, const Section& node, std::uint64_t number) {
  for (std::uint64_t lower = 0; lower < number; ++lower)
    if (!option_of(node, address_key(lower)).empty()) return;
  const auto name = node_name(node);
  if (option_of(node, "name").empty()) editor.append(node, {"        name: " + name});
  if (!option_of(node, "nodeid").empty()) return;
  if (const auto config = parse_cluster_config(text, ""))
    for (const auto& parsed : config->nodes)
      if (parsed.name == name) editor.append(node, {fmt::format("        nodeid: {}", parsed.id)});
}

LinkList links_of(const Section& root) {
  LinkList links;
  std::set<std::uint64_t> numbers;
  for (const auto* node : sections_at(root, "nodelist.node")) {
    links.nodes.push_back(node_name(*node));
    for (std::uint64_t number = 0; number < link_number_limit; ++number)
      if (!option_of(*node, address_key(number)).empty()) numbers.insert(number);
  }
  links.numbers.assign(numbers.begin(), numbers.end());
  return links;
}

}  // namespace

Result<LinkList> links_in(std::string_view text) {
  const auto root = parse_sections(text, msg::hosts::configuration().text());
  if (!root) return pass(root.error());
  const auto* nodelist = find_section(*root, "nodelist");
  if (nodelist == nullptr) return fail(ErrorKind::not_found, msg::hosts::nodelist_missing());
  return links_of(*root);
}

Result<std::string> change_link(std::string_view text, const LinkChange& change) {
  auto editor = Editor::parse(text, msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  const auto* nodelist = find_section(editor->root(), "nodelist");
  if (nodelist == nullptr) return fail(ErrorKind::not_found, msg::hosts::nodelist_missing());
  const auto names = links_of(editor->root()).nodes;
  for (const auto& [name, address] : change.addresses)
    if (std::ranges::find(names, name) == names.end())
      return fail(ErrorKind::not_found, msg::hosts::node_not_in_cluster(name));
  for (const auto* node : sections_at(editor->root(), "nodelist.node")) {
    const auto wanted = change.addresses.find(node_name(*node));
    if (wanted == change.addresses.end()) continue;
    set_entry(*editor, *node, address_key(change.number), wanted->second, "        ");
    keep_identity(*editor, text, *node, change.number);
  }
  const auto totems = find_sections(editor->root(), "totem");
  if (!totems.empty()) set_link_options(*editor, *totems.front(), change);
  for (const auto* totem : totems) adjust_transport(*editor, *totem, change.number);
  return editor->text();
}

Result<std::string> remove_link(std::string_view text, std::uint64_t number) {
  auto editor = Editor::parse(text, msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  const auto* nodelist = find_section(editor->root(), "nodelist");
  if (nodelist == nullptr) return fail(ErrorKind::not_found, msg::hosts::nodelist_missing());
  const auto numbers = links_of(editor->root()).numbers;
  if (std::ranges::find(numbers, number) == numbers.end())
    return fail(ErrorKind::not_found, msg::hosts::link_missing(number));
  if (numbers.size() == 1) return fail(ErrorKind::invalid, msg::hosts::last_link(number));
  for (const auto* node : sections_at(editor->root(), "nodelist.node")) {
    for (const auto& entry : node->entries)
      if (entry.key == address_key(number)) editor->erase(entry.line);
    keep_identity(*editor, text, *node, number);
  }
  for (const auto* section : interfaces_of(editor->root(), number)) editor->erase(*section);
  return editor->text();
}

}  // namespace relevo::config
