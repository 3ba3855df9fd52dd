// Replays a patch on a document with comments to find the number of elements before each position.
#include "resmgr/cib/offline/patch_comments.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/text.hpp"
#include "common/xml/encoding.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"

namespace relevo::cib::offline {
namespace {

/// The last step of the path of a comment. The attribute `position` selects the comment among all children.
constexpr std::string_view comment_step = "/comment";

bool is_comment(const pugi::xml_node& node) { return node.type() == pugi::node_comment; }

bool has_operation(const pugi::xml_node& change, std::string_view name) {
  return xml::attribute_or(change, "operation") == name;
}

bool deletes_comment(const pugi::xml_node& change) {
  return has_operation(change, "delete") && change.attribute("position") &&
         xml::attribute_or(change, "path").ends_with(comment_step);
}

bool creates_comment(const pugi::xml_node& change) {
  return has_operation(change, "create") && is_comment(change.first_child()) && !xml::first_element(change);
}

std::uint64_t position_of(const pugi::xml_node& change) {
  return parse_uint(xml::attribute_or(change, "position")).value_or(UINT64_MAX);
}

/// Returns the element or comment that the change refers to, or an empty node.
pugi::xml_node changed_node(const pugi::xml_node& tree, const pugi::xml_node& change) {
  auto path = xml::attribute_or(change, "path");
  if (deletes_comment(change)) path.remove_suffix(comment_step.size());
  const auto found = xml::select(tree.root(), path);
  if (!found || found->empty()) return {};
  if (!deletes_comment(change)) return found->front();
  auto child = found->front().first_child();
  for (auto remaining = position_of(change); child && remaining > 0; --remaining) child = child.next_sibling();
  return is_comment(child) ? child : pugi::xml_node();
}

/// Returns the element among whose children the change creates or moves a node. It is empty for other changes.
pugi::xml_node receiving_parent(const pugi::xml_node& tree, const pugi::xml_node& change) {
  if (has_operation(change, "move")) return changed_node(tree, change).parent();
  return has_operation(change, "create") ? changed_node(tree, change) : pugi::xml_node();
}

/// Subtracts the preceding comments from the positions of the creations and moves in one parent.
void subtract_comments(const pugi::xml_node& parent, std::vector<pugi::xml_node>& changes) {
  std::set<pugi::xml_node> moved;
  for (const auto& change : changes)
    if (has_operation(change, "move")) moved.insert(changed_node(parent, change));
  std::ranges::stable_sort(changes, {}, position_of);
  auto next = parent.first_child();
  std::uint64_t passed = 0, comments = 0;
  for (const auto& change : changes) {
    const auto position = position_of(change);
    for (; next && passed < position; next = next.next_sibling()) {
      if (!moved.contains(next)) ++passed;
      if (is_comment(next)) ++comments;
    }
    change.attribute("position").set_value(position - std::min(position, comments));
    ++passed;
    if (creates_comment(change)) ++comments;
  }
}

}  // namespace

Result<std::unique_ptr<pugi::xml_document>> parse_with_comments(std::string_view text) {
  auto tree = xml::parse(text);
  if (!tree) return tree;
  const auto utf8 = xml::converted_to_utf8(text);
  if (utf8) text = *utf8;
  if (text.find("<!--") != std::string_view::npos)
    (*tree)->load_buffer(text.data(), text.size(), pugi::parse_default | pugi::parse_comments, pugi::encoding_utf8);
  return tree;
}

void remove_comments(pugi::xml_node node) {
  for (auto child = node.first_child(); child;) {
    const auto next = child.next_sibling();
    if (is_comment(child))
      node.remove_child(child);
    else
      remove_comments(child);
    child = next;
  }
}

bool counts_comments(const pugi::xml_node& patch) {
  return patch.attribute("digest") || patch.find_child(deletes_comment) || patch.find_child(creates_comment);
}

void convert_to_element_positions(pugi::xml_node patch, const pugi::xml_node& original) {
  pugi::xml_document tree;
  tree.append_copy(original);
  const std::vector<pugi::xml_node> changes(patch.children("change").begin(), patch.children("change").end());
  // The position of a deleted comment refers to the children that the earlier deletions have left.
  for (const auto& change : changes)
    if (has_operation(change, "delete"))
      if (const auto node = changed_node(tree, change)) node.parent().remove_child(node);
  std::map<pugi::xml_node, std::vector<pugi::xml_node>> by_parent;
  for (const auto& change : changes)
    if (const auto parent = receiving_parent(tree, change)) by_parent[parent].push_back(change);
  for (auto& [parent, insertions] : by_parent) subtract_comments(parent, insertions);
  for (const auto& change : changes)
    if (deletes_comment(change) || creates_comment(change)) patch.remove_child(change);
  remove_comments(patch);
}

void add_comment_deletions(pugi::xml_node patch, const pugi::xml_node& original) {
  if (!original.find_node(is_comment)) return;
  const auto first_change = patch.child("change");
  std::set<pugi::xml_node> visited;
  for (auto change = first_change; change; change = change.next_sibling("change")) {
    const auto parent = receiving_parent(original, change);
    if (!visited.insert(parent).second) continue;
    std::size_t position = 0;
    for (const auto& child : parent.children()) {
      if (!is_comment(child)) {
        ++position;
        continue;
      }
      auto deletion = patch.insert_child_before("change", first_change);
      xml::set_attribute(deletion, "operation", "delete");
      xml::set_attribute(deletion, "path", xml::path_of(parent).append(comment_step));
      xml::set_attribute(deletion, "position", std::to_string(position));
    }
  }
}

}  // namespace relevo::cib::offline
