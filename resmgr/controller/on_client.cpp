// The handlers of local clients. They validate each request and pass it to the part that answers it.
#include "common/message/codes/model.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/node/attribute_rules.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/secrets/parameters.hpp"

namespace relevo::controller {
namespace {

/// Validates the names and values in a request. A change of the CIB is validated when it is applied.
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
  if (const auto* ping = std::get_if<PingRequest>(&request))
    return ping->node.empty() ? Status{} : model::check_name(msg::model::node_name(), ping->node);
  const auto* attribute = std::get_if<AttributeRequest>(&request);
  if (attribute == nullptr) return {};
  if (!attribute->node.empty())
    if (auto ok = model::check_name(msg::model::node_name(), attribute->node); !ok) return ok;
  if (auto ok = model::check_name(msg::model::attribute_name(), attribute->name); !ok) return ok;
  return model::check_value(msg::model::attribute_value(), attribute->value.value_or(""));
}

}  // namespace

void Controller::Impl::on(ClientRequest&& input, Turn& turn) {
  const auto connection = input.connection;
  const auto id = input.id;
  if (auto* attribute = std::get_if<AttributeRequest>(&input.request))
    choose_visibility(*attribute, replica, own_attributes);
  if (auto ok = check_text(input.request); !ok) return turn.reply(connection, id, ok.error());
  // Rule P12 in docs/internals/safety.md. The sender refuses at once, and all members check again after the ordering.
  if (auto ok = sync.is_synced() ? replica.check_unclean_nodes_kept(input.request) : Status{}; !ok)
    return turn.reply(connection, id, ok.error());
  const auto command = [&](CommandQueue::Body body) { commands.submit(connection, id, std::move(body), turn.now); };
  if (std::holds_alternative<SnapshotRequest>(input.request)) {
    turn.reply(connection, id, snapshot());
  } else if (auto* apply = std::get_if<ApplyRequest>(&input.request)) {
    if (auto ok = check_watchdog_change(apply->change, watchdog_daemon, node_view()); !ok)
      return turn.reply(connection, id, ok.error());
    if (!secret_keys.empty()) secrets::reconcile_values(replica.cib(), apply->change);
    commands.submit_change(connection, id, std::move(apply->change), node_view(), turn);
  } else if (auto* cleanup = std::get_if<CleanupRequest>(&input.request)) {
    command(std::move(*cleanup));
  } else if (auto* attribute = std::get_if<AttributeRequest>(&input.request)) {
    if (attribute->node.empty()) attribute->node = membership.name();
    command(std::move(*attribute));
  } else if (auto* fence = std::get_if<FenceRequest>(&input.request)) {
    fence->origin = membership.name();
    fence->at = turn.wall;
    command(std::move(*fence));
  } else if (auto* forgotten = std::get_if<FenceCleanupRequest>(&input.request)) {
    command(std::move(*forgotten));
  } else if (auto* keys = std::get_if<SecretKeys>(&input.request)) {
    turn.reply(connection, id, share_secret_keys(std::move(*keys), turn));
  } else if (std::holds_alternative<WaitIdleRequest>(input.request)) {
    watchers.wait_for_idle(connection, id);
  } else if (std::holds_alternative<SubscribeRequest>(input.request)) {
    watchers.subscribe(connection, id, turn);
  } else if (auto* ping = std::get_if<PingRequest>(&input.request)) {
    if (ping->node.empty() || ping->node == membership.name()) return turn.reply(connection, id, Done{});
    node_queries.add(connection, id, std::move(ping->node));
  } else {
    turn.reply(connection, id, Done{});
    on(ShutdownRequested{}, turn);
  }
}

void Controller::Impl::on(ClientGone&& input, Turn&) {
  commands.client_gone(input.connection);
  node_queries.client_gone(input.connection);
  watchers.client_gone(input.connection);
}

}  // namespace relevo::controller
