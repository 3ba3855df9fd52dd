// Reconciles this node's transient attributes after a sync, names private attributes, and shows both to clients.
#include "resmgr/controller/node/attribute_rules.hpp"

#include <algorithm>

#include "common/message/codes/cib.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/model/text_validation.hpp"

namespace relevo::controller {
namespace {
/// How long a plan waits after a private write that had to be stored in the CIB. Notifications take less time.
constexpr auto private_write_delay = std::chrono::seconds(30);

/// Restores the private attributes that affect the plan, so that `relevo explain` agrees with the DC.
void show_interrupted_migrations(const Replica& replica, cib::Document& cib) {
  for (const auto& member : replica.seniority()) {
    const auto uuid = replica.uuid_of(member.node);
    for (const auto& [resource, source] : recorded_arrivals(replica.cib(), uuid))
      if (const auto node = replica.node_of(source); node && !replica.is_member(*node))
        attributes::set_transient(cib, uuid, arrival_attribute(resource), source);
  }
}

}  // namespace

void reconcile_attributes(const Image& image, const NodeView& node, OwnAttributes& own_attributes) {
  // Other nodes can have changed this node's attributes unseen only if it has restarted or was not a member.
  const bool was_absent = std::ranges::find(image.seniority, node.membership.me()) == image.seniority.end();
  if (!own_attributes.values() || (!own_attributes.is_restored() && !was_absent)) return;
  if (const auto cluster = cib::Document::parse(model::replace_invalid_bytes(image.cib)))
    own_attributes.reconcile(*cluster, node_uuid(*cluster, node.id(), node.name()));
}

void choose_visibility(AttributeRequest& write, const Replica& replica, const OwnAttributes& own_attributes) {
  const auto exists = [&](const std::string& stored_name) {
    return own_attributes.value(stored_name) || attributes::any_node_has(replica.cib(), stored_name);
  };
  // As in Pacemaker, the first write decides for all nodes and all later writes.
  const bool creates = write.is_private && write.value && !exists(write.name);
  const auto stored_name = attributes::private_name(write.name);
  const bool is_private = creates || exists(stored_name);
  if (is_private) {
    write.name = stored_name;
    write.value = write.value.value_or("");  // the name stays private after a deletion
  }
  // Otherwise the write causes a plan. It has to wait, or a write in a notification would repeat that notification.
  if (write.is_private && !is_private)
    write.delay = std::max<std::chrono::milliseconds>(write.delay, private_write_delay);
}

void add_cib(Snapshot& snapshot, const NodeView& node, const OwnAttributes& own_attributes) {
  const auto& replica = node.replica;
  const bool is_current = node.sync.is_synced() && !own_attributes.has_unconfirmed_writes();
  const bool has_agents = node.local.has_actives() || !node.local.is_quiet();
  const bool has_attributes = own_attributes.values() || own_attributes.has_unconfirmed_writes();
  const bool adds_local_state = !is_current && !node.name().empty() && (has_agents || has_attributes);
  snapshot.has_local_state = adds_local_state;
  if (!adds_local_state && !attributes::has_private(replica.cib())) {
    snapshot.cib = replica.cib().text();
    return;
  }
  auto cib = replica.cib().clone();
  if (adds_local_state) {
    const auto uuid = node_uuid(cib, node.id(), node.name());
    // crm_attribute finds the node by its node_state, and a process that has not joined yet has no status section.
    if (!has_standing(cib, uuid)) set_standing(cib, uuid, node.name(), Standing::process_gone);
    own_attributes.copy_to(cib, uuid);
    // No message reaches the replica of a node that is cut off. Its agents must still see what has happened here.
    if (!node.membership.is_connected() && !node.sync.offline_reason().empty()) {
      replace_history(cib, uuid, node.name(), node.local.entries());
      // The replica still shows the quorum from before the disconnection.
      set_cib_attribute(cib, "have-quorum", "0");
    }
  }
  snapshot.private_attributes = attributes::take_private(cib);
  show_interrupted_migrations(replica, cib);
  snapshot.cib = cib.text();
}

void report_repeating_plan(const std::optional<UserMessage>& action, OwnAttributes& own_attributes, Turn& turn) {
  const std::string notice(cib::repeating_plan_notice);
  const auto known = own_attributes.value(notice);
  // Each write causes a plan, so the notice keeps the first action that it named.
  if (known.has_value() == action.has_value()) return;
  own_attributes.write(notice, action ? std::optional(action->text()) : std::nullopt);
  if (action) turn.say(Level::warning, msg::cib::repeating_plan(*action));
}

}  // namespace relevo::controller
