// Keeps the doubt in a transient attribute, whose value identifies the peer's process.
#include "resmgr/controller/proofs/storage_doubt.hpp"

#include <algorithm>

#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

std::string process_of(const NodeTable& nodes, NodeId node) {
  return std::to_string(nodes.incarnation_of(node).instance);
}

}  // namespace

bool has_storage_doubt(const cib::Document& cib, std::string_view uuid) {
  return attributes::transient(cib, uuid, model::storage_doubt_attribute).has_value();
}

void doubt_storage_access(SharedCib& cib, const NodeTable& nodes, const Partition& partition, bool peer_may_act) {
  if (!peer_may_act || !partition.is_alone() || nodes.members().size() != 1 || nodes.names().size() != 2) return;
  const auto self = nodes.uuid_of(cib, nodes.members().front().node);
  // An earlier doubt stays, because the peer's current process knows nothing about that time.
  if (!attributes::transient(cib.document(), self, model::unfenced_attribute) ||
      has_storage_doubt(cib.document(), self))
    return;
  for (const auto& [node, name] : nodes.names())
    if (nodes.is_unclean(cib, node))
      attributes::set_transient(cib.document(), self, model::storage_doubt_attribute, process_of(nodes, node));
}

void resolve_storage_doubts(SharedCib& cib, const NodeTable& nodes) {
  for (const auto& member : nodes.members()) {
    const auto process =
        attributes::transient(cib.document(), nodes.uuid_of(cib, member.node), model::storage_doubt_attribute);
    const auto is_that_process = [&](const groups::Member& other) { return process == process_of(nodes, other.node); };
    if (std::ranges::any_of(nodes.members(), is_that_process)) end_storage_doubt(cib, nodes, member.node);
  }
}

void act_on_storage_doubt(SharedCib& cib, const NodeTable& nodes, NodeId node,
                          const executor::OperationResult& result) {
  const auto& operation = result.operation;
  if ((operation.task != "start" && operation.task != "promote") || !is_failure(result)) return;
  const auto uuid = nodes.uuid_of(cib, node);
  if (nodes.level() < recovery_level || !has_storage_doubt(cib.document(), uuid)) return;
  // An unclean peer may be running the resources, and the unfencing would undo its fence of this node.
  if (!nodes.has_unclean_node(cib)) attributes::remove_transient(cib.document(), uuid, model::unfenced_attribute);
}

void end_storage_doubt(SharedCib& cib, const NodeTable& nodes, NodeId node) {
  // A member of the previous release would keep the attribute, and the replicas would differ.
  if (nodes.level() >= recovery_level)
    attributes::remove_transient(cib.document(), nodes.uuid_of(cib, node), model::storage_doubt_attribute);
}

}  // namespace relevo::controller
