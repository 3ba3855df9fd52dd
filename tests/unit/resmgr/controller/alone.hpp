// A test fixture that runs one controller with scripted inputs and a simulated clock.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/controller/controller.hpp"
#include "resmgr/model/ocf.hpp"
#include "tests/support/active_changes.hpp"

namespace relevo::controller::testing {

/// The controller of the only running node. Its multicasts are delivered back to it while `connected` is true.
/// The other members record its outputs.
struct Alone {
  Controller core;
  Instant now = Instant{} + std::chrono::hours(1);
  std::vector<Reply> replies;
  std::vector<ExecutorCommand> commands;
  std::optional<Persist> persist;
  std::vector<std::set<std::string>> unmanaged;  ///< each reported set of unmanaged resources, oldest first
  std::vector<std::string> left_running;
  std::vector<alerts::Call> alerts;
  RestartState saved;  ///< the state that a restarted process would receive
  std::vector<executor::Operation> actives;
  std::string log;
  Output last;
  bool joined = false, left = false, exited = false, pinged = false, dropped_addresses = false;
  bool connected = true;
  groups::Member me{NodeId(1), 1};

  Output feed(Input input) {
    last = core.step(std::move(input), now, WallTime{1700000000});
    auto& out = last;
    for (auto& reply : out.replies) replies.push_back(reply);
    for (auto& command : out.commands) commands.push_back(command);
    if (out.persist) persist = out.persist;
    if (out.restart_state) saved = *out.restart_state;
    apply_active_changes(actives, out.remember);
    for (const auto& line : out.notes) log += line.message.text() + "\n";
    joined = joined || out.join;
    exited = exited || out.exit;
    left = left || out.leave;
    pinged = pinged || out.ping;
    for (auto& call : out.alerts) alerts.push_back(call);
    dropped_addresses = dropped_addresses || out.drop_addresses;
    if (out.unmanaged) unmanaged.push_back(*out.unmanaged);
    if (out.exit) left_running = out.left_running;
    auto result = out;
    for (auto& m : result.multicasts)
      if (connected) feed(groups::GroupMessage{group_name, me, m.guarantee, m.payload});
    return result;
  }

  void start(std::vector<executor::Operation> remembered = {}) {
    Started started;
    started.instance = 42;
    started.remembered = std::move(remembered);
    feed(std::move(started));
    feed(FailureGrace{{}, {}, false});  // safe_fencing_test.cpp has the cases with a grace period
    feed(Connected{NodeId(1), 1, {{NodeId(1), "n1"}}});
    feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1)}});
  }
  void quorum(bool quorate, bool in_doubt = false) {
    QuorumView view;
    view.ring = {NodeId(1), 4};
    view.in_doubt = in_doubt;
    view.quorate = quorate;
    view.quorum = view.total_votes = 1;
    view.members = {NodeId(1)};
    view.votes = {1};
    view.reason = quorate ? "enough" : "too few votes";
    feed(view);
  }
  void view() { feed(groups::GroupView{group_name, {NodeId(1), 4}, {me}, {me}, {}, groups::Reason::join, {}}); }
  void stored() {
    while (persist) {
      const auto ticket = persist->ticket;
      persist.reset();
      feed(Stored{ticket, {}});
    }
  }
  void ask(std::uint64_t id, Request request) { feed(ClientRequest{ConnectionId(1), id, std::move(request)}); }
  void pass(Duration time) {
    const auto end = now + time;
    while (now < end) {
      now = std::min(end, std::max(now + std::chrono::milliseconds(1), core.next_deadline().value_or(end)));
      feed(Tick{});
    }
  }
  /// Returns the urgent executor commands since the last call, such as "demote db, stop db". Discards other commands.
  std::string urgent() {
    std::string text;
    for (const auto& command : std::exchange(commands, {}))
      if (const auto* order = std::get_if<Execute>(&command); order != nullptr && order->urgent) {
        text += (text.empty() ? "" : ", ") + order->operation.task + " " + order->operation.resource;
        orders[order->operation.task + " " + order->operation.resource] = order->operation;
      }
    return text;
  }
  std::map<std::string, executor::Operation> orders;
  /// Completes an urgent command, such as "stop db", with the exit code `rc`. urgent() must have returned the command.
  void end(const std::string& order, int rc = 0) {
    executor::OperationResult result;
    result.operation = orders.at(order);
    result.rc = rc;
    result.status = model::OpStatus::done;
    feed(std::move(result));
  }
  [[nodiscard]] bool stopped_everything() const {
    return std::any_of(commands.begin(), commands.end(),
                       [](const auto& c) { return std::holds_alternative<Execute>(c) && std::get<Execute>(c).urgent; });
  }
};

inline ApplyRequest property(const std::string& name, const std::string& value) {
  cib::Change change;
  change.operations.push_back(
      {cib::Verb::modify, "crm_config",
       fmt::format(
           R"(<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o-{0}" name="{0}" value="{1}"/></cluster_property_set></crm_config>)",
           name, value),
       true, false, false});
  return {std::move(change)};
}

inline executor::Operation running(const std::string& resource) {
  executor::Operation op;
  op.resource = resource;
  op.klass = "ocf";
  op.provider = "heartbeat";
  op.type = "Dummy";
  op.task = "start";
  return op;
}

inline executor::OperationResult done(const executor::Operation& op, int rc) {
  executor::OperationResult result;
  result.operation = op;
  result.rc = rc;
  result.status = model::OpStatus::done;
  return result;
}

inline Alone in_sync(std::vector<executor::Operation> remembered = {}) {
  Alone node;
  node.start(std::move(remembered));
  node.quorum(true);
  node.view();
  node.stored();
  return node;
}

/// Returns node n1 of a cluster with `nodes` nodes and the given configuration. The other nodes are down.
inline Alone with_configuration(const std::string& resources, const std::string& constraints, std::uint32_t nodes) {
  Alone node;
  Started started;
  started.instance = 42;
  started.cib =
      cib::Document::parse(fmt::format(R"(<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.0">
    <configuration><crm_config><cluster_property_set id="cib-bootstrap-options">
      <nvpair id="o-stonith-enabled" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="n1"/></nodes><resources>{}</resources><constraints>{}</constraints></configuration><status/></cib>)",
                                       resources, constraints))
          .value();
  node.feed(std::move(started));
  Connected connected{NodeId(1), 1, {}};
  for (std::uint32_t id = 1; id <= nodes; ++id) connected.nodes.push_back({NodeId(id), fmt::format("n{}", id)});
  node.feed(std::move(connected));
  node.feed(Configuration{Configuration::Kind::regular, {NodeId(1), 4}, {NodeId(1)}});
  node.quorum(true);
  node.view();
  node.stored();
  return node;
}

/// Completes all pending and subsequent operations with their expected exit codes. Returns the operations, such as
/// "monitor VIP, start VIP".
inline std::string obey(Alone& node) {
  std::string text;
  while (!node.commands.empty()) {
    const auto command = node.commands.front();
    node.commands.erase(node.commands.begin());
    const auto* order = std::get_if<Execute>(&command);
    if (order == nullptr) continue;
    const auto& op = order->operation;
    text += (text.empty() ? "" : ", ") + op.task + " " + op.resource;
    node.feed(done(op, op.expected_rc));
  }
  return text;
}

}  // namespace relevo::controller::testing
