// Records that an absent node holds nothing, and decides for how long the table of nodes may say so.
// docs/internals/safety.md states the rules that this file cites.
#include <algorithm>

#include "common/base/assert.hpp"
#include "common/base/text.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/unit_notices.hpp"
#include "resmgr/controller/replica/erased_history.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/controller/replica/node_table.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/feature_level.hpp"
#include "resmgr/model/unfencing_attributes.hpp"
#include "resmgr/model/unmanaged_attribute.hpp"

namespace relevo::controller {
namespace {

bool shows_active_resource(op_history::NodeHistory history) {
  for (const auto resource : history.resources())
    if (op_history::may_be_active(resource)) return true;
  return false;
}

/// Clears the transient attributes of an absent node, except the named ones.
void clear_transient_except(cib::Document& document, const std::string& uuid,
                            const std::vector<std::string_view>& names, bool keeps_arrivals) {
  std::vector<std::pair<std::string_view, std::string>> kept;
  for (const auto name : names)
    if (auto value = attributes::transient(document, uuid, name)) kept.emplace_back(name, std::move(*value));
  if (keeps_arrivals)
    clear_transient_except_arrivals(document, uuid);
  else
    attributes::clear_transient(document, uuid);
  for (const auto& [name, value] : kept) attributes::set_transient(document, uuid, name, value);
}

}  // namespace

std::optional<Standing> NodeTable::standing_of(const SharedCib& cib, NodeId node) const {
  const auto uuid = uuid_of(cib, node);
  return has_standing(cib.document(), uuid) ? std::optional(standing(cib.document(), uuid)) : std::nullopt;
}

bool NodeTable::is_unclean(const SharedCib& cib, NodeId node) const {
  // Without fencing, a lost node counts as stopped after the guard time.
  if (is_member(node) || !cib.is_fencing_enabled()) return false;
  const auto known = standing_of(cib, node);
  // A node that has never been seen may have been running resources since before this cluster started.
  return known ? *known != Standing::left : cib::bool_option(cib.document(), "startup-fencing");
}

bool NodeTable::has_incomplete_history(const SharedCib& cib, NodeId node) const {
  const auto uuid = uuid_of(cib, node);
  return !recorded_arrivals(cib.document(), uuid).empty() ||
         attributes::transient(cib.document(), uuid, model::unknown_resources_attribute);
}

bool NodeTable::has_running_arrival(const SharedCib& cib, NodeId node) const {
  return std::ranges::any_of(recorded_arrivals(cib.document(), uuid_of(cib, node)),
                             [&](const auto& arrival) { return is_migration_running(cib.history(), arrival.first); });
}

bool NodeTable::has_expired_evidence(const SharedCib& cib, const Partition& partition, NodeId node) const {
  // Without fencing, a lost node counts as stopped too, and the history of its resources would no longer block them.
  if (!cib.is_fencing_enabled() || is_member(node) || standing_of(cib, node) != Standing::left) return false;
  // Rule P5. A live migration has outlasted the fence, so the resource may have arrived after the reboot. A second
  // fence by a watchdog would prove nothing, so that record stays until the node rejoins or is confirmed.
  if (!cib.has_watchdog() && has_incomplete_history(cib, node) && !has_running_arrival(cib, node)) return true;
  // Rule P2. The node can start and get quorum now, and this partition would not notice. A node in the Totem ring
  // shares this partition's lack of quorum, so its evidence expires only when it leaves the ring.
  return !partition.quorum.quorate && partition.can_minority_act() && !partition.contains(node);
}

std::vector<NodeId> NodeTable::nodes_without_resources(const SharedCib& cib, const Partition& partition) const {
  std::vector<NodeId> nodes;
  for (const auto& [node, name] : names_) {
    // A host in the ring can start its resource manager without a change of the ring.
    if (partition.contains(node) || standing_of(cib, node) != Standing::left) continue;
    // Only the history keeps a resource that the node has left running from starting elsewhere.
    const auto uuid = uuid_of(cib, node);
    if (!shows_active_resource(cib.history().node(uuid)) && !has_incomplete_history(cib, node) &&
        !attributes::transient(cib.document(), uuid, model::erased_history_attribute))
      nodes.push_back(node);
  }
  return nodes;
}

std::vector<std::string_view> NodeTable::notices_to_keep(const SharedCib& cib, NodeId node) const {
  // A member has the current configuration. A replica of release 0.4 keeps no notice, and all replicas must agree.
  if (standing_of(cib, node) == Standing::member || level() < model::level_of_0_5) return {};
  return {cib::missed_fencing_notice};
}

void NodeTable::mark_absent(SharedCib& cib, NodeId node, Standing standing) const {
  RELEVO_ASSERT(standing != Standing::left, "node {} counts as stopped without evidence", node);
  auto& document = cib.document();
  const auto uuid = uuid_of(cib, node);
  // The node keeps these resources running, even if they are managed again later.
  const auto unmanaged = attributes::transient(document, uuid, model::unmanaged_resources_attribute);
  // Once the node is absent, a missing history means that an administrator has confirmed the stop.
  if (unmanaged && standing_of(cib, node) == Standing::member)
    record_missing_histories(document, cib.history().node(uuid), uuid, *unmanaged);
  auto kept = notices_to_keep(cib, node);
  set_standing(document, uuid, name_of(node), standing);
  if (standing != Standing::lost) return;
  // Rule P8. Without fencing, only the erased history shows what a node in maintenance mode may keep running.
  // Rule P5. A node that has rebooted knows of a migration to it only from its arrival records.
  kept.insert(kept.end(), {model::erased_history_attribute, model::unmanaged_resources_attribute});
  clear_transient_except(document, uuid, kept, /*keeps_arrivals=*/true);
}

void NodeTable::mark_stopped(SharedCib& cib, NodeId node, Evidence evidence) const {
  const auto uuid = uuid_of(cib, node);
  // Only a fence overrules what the cluster knows about a node.
  RELEVO_ASSERT(evidence != Evidence::left_cleanly || !has_incomplete_history(cib, node), "rules P5 and P6: node {}",
                node);
  const bool is_first_knowledge = evidence == Evidence::never_started || evidence == Evidence::saved_departure;
  RELEVO_ASSERT(!is_first_knowledge || !standing_of(cib, node), "rule P3: node {}", node);
  auto kept = notices_to_keep(cib, node);
  set_standing(cib.document(), uuid, name_of(node), Standing::left);
  std::vector<std::string> copies;
  if (evidence == Evidence::left_cleanly && level() >= model::level_of_0_5)
    copies = cib::resources_of_manual_copies(
        cib.document(), attributes::transient(cib.document(), uuid, cib::unit_notice).value_or(""));
  // This evidence only repeats what a previous process knew about the node.
  if (evidence == Evidence::same_tenure) kept.push_back(model::erased_history_attribute);
  clear_transient_except(cib.document(), uuid, kept, evidence == Evidence::fenced_during_migration);
  // Rule P8. A shutdown does not stop what an administrator has started, so the history no longer proves a stop.
  // The scheduler then holds these resources until the node returns or an administrator confirms the stop.
  // The empty history still names the agent, by which the scheduler recognizes a renamed resource.
  for (const auto& id : copies)
    if (auto history = cib.history().find(uuid, id); !op_history::may_be_active(history))
      history.remove_if([](op_history::Entry) { return true; });
  record_missing_histories(cib.document(), cib.history().node(uuid), uuid, join(copies, " "));
}

void NodeTable::note_missed_fencing(SharedCib& cib) const {
  if (level() < model::level_of_0_5) return;
  for (const auto& [node, name] : names_) {
    if (is_member(node) || !standing_of(cib, node)) continue;
    if (cib.is_fencing_enabled())
      attributes::set_transient(cib.document(), uuid_of(cib, node), cib::missed_fencing_notice, "true");
    else
      attributes::remove_transient(cib.document(), uuid_of(cib, node), cib::missed_fencing_notice);
  }
}

}  // namespace relevo::controller
