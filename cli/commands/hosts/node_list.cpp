// Edits the nodelist and the `two_node` option of a configuration line by line.
#include "cli/commands/hosts/node_list.hpp"

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/config/syntax.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::cli::hosts {
namespace {

/// The positions of the nodes and the quorum settings in the text. Line numbers start at 0.
struct Layout {
  struct Node {
    std::string name;
    std::uint64_t id = 0;
    std::size_t begin = 0, end = 0;  ///< the first line of the section, and the line after its last
  };
  std::vector<Node> nodes;
  std::size_t list_end = 0;  ///< the closing brace of the nodelist
  std::optional<std::size_t> two_node, quorum_end;
  bool has_device = false;  ///< a quorum device is configured
};

std::string value_of(const config::Section& section, std::string_view key) {
  for (const auto& entry : section.entries)
    if (entry.key == key) return entry.value;
  return {};
}

Result<Layout> parse_layout(const std::string& text, const std::vector<std::string>& lines) {
  const auto file = config::parse_sections(text, msg::hosts::configuration().text());
  if (!file) return pass(file.error());
  Layout out;
  bool found = false;
  for (const auto& section : file->sections) {
    if (section.name == "quorum") {
      out.quorum_end = closing_line(lines, section.line - 1);
      for (const auto& entry : section.entries)
        if (entry.key == "two_node") out.two_node = entry.line - 1;
      for (const auto& inner : section.sections)
        if (inner.name == "device" && !value_of(inner, "model").empty()) out.has_device = true;
    }
    if (section.name != "nodelist") continue;
    found = true;
    out.list_end = closing_line(lines, section.line - 1);
    for (const auto& node : section.sections) {
      auto name = value_of(node, "name");
      if (name.empty()) name = value_of(node, "ring0_addr");
      out.nodes.push_back({std::move(name), parse_uint(value_of(node, "nodeid")).value_or(0), node.line - 1,
                           closing_line(lines, node.line - 1) + 1});
    }
  }
  if (!found) return fail(ErrorKind::not_found, msg::hosts::nodelist_missing());
  return out;
}

/// Adds or removes `two_node`, because a two-node cluster has its own quorum rule. Source: votequorum(5), "two_node".
/// A quorum device replaces that rule, and the two cannot be combined.
void adjust_two_node(std::vector<std::string>& lines, const Layout& layout, std::size_t nodes) {
  if (nodes == 2 && !layout.two_node && !layout.has_device && layout.quorum_end)
    lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(*layout.quorum_end), "    two_node: 1");
  if (nodes != 2 && layout.two_node) lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(*layout.two_node));
}

}  // namespace

std::size_t closing_line(const std::vector<std::string>& lines, std::size_t line) {
  int depth = 0;
  for (; line < lines.size(); ++line) {
    const auto text = trim(lines[line]);
    if (text.starts_with('#')) continue;
    depth += text.ends_with('{') ? 1 : text == "}" ? -1 : 0;
    if (depth == 0) break;
  }
  return line;
}

Result<std::string> add_node(const std::string& text, const std::string& name,
                             const std::vector<std::string>& addresses) {
  auto lines = split(text, '\n');
  auto layout = parse_layout(text, lines);
  if (!layout) return pass(layout.error());
  std::set<std::uint64_t> ids;
  for (const auto& node : layout->nodes) {
    if (node.name == name) return fail(ErrorKind::exists, msg::hosts::node_exists(name));
    ids.insert(node.id);
  }
  std::uint64_t id = 1;
  while (ids.contains(id)) ++id;
  std::vector<std::string> node = {"", "    node {"};
  for (std::size_t i = 0; i < addresses.size(); ++i)
    node.push_back(fmt::format("        ring{}_addr: {}", i, addresses[i]));
  node.push_back("        name: " + name);
  node.push_back(fmt::format("        nodeid: {}", id));
  node.emplace_back("    }");
  const bool is_quorum_after_list = layout->quorum_end && *layout->quorum_end > layout->list_end;
  // Make the later edit first, so that the line numbers of the earlier one remain valid.
  if (is_quorum_after_list) adjust_two_node(lines, *layout, layout->nodes.size() + 1);
  lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(layout->list_end), node.begin(), node.end());
  if (!is_quorum_after_list) adjust_two_node(lines, *layout, layout->nodes.size() + 1);
  return relevo::join(lines, "\n");
}

Result<std::string> remove_node(const std::string& text, const std::string& name) {
  auto lines = split(text, '\n');
  auto layout = parse_layout(text, lines);
  if (!layout) return pass(layout.error());
  const auto found =
      std::find_if(layout->nodes.begin(), layout->nodes.end(), [&](const auto& node) { return node.name == name; });
  if (found == layout->nodes.end()) return fail(ErrorKind::not_found, msg::hosts::node_not_in_cluster(name));
  if (layout->nodes.size() == 1) return fail(ErrorKind::invalid, msg::hosts::last_node(name));
  const bool is_quorum_after_list = layout->quorum_end && *layout->quorum_end > layout->list_end;
  if (is_quorum_after_list) adjust_two_node(lines, *layout, layout->nodes.size() - 1);
  auto begin = found->begin;
  if (begin > 0 && trim(lines[begin - 1]).empty()) --begin;
  lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(begin),
              lines.begin() + static_cast<std::ptrdiff_t>(found->end));
  if (!is_quorum_after_list) adjust_two_node(lines, *layout, layout->nodes.size() - 1);
  return relevo::join(lines, "\n");
}

}  // namespace relevo::cli::hosts
