// Builds the CIB operations for node attributes and node utilization, and lists their values.
#include "resmgr/edit/nodes.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/value_removal.hpp"

namespace relevo::edit {
namespace {

const char* tag_of(NodeBlock block) { return block == NodeBlock::attributes ? "instance_attributes" : "utilization"; }

}  // namespace

EditResult set_node_pairs(const EditContext& context, const std::string& node, NodeBlock block, const Pairs& pairs) {
  EditResult change;
  const auto found = find_node(context.document, node);
  if (!found) {
    change.add_error(found.error().reason);
    return change;
  }
  const std::string id(xml::attribute_or(*found, "id"));
  for (const auto& [name, value] : pairs) {
    // Every edit is computed from the unmodified document, so all edits choose the same ID for a missing set.
    const auto owner = cib::edit::node_pairs(context.document, id, tag_of(block));
    if (!value.empty() && block == NodeBlock::utilization && !parse_int(value))
      change.add_error(msg::edit::utilization_not_integer(name, value));
    else if (!value.empty())
      change.add(cib::edit::set_pair(context.document, owner, name, value));
    else if (cib::edit::pair_value(owner, name))
      change.add(removal_operations(owner.section, pairs_to_remove(*found, tag_of(block), {name}, change)));
    else if (block == NodeBlock::attributes && !context.force) {
      change.add_error(msg::edit::node_attribute_missing(name, xml::attribute_or(*found, "uname")));
      change.not_found = true;
    }
  }
  return change;
}

EditResult set_node_flag(const EditContext& context, const std::vector<std::string>& nodes,
                         const std::string& attribute, bool on) {
  EditResult change;
  for (const auto& name : nodes) {
    const auto node = find_node(context.document, name);
    if (!node) {
      change.add_error(node.error().reason);
      continue;
    }
    const std::string id(xml::attribute_or(*node, "id"));
    change.add(on ? cib::edit::set_node_attribute(context.document, id, attribute, "on")
                  : cib::edit::unset_node_attribute(context.document, id, attribute));
  }
  return change;
}

std::vector<NodePairs> node_pairs(const cib::Document& document, NodeBlock block, const std::string& node,
                                  const std::string& name) {
  std::vector<NodePairs> out;
  for (const auto& element : document.section("nodes").children("node")) {
    NodePairs one{std::string(xml::attribute_or(element, "uname")), {}};
    if (!node.empty() && one.node != node) continue;
    for (const auto& set : element.children(tag_of(block)))
      for (const auto& pair : set.children("nvpair"))
        if (name.empty() || xml::attribute_or(pair, "name") == name)
          one.pairs.emplace_back(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
    std::sort(one.pairs.begin(), one.pairs.end());
    if (!one.pairs.empty()) out.push_back(std::move(one));
  }
  std::sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.node < b.node; });
  return out;
}

}  // namespace relevo::edit
