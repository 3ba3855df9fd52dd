// Edits the nodelist, and the `two_node` option that depends on it.
#include "common/config/edit/node_list.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "common/base/ids.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/editor.hpp"
#include "common/config/edit/link_list.hpp"
#include "common/config/edit/section_options.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/membership.hpp"

namespace relevo::config {
namespace {

/// Returns the nodes of all `nodelist` sections. A file may repeat that section.
std::vector<const Section*> listed_nodes(const Section& root) {
  std::vector<const Section*> out;
  for (const auto* list : find_sections(root, "nodelist"))
    for (const auto& node : list->sections) out.push_back(&node);
  return out;
}

/// Adds or removes `two_node`, because a two-node cluster has its own quorum rule. Source: votequorum(5), "two_node".
/// A quorum device or auto_tie_breaker replaces that rule, and cannot be combined with it.
/// Also removes a witness, which needs exactly two nodes.
void adjust_two_node(Editor& editor, std::size_t node_count) {
  const auto quorum_sections = find_sections(editor.root(), "quorum");
  bool has_two_node = false;
  bool has_device = false;
  for (const auto* quorum : quorum_sections) {
    for (const auto& entry : quorum->entries) {
      if (entry.key != "two_node") continue;
      has_two_node = true;
      if (node_count != 2) editor.erase(entry.line);
    }
    for (const auto* device : find_sections(*quorum, "device"))
      if (node_count != 2 && option_of(*device, "model") == "witness")
        editor.erase(*device);
      else if (!option_of(*device, "model").empty())
        has_device = true;
  }
  const bool has_tie_breaker = parse_bool(options_at(editor.root(), "quorum")["auto_tie_breaker"]).value_or(false);
  if (node_count == 2 && !has_two_node && !has_device && !has_tie_breaker && !quorum_sections.empty())
    editor.append(*quorum_sections.back(), {"    two_node: 1"});
}

}  // namespace

std::string node_name(const Section& node) {
  auto name = option_of(node, "name");
  for (std::size_t link = 0; name.empty() && link < max_links; ++link)
    name = option_of(node, fmt::format("ring{}_addr", link));
  return name;
}

Result<std::string> add_node(std::string_view text, const std::string& name,
                             const std::vector<std::string>& addresses) {
  auto editor = Editor::parse(text, msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  const auto lists = find_sections(editor->root(), "nodelist");
  if (lists.empty()) return fail(ErrorKind::not_found, msg::hosts::nodelist_missing());
  const auto nodes = listed_nodes(editor->root());
  std::set<std::uint64_t> ids;
  for (const auto* node : nodes) {
    if (node_name(*node) == name) return fail(ErrorKind::exists, msg::hosts::node_exists(name));
    ids.insert(parse_uint(option_of(*node, "nodeid")).value_or(0));
  }
  std::uint64_t id = 1;
  while (ids.contains(id)) ++id;
  std::vector<std::string> lines = {"", "    node {"};
  // The addresses belong to the existing links in order. Validation reports any surplus address.
  auto numbers = links_in(text).value_or(LinkList{}).numbers;
  while (numbers.size() < addresses.size()) numbers.push_back(numbers.empty() ? 0 : numbers.back() + 1);
  for (std::size_t i = 0; i < addresses.size(); ++i)
    lines.push_back(fmt::format("        ring{}_addr: {}", numbers[i], addresses[i]));
  lines.push_back("        name: " + name);
  lines.push_back(fmt::format("        nodeid: {}", id));
  lines.emplace_back("    }");
  editor->append(*lists.back(), lines);
  adjust_two_node(*editor, nodes.size() + 1);
  return editor->text();
}

Result<std::string> remove_node(std::string_view text, const std::string& name) {
  auto editor = Editor::parse(text, msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  if (find_section(editor->root(), "nodelist") == nullptr)
    return fail(ErrorKind::not_found, msg::hosts::nodelist_missing());
  const auto nodes = listed_nodes(editor->root());
  const auto found = std::ranges::find_if(nodes, [&name](const Section* node) { return node_name(*node) == name; });
  if (found == nodes.end()) return fail(ErrorKind::not_found, msg::hosts::node_not_in_cluster(name));
  if (nodes.size() == 1) return fail(ErrorKind::invalid, msg::hosts::last_node(name));
  // add_node() writes an empty line before the section. Delete that line too.
  if (const auto previous = (*found)->line - 1; trim(editor->line(previous)).empty()) editor->erase(previous);
  editor->erase(**found);
  adjust_two_node(*editor, nodes.size() - 1);
  return editor->text();
}

Result<std::string> rename_node(std::string_view text, const std::string& old_name, const std::string& new_name) {
  auto editor = Editor::parse(text, msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  const Section* renamed = nullptr;
  for (const auto* node : listed_nodes(editor->root())) {
    if (node_name(*node) == new_name) return fail(ErrorKind::exists, msg::hosts::node_exists(new_name));
    if (node_name(*node) == old_name) renamed = node;
  }
  if (renamed == nullptr) return fail(ErrorKind::not_found, msg::hosts::node_not_in_cluster(old_name));
  for (const auto& entry : renamed->entries)
    if (entry.key == "name") editor->replace(entry.line, editor->indent(entry.line) + "name: " + new_name);
  if (option_of(*renamed, "name").empty()) editor->append(*renamed, {"        name: " + new_name});
  return editor->text();
}

Result<std::string> set_node_votes(std::string_view text, NodeId id, std::uint32_t votes) {
  auto editor = Editor::parse(text, msg::hosts::configuration().text());
  if (!editor) return pass(editor.error());
  for (const auto* node : listed_nodes(editor->root())) {
    if (node->name != "node" || parse_uint(option_of(*node, "nodeid")) != id.value) continue;
    std::optional<std::size_t> id_line, votes_line;
    for (const auto& entry : node->entries) {
      if (entry.key == "nodeid") id_line = entry.line;
      if (entry.key == "quorum_votes") votes_line = entry.line;
    }
    if (!id_line) continue;
    const auto line = fmt::format("{}quorum_votes: {}", editor->indent(*id_line), votes);
    if (votes_line)
      editor->replace(*votes_line, line);
    else
      editor->insert_before(*id_line + 1, {line});
    return editor->text();
  }
  return fail(ErrorKind::not_found, msg::membership::node_not_listed(id));
}

}  // namespace relevo::config
