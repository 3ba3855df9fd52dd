// What local clients ask for.
#include "common/message/codes/controller.hpp"
#include "common/message/codes/model.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/replica/attribute_changes.hpp"
#include "resmgr/model/text_validation.hpp"

namespace relevo::controller {
namespace {

Error membership_is_changing() { return {msg::controller::synchronizing(), ErrorKind::try_again}; }

/// Changes of the CIB are judged as XML where they are applied.
Status check_text(const Request& request) {
  if (const auto* cleanup = std::get_if<CleanupRequest>(&request)) {
    if (!cleanup->resource.empty())
      if (auto ok = model::check_name(msg::model::resource_name(), cleanup->resource); !ok) return ok;
    return cleanup->node.empty() ? Status{} : model::check_name(msg::model::node_name(), cleanup->node);
  }
  if (const auto* fence = std::get_if<FenceRequest>(&request)) {
    if (auto ok = model::check_name(msg::model::node_name(), fence->order.node); !ok) return ok;
    return fence->order.client.empty() ? Status{} : model::check_name(msg::model::client_name(), fence->order.client);
  }
  if (const auto* cleanup = std::get_if<FenceCleanupRequest>(&request))
    return cleanup->node.empty() ? Status{} : model::check_name(msg::model::node_name(), cleanup->node);
  const auto* attribute = std::get_if<AttributeRequest>(&request);
  if (attribute == nullptr) return {};
  if (!attribute->node.empty())
    if (auto ok = model::check_name(msg::model::node_name(), attribute->node); !ok) return ok;
  if (auto ok = model::check_name(msg::model::attribute_name(), attribute->name); !ok) return ok;
  return model::check_value(msg::model::attribute_value(), attribute->value.value_or(""));
}

Error no_quorum_error(const Replica& replica) {
  if (const auto peer = replica.peer_that_may_be_ahead(); peer && replica.quorum().quorate)
    return {msg::controller::peer_may_be_newer(replica.name_of(*peer)), ErrorKind::no_quorum};
  return {msg::controller::no_quorum(replica.quorum_reason()), ErrorKind::no_quorum};
}

}  // namespace

void Controller::Impl::on(ClientRequest&& input, Turn& turn) {
  const auto connection = input.connection;
  const auto id = input.id;
  if (auto* attribute = std::get_if<AttributeRequest>(&input.request)) choose_visibility(*attribute);
  if (auto ok = check_text(input.request); !ok) return reply(connection, id, ok.error(), turn);
  const auto command = [&](auto&& what) {
    commands.add(connection, id, Command{instance, 0, std::forward<decltype(what)>(what)},
                 turn.now + settings.request_limit);
  };
  if (std::holds_alternative<SnapshotRequest>(input.request)) {
    reply(connection, id, snapshot(), turn);
  } else if (auto* apply = std::get_if<ApplyRequest>(&input.request)) {
    if (apply->change.origin.empty()) apply->change.origin = name;
    if (apply->change.at.seconds == 0) apply->change.at = turn.wall;
    // Only this node checks the limits. A refusal after ordering would make replicas of different releases diverge.
    if (auto ok = cib::check_limits(replica.cib(), apply->change); !ok) {
      const bool may_be_stale = !synced && ok.error().kind != ErrorKind::invalid;
      return reply(connection, id, may_be_stale ? membership_is_changing() : ok.error(), turn);
    }
    if (const auto revoked = synced ? replica.revocations_without_votes(apply->change) : TicketRevocations{};
        !revoked.empty()) {
      for (const auto& [ticket, states] : revoked)
        revocations.try_emplace(ticket, states).first->second.after = states.after;
      return commands.add(connection, id, Command{instance, 0, std::move(apply->change)},
                          turn.now + settings.request_limit, false);
    }
    if (synced && replica.takes_only_attributes() && !changes_only_attributes(replica.cib(), apply->change))
      return reply(connection, id, no_quorum_error(replica), turn);
    command(std::move(apply->change));
  } else if (auto* cleanup = std::get_if<CleanupRequest>(&input.request)) {
    command(std::move(*cleanup));
  } else if (auto* attribute = std::get_if<AttributeRequest>(&input.request)) {
    if (attribute->node.empty()) attribute->node = name;
    command(std::move(*attribute));
  } else if (auto* fence = std::get_if<FenceRequest>(&input.request)) {
    fence->origin = name;
    fence->at = turn.wall;
    command(std::move(*fence));
  } else if (auto* forgotten = std::get_if<FenceCleanupRequest>(&input.request)) {
    command(std::move(*forgotten));
  } else if (std::holds_alternative<WaitIdleRequest>(input.request)) {
    idle_waiters.emplace_back(connection, id);
  } else if (std::holds_alternative<SubscribeRequest>(input.request)) {
    subscribers.insert(connection);
    reply(connection, id, Done{}, turn);
    turn.out.pushes.push_back(connection);
  } else if (std::holds_alternative<PingRequest>(input.request)) {
    reply(connection, id, Done{}, turn);
  } else {
    reply(connection, id, Done{}, turn);
    on(ShutdownRequested{}, turn);
  }
}

void Controller::Impl::on(ClientGone&& input, Turn&) {
  commands.client_gone(input.connection);
  subscribers.erase(input.connection);
  std::erase_if(idle_waiters, [&](const auto& waiter) { return waiter.first == input.connection; });
  std::erase_if(fence_waiters, [&](const auto& waiter) { return waiter.connection == input.connection; });
}

void Controller::Impl::send_commands(Turn& turn) {
  for (auto& late : commands.expire(turn.now)) {
    auto* error = std::get_if<Error>(&late.answer);
    if (const auto peer = replica.unfenced_peer(); peer && error != nullptr && error->kind == ErrorKind::try_again)
      *error = Error(msg::controller::peer_not_fenced(replica.name_of(*peer)), ErrorKind::try_again);
    turn.out.replies.push_back(std::move(late));
  }
  if (!synced) return;
  if (!revocations.empty() && replica.may_change())
    if (auto lost = lost_revocations(replica.cib(), std::exchange(revocations, {})); !lost.empty())
      commands.add(nobody, 0, Command{instance, 0, cib::Change{std::move(lost), name, "crm_ticket", "root", turn.wall}},
                   turn.now + settings.request_limit, false);
  const bool takes_attributes = replica.takes_only_attributes();
  if (!replica.quorum().quorate) {
    // Nothing else would come of sending it: every member refuses it where it is ordered. During the grace period it
    // waits instead, because an agent whose write fails would report a failure.
    if (!takes_attributes && !grace.is_running(turn.now))
      for (auto& refused : commands.refuse_changes(no_quorum_error(replica)))
        turn.out.replies.push_back(std::move(refused));
  } else if (replica.may_act() && replica.misses_memory()) {
    for (auto& refused : commands.refuse_changes({msg::controller::absent_node_may_be_newer(), ErrorKind::no_quorum}))
      turn.out.replies.push_back(std::move(refused));
  }
  publish_disk_error(turn);
  // With quorum but too few resource managers, changes wait for the others. The status belongs to every partition: what
  // its agents say of their resources, and what a person cleans up, counts there at once.
  for (auto& command : commands.take_unsent(replica.may_change() || takes_attributes)) {
    const bool is_change = std::holds_alternative<cib::Change>(command.what);
    const bool is_fence =
        std::holds_alternative<FenceRequest>(command.what) || std::holds_alternative<FenceCleanupRequest>(command.what);
    if (const auto older = replica.member_without_fencing(); is_fence && older) {
      Error refused{msg::controller::fence_needs_upgrade(*older), ErrorKind::unsupported};
      if (auto told = commands.finish(command.id, std::move(refused))) turn.out.replies.push_back(std::move(*told));
      continue;
    }
    // Level 0 reads to the last byte.
    if (auto* attribute = std::get_if<AttributeRequest>(&command.what); attribute != nullptr && replica.level() == 0)
      attribute->delay = {};
    send(command, turn, is_change ? groups::Guarantee::safe : groups::Guarantee::agreed);
  }
}

void Controller::Impl::answer_waiting(Turn& turn) {
  std::erase_if(turn.out.replies, [](const Reply& reply) { return reply.connection == nobody; });
  if (!synced || !replica.is_idle()) return;
  for (const auto& [connection, id] : idle_waiters) reply(connection, id, Done{}, turn);
  idle_waiters.clear();
}

void Controller::Impl::push_changes(Turn& turn) {
  if (subscribers.empty() || turn.now < next_push) return;
  auto mark = view_mark();
  if (mark == pushed_mark) return;
  pushed_mark = std::move(mark);
  next_push = turn.now + settings.push_spacing;
  turn.out.pushes.assign(subscribers.begin(), subscribers.end());
}

}  // namespace relevo::controller
