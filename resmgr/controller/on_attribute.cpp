// Transient attributes on a node that is not in sync. Agents write them in probes and stops, so a write must not wait
// for the cluster: the node may have to finish that very operation before it can join.
#include "common/message/codes/cib.hpp"
#include "common/message/codes/controller.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/model/text_validation.hpp"

namespace relevo::controller {
namespace {
/// How long a plan waits after a private write that had to be stored in the CIB. Notifications take less time.
constexpr auto private_write_delay = std::chrono::seconds(30);

Error not_connected() { return {msg::controller::not_connected(), ErrorKind::try_again}; }
}  // namespace

void Controller::Impl::serve_own_attributes(Turn& turn) {
  if (!synced) return answer_without_cluster(turn);
  // A change that the partition cannot accept is refused at once during a local stop. An agent that waited for it
  // would delay the stop of its own resource.
  if (stopping_since && has_to_stop() && replica.quorum().quorate && !replica.may_change() &&
      !replica.takes_only_attributes())
    for (auto& refused : commands.refuse_changes(not_connected())) turn.out.replies.push_back(std::move(refused));
  // Writes that were answered locally are sent now. They override the replicated values until they have been applied.
  for (auto& write : own_attributes.take_unsent(name))
    commands.add(nobody, 0, Command{instance, 0, std::move(write)}, turn.now + settings.request_limit);
  if (!commands.has_attribute_write(nobody)) own_attributes.confirm_writes();
  own_attributes.update_from(replica.cib(), replica.uuid_of(self));
}

void Controller::Impl::answer_without_cluster(Turn& turn) {
  // Writes of this node's own transient attributes are applied locally and acknowledged. That is safe, because they
  // are sent to the cluster after the next sync.
  for (const auto& pending : commands.take_attribute_writes(name)) {
    const auto& write = std::get<AttributeRequest>(pending.command.what);
    own_attributes.write(write.name, write.value);
    reply(pending.connection, pending.request, Done{}, turn);
  }
  // Other requests normally wait for the sync. An agent that sent one would delay the stop of its own resource.
  const bool is_stopping = stopping_since && has_to_stop();
  const bool is_disconnected = !left_out.empty() || (!connected && !why_cut_off.empty());
  if (!is_stopping && !is_disconnected) return;
  const auto error = not_connected();
  for (auto& refused : commands.refuse_attribute_writes(error)) turn.out.replies.push_back(std::move(refused));
  if (!is_stopping) return;
  for (auto& refused : commands.refuse_unsent(error)) turn.out.replies.push_back(std::move(refused));
}

void Controller::Impl::reconcile_attributes(const Image& image) {
  // Other nodes can have changed this node's attributes unseen only if it has restarted or was not a member.
  const bool was_absent = std::ranges::find(image.seniority, me()) == image.seniority.end();
  if (!own_attributes.values() || (!own_attributes.is_restored() && !was_absent)) return;
  if (const auto cluster = cib::Document::parse(model::replace_invalid_bytes(image.cib)))
    own_attributes.reconcile(*cluster, node_uuid(*cluster, self, name));
}

void Controller::Impl::choose_visibility(AttributeRequest& write) const {
  const auto exists = [this](const std::string& stored_name) {
    return own_attributes.value(stored_name) || attributes::any_node_has(replica.cib(), stored_name);
  };
  // As in Pacemaker, the first write decides for all nodes and all later writes.
  // The tools of an earlier release would not find a private attribute, so none is created while one is a member.
  const bool creates =
      write.is_private && write.value && !exists(write.name) && replica.level() >= private_attributes_level;
  const auto stored_name = attributes::private_name(write.name);
  const bool is_private = creates || exists(stored_name);
  if (is_private) {
    write.name = stored_name;
    write.value = write.value.value_or("");  // the name stays private after a deletion
  }
  // Otherwise the write causes a plan. It has to wait, or a write in a notification would repeat that notification.
  const bool causes_plan = !is_private || replica.level() < private_attributes_level;
  if ((is_private || write.is_private) && causes_plan)
    write.delay = std::max<std::chrono::milliseconds>(write.delay, private_write_delay);
}

void Controller::Impl::add_cib(Snapshot& snapshot) const {
  const bool is_current = synced && !own_attributes.has_unconfirmed_writes();
  const bool has_agents = local.has_actives() || !local.is_quiet();
  const bool has_attributes = own_attributes.values() || own_attributes.has_unconfirmed_writes();
  const bool adds_local_state = !is_current && !name.empty() && (has_agents || has_attributes);
  if (!adds_local_state && !attributes::has_private(replica.cib())) {
    snapshot.cib = replica.cib().text();
    return;
  }
  auto cib = replica.cib().clone();
  if (adds_local_state) {
    const auto uuid = node_uuid(cib, self, name);
    // crm_attribute finds the node by its node_state, and a process that has not joined yet has no status section.
    if (!has_standing(cib, uuid)) set_standing(cib, uuid, name, Standing::process_gone);
    own_attributes.copy_to(cib, uuid);
    // No message reaches the replica of a node that is cut off. Its agents must still see what has happened here.
    if (!connected && !why_cut_off.empty()) {
      replace_history(cib, uuid, name, local.entries());
      // The replica still shows the quorum from before the disconnection.
      set_cib_attribute(cib, "have-quorum", "0");
    }
  }
  snapshot.private_attributes = attributes::take_private(cib);
  snapshot.cib = cib.text();
}

void Controller::Impl::report_repeating_plan(Turn& turn) {
  const std::string notice(cib::repeating_plan_notice);
  const auto known = own_attributes.value(notice);
  const auto action = leads() ? leader.repeating_action() : std::nullopt;
  // Each write causes a plan, so the notice keeps the first action that it named.
  if (known.has_value() == action.has_value()) return;
  own_attributes.write(notice, action ? std::optional(action->text()) : std::nullopt);
  if (action) turn.say(Level::warning, msg::cib::repeating_plan(*action));
}

}  // namespace relevo::controller
