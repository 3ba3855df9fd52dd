// Transient attributes on a node that is not in sync. Agents write them in probes and stops, so a write must not wait
// for the cluster: the node may have to finish that very operation before it can join.
#include "resmgr/controller/impl.hpp"
#include "resmgr/model/text_rule.hpp"

namespace relevo::controller {

void Controller::Impl::serve_own_attributes(Turn& turn) {
  if (!synced) return answer_without_cluster(turn);
  for (auto& write : own_attributes.take_unsent(name))
    commands.add(nobody, 0, Command{instance, 0, std::move(write)}, turn.now + settings.request_limit);
  if (!commands.has_attribute_write(nobody)) own_attributes.confirm_writes();
  own_attributes.follow(replica.cib(), replica.uuid_of(self));
}

void Controller::Impl::answer_without_cluster(Turn& turn) {
  for (const auto& pending : commands.take_attribute_writes(name)) {
    const auto& write = std::get<AttributeRequest>(pending.command.what);
    own_attributes.write(write.name, write.value);
    reply(pending.connection, pending.request, Done{}, turn);
  }
  // Other requests normally wait for the sync. An agent that sent one would delay the stop of its own resource.
  const bool is_stopping = stopping_since && has_to_stop();
  const bool is_disconnected = !left_out.empty() || (!connected && !why_cut_off.empty());
  if (!is_stopping && !is_disconnected) return;
  const Error error{"this node is not connected to the cluster: try again later, or on another node",
                    ErrorKind::try_again};
  for (auto& refused : commands.refuse_attribute_writes(error)) turn.out.replies.push_back(std::move(refused));
  if (!is_stopping) return;
  for (auto& refused : commands.refuse_changes(error)) turn.out.replies.push_back(std::move(refused));
}

void Controller::Impl::reconcile_attributes(const Image& image) {
  const bool was_absent = std::ranges::find(image.seniority, me()) == image.seniority.end();
  if (!own_attributes.values() || (!own_attributes.is_restored() && !was_absent)) return;
  if (const auto cluster = cib::Document::parse(model::readable(image.cib)))
    own_attributes.reconcile(*cluster, node_uuid(*cluster, self, name));
}

std::string Controller::Impl::cib_for_clients() const {
  const bool is_current = synced && !own_attributes.has_unconfirmed_writes();
  const bool has_agents = local.has_actives() || !local.is_quiet();
  const bool has_attributes = own_attributes.values() || own_attributes.has_unconfirmed_writes();
  if (is_current || name.empty() || (!has_agents && !has_attributes)) return replica.cib().text();
  auto cib = replica.cib().clone();
  const auto uuid = node_uuid(cib, self, name);
  // crm_attribute finds the node by its node_state, and a process that has not joined yet has no status section.
  if (!has_standing(cib, uuid)) set_standing(cib, uuid, name, Standing::process_gone);
  own_attributes.copy_to(cib, uuid);
  return cib.text();
}

}  // namespace relevo::controller
