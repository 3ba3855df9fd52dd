// Keeps an edit of the CIB from replacing a fence (rule P12 in docs/internals/safety.md).
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/node_table.hpp"

namespace relevo::controller {
namespace {

/// The node's attributes may change. Taking a hung node out of maintenance mode is one way to have it fenced.
bool is_same_node(const pugi::xml_node& before, const pugi::xml_node& after) {
  return xml::attribute_or(before, "uname") == xml::attribute_or(after, "uname") &&
         xml::attribute_or(before, "type", "member") == xml::attribute_or(after, "type", "member");
}

}  // namespace

bool NodeTable::has_unclean_node(const SharedCib& cib) const {
  return std::ranges::any_of(names_, [&](const auto& entry) { return is_unclean(cib, entry.first); });
}

Status NodeTable::check_unclean_nodes_kept(const SharedCib& cib, const cib::Document& after, bool has_status) const {
  const auto& before = cib.document();
  for (const auto& [node, name] : names_) {
    if (!is_unclean(cib, node)) continue;
    const auto uuid = uuid_of(cib, node);
    // Without its entry the node would be added again as one that has never run a resource.
    const auto entry = xml::child(before.section("nodes"), "node", uuid);
    const bool keeps_entry = !entry || is_same_node(entry, xml::child(after.section("nodes"), "node", uuid));
    // Its state says that it must be fenced, and its history says which resources wait for that.
    const bool keeps_state =
        !has_status || xml::equal(attributes::node_state(before, uuid), attributes::node_state(after, uuid));
    if (!keeps_entry || !keeps_state) return fail(ErrorKind::invalid, msg::controller::node_is_unclean(name));
  }
  return {};
}

}  // namespace relevo::controller
