// Several controllers on a scripted network, with a fence device whose every move the test decides.
//
// Messages are delivered at once and in one order within each partition. Resource agents always succeed.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch.hpp>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/controller/controller.hpp"
#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/controller/sync/packets.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/power_status.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/ocf.hpp"
#include "tests/support/active_changes.hpp"

namespace relevo::controller::testing {

class TestCluster {
 public:
  using Partition = std::vector<std::uint32_t>;
  struct Node {
    Controller core;
    bool powered = true, exited = false, panicked = false, in_group = false;
    std::uint32_t boots = 0, process = 0;
    std::uint8_t level = own_level;  ///< the protocol level that the other nodes hear from this one
    std::string log;
    std::vector<NodeId> watched;  ///< the last Output::watched_nodes
    LoneRecord lone_record;       ///< the last Output::lone_record of this boot
    std::uint64_t tenure = 0;     ///< what its membership daemon reports when it is alone
    bool waits_for_all = false;   ///< its membership daemon has not seen the other of two nodes
    std::set<std::string> running;
    std::vector<groups::Member> view;
    std::vector<Reply> replies;
    std::vector<WatchdogCommand> watchdog_commands;
    Duration lease_extension{};
    CutOffRule cut_off_rule;                      ///< the last Output::cut_off_rule
    Persist disk;                                 ///< the last Output::persist
    RestartState saved;                           ///< the last Output::restart_state
    std::set<std::string> unmanaged;              ///< the last Output::unmanaged
    std::optional<AttributeMap> kept;             ///< Output::kept_attributes
    std::vector<executor::Operation> remembered;  ///< the sum of Output::remember
    Duration lag{};                               ///< the process reads each input this late, except for a Tick
    std::deque<std::pair<Instant, Input>> unread;
  };
  /// A call to power a node off, which the device has not answered yet.
  struct FenceCall {
    std::uint32_t runner = 0;
    executor::Operation operation;
  };

  /// Starts nodes n1 to nN with a fence device `power` and one service on each: S1 prefers n1, and so on.
  explicit TestCluster(std::uint32_t size, const std::map<std::string, std::string>& properties = {},
                       const std::map<std::string, std::string>& device = {}, const std::string& constraints = {})
      : size_(size) {
    std::string resources, locations;
    for (std::uint32_t id = 1; id <= size; ++id) {
      resources += fmt::format(R"(<primitive id="S{}" class="ocf" provider="heartbeat" type="Dummy"/>)", id);
      locations += fmt::format(R"(<rsc_location id="l{0}" rsc="S{0}" node="n{0}" score="100"/>)", id);
    }
    auto parameters = device;
    parameters.emplace("pcmk_host_list", "n1 n2 n3 n4 n5");
    cib_ = fmt::format(R"(<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.0"><configuration>
      <crm_config><cluster_property_set id="cib-bootstrap-options">{}</cluster_property_set></crm_config><nodes/>
      <resources><primitive id="power" class="stonith" type="fence_x"><instance_attributes id="p">{}
      </instance_attributes></primitive>{}</resources><constraints>{}{}</constraints></configuration><status/></cib>)",
                       pairs(properties), pairs(parameters), resources, locations, constraints);
    Partition all;
    for (std::uint32_t id = 1; id <= size; ++id) {
      boot(id);
      all.push_back(id);
    }
    connect({all});
    pass(std::chrono::seconds(1));
    events.clear();
  }

  /// Forms these rings. A node that is in none hears nothing.
  void connect(const std::vector<Partition>& partitions) {
    partitions_ = partitions;
    ring_sequence_ += 4;  // as in Totem, the parts of a split ring get the same sequence number
    for (const auto& partition : partitions) form_ring(partition);
    deliver();
  }
  void power_off(std::uint32_t id) {
    nodes[id].powered = false;
    nodes[id].running.clear();
  }
  /// Boots the host, which has the first configuration on its disk. It joins at the next connect().
  void boot(std::uint32_t id, Started started = {}) {
    auto& node = nodes[id];
    node.powered = true;
    node.running.clear();
    node.lone_record = {};
    ++node.boots;
    start_process(id, std::move(started));
  }
  /// Boots the host with the list of active resources that it had saved.
  void boot_with_list(std::uint32_t id) {
    Started started;
    started.remembered = nodes[id].remembered;
    started.is_first_of_boot = true;
    boot(id, std::move(started));
    deliver();  // the process joins after its probes
  }
  void start_process(std::uint32_t id, Started started = {}) {
    auto& node = nodes[id];
    node.core = Controller();
    node.exited = node.in_group = false;
    node.view.clear();
    node.remembered.clear();
    started.cib = cib::Document::parse(starts_from_disk ? node.disk.cib : cib_).value();
    if (starts_from_disk) {
      started.lineage = node.disk.lineage;
      started.trail = node.disk.trail;
      started.proven = node.disk.proven;
      started.unranked_epochs = node.disk.unranked_epochs;
      started.device_trust = node.disk.device_trust;
      started.absent_copies = node.disk.absent_copies;
    }
    started.lone_record = node.lone_record;
    started.instance = std::uint64_t{id * 100 + ++node.process} << 32U;
    started.boot_id = fmt::format("boot {}", node.boots);
    feed(id, std::move(started));
    welcome(id);
  }
  /// Removes the node's process from the group, while the node stays in the Totem ring.
  void disconnect(std::uint32_t id) {
    nodes[id].in_group = false;
    nodes[id].view.clear();
    change_view(partition_of(id), groups::Reason::process_down);
  }

  /// Replaces a process that has died with a new one. The Totem ring stays the same.
  void restart_process(std::uint32_t id, Started started = {}) {
    disconnect(id);
    started.goes_on = true;
    started.previous = nodes[id].saved;
    start_process(id, std::move(started));
    form_ring(partition_of(id));
    deliver();
  }

  /// Tells the other members that the node's process has left the group.
  void deliver_departure(std::uint32_t id) {
    nodes[id].in_group = false;
    leavers_.push_back(id);
    deliver();
  }

  /// Connects the node's process to its membership daemon again.
  void reconnect(std::uint32_t id) { welcome(id); }

  /// Ends a write that `confirms_records` has stalled.
  void confirm_record(std::uint32_t id, const std::string& resource) { feed(id, ResourceRecorded{resource}); }

  /// Ends the oldest operation that `slow_task` has kept running.
  void finish_slow_operation(std::optional<int> rc = std::nullopt) {
    auto [id, result] = std::move(slow_results_.front());
    slow_results_.pop_front();
    result.last_rc_change = wall();
    result.rc = rc.value_or(result.rc);
    input(id, std::move(result));
  }

  [[nodiscard]] bool has_slow_operation() const { return !slow_results_.empty(); }
  [[nodiscard]] WallTime wall() const { return {1'700'000'000 + to_ms(now.time_since_epoch()) / 1000}; }

  /// Changes cluster.conf to list the nodes n1 to nN. A new node is not started.
  void resize(std::uint32_t size) {
    size_ = size;
    for (const auto& [id, node] : nodes) welcome(id);
    connect(std::vector<Partition>(partitions_));
  }
  void pass(Duration time) {
    for (const auto end = now + time; now < end;) {
      now = std::min(end, now + std::chrono::milliseconds(100));
      for (const auto& [id, node] : nodes) {
        step(id, Tick{});
        read_inputs(id);
      }
      report_pings();
      deliver();
    }
  }
  /// The node's process does not run for that long, while the others do.
  void pause(std::uint32_t id, Duration time) {
    nodes[id].powered = false;
    pass(time);
    nodes[id].powered = true;
  }
  void input(std::uint32_t id, Input value) {
    feed(id, std::move(value));
    deliver();
  }
  void ask(std::uint32_t id, Request request) { input(id, ClientRequest{ConnectionId(1), 1, std::move(request)}); }
  /// The device answers the oldest open call.
  void answer_fence(bool success) {
    const auto call = fence_calls.front();
    fence_calls.pop_front();
    input(call.runner, result_of(call.operation, success ? 0 : 1));
  }

  /// The device powers the target off, and answers the oldest call for it.
  void answer_fence_of(const std::string& target) {
    const auto found =
        std::ranges::find(fence_calls, target, [](const FenceCall& call) { return call.operation.meta.at("target"); });
    REQUIRE(found != fence_calls.end());
    std::rotate(fence_calls.begin(), found, std::next(found));
    power_off(static_cast<std::uint32_t>(target.back() - '0'));
    answer_fence(true);
  }

  [[nodiscard]] std::string holders(const std::string& service) const {
    std::string names;
    for (const auto& [id, node] : nodes)
      if (node.running.contains(service)) names += fmt::format("n{}", id);
    return names;
  }
  /// How many of the events begin with that text: "stop S1 on n1", "reboot n3 by n1".
  [[nodiscard]] std::ptrdiff_t count(const std::string& prefix) const {
    return std::count_if(events.begin(), events.end(), [&](const auto& event) { return event.starts_with(prefix); });
  }

  Instant now = Instant{} + std::chrono::hours(1);
  std::map<std::uint32_t, Node> nodes;
  std::deque<FenceCall> fence_calls;
  std::vector<std::string> events;
  std::uint32_t arbiter_votes_for = 0;         ///< the node whose partition gets the vote; 0 if there is no arbiter
  std::uint32_t unfencing_hangs_on = 0;        ///< the node on which `on` never returns
  std::uint32_t unfencing_fails_on = 0;        ///< the node on which `on` fails
  bool reports_automatic_unfencing = false;    ///< probes of the device report automatic unfencing
  bool starts_from_disk = false;               ///< a new process reads Node::disk instead of the first configuration
  bool has_kept_quorum = false;                ///< the membership daemons report QuorumKept
  std::set<std::uint32_t> answers_ping;        ///< these hosts answer the nodes that watch them
  std::set<std::string> without_storage;       ///< the device reports these nodes as off until they are unfenced
  bool is_arbiter_undecided = false;           ///< a partition without the vote is in doubt
  bool status_says_off = false;                ///< the device reports every node as off
  bool status_works = true;                    ///< else the device cannot tell whether a node is off
  std::string slow_task;                       ///< operations with this task run until finish_slow_operation()
  bool queues_behind_slow_operations = false;  ///< so do later operations of the same resource on that node
  bool delays_messages = false;                ///< nothing is delivered
  bool delays_departures = false;              ///< a process that leaves stays in the group until deliver_departure()
  bool confirms_holdings = true;               ///< the membership daemons answer each report of holdings at once
  bool confirms_records = true;                ///< false stalls the writes of the lists of active resources
  bool confirms_pings = true;                  ///< the membership daemons answer the ping after a pause
  /// Changes the result of each operation of a resource before the node receives it.
  std::function<void(std::uint32_t node, executor::OperationResult&)> adjust_result;

 private:
  /// Changes the level in a message that announces one.
  [[nodiscard]] static Bytes with_level(Bytes piece, std::uint8_t level) {
    const auto bytes = Assembler().take({}, piece);
    if (level == own_level || !bytes) return piece;
    auto message = decode(*bytes).value();
    auto* details = std::get_if<Details>(&message);
    if (details == nullptr) return piece;
    details->level = level;
    return to_pieces(encode(message), is_optional(message)).front();
  }
  static std::string pairs(const std::map<std::string, std::string>& values) {
    std::string text;
    for (const auto& [name, value] : values)
      text += fmt::format(R"(<nvpair id="o-{0}" name="{0}" value="{1}"/>)", name, value);
    return text;
  }
  executor::OperationResult result_of(const executor::Operation& operation, int rc) {
    executor::OperationResult result;
    result.operation = operation;
    result.rc = rc;
    result.call_id = ++calls_;
    result.last_rc_change = wall();
    result.status = model::OpStatus::done;
    return result;
  }
  [[nodiscard]] groups::Member member(std::uint32_t id) const { return {NodeId(id), nodes.at(id).process}; }

  void report_pings() {
    for (const auto& [id, node] : nodes)
      for (const auto target : std::vector(node.watched)) report_ping(id, target);
  }
  void report_ping(std::uint32_t id, NodeId target) {
    local_.emplace_back(id, SignOfLife{target, SignOfLife::Source::probe, {}, {}, std::chrono::milliseconds(100)});
    if (!answers_ping.contains(target.value)) return;
    local_.emplace_front(
        id, SignOfLife{target, SignOfLife::Source::ping, {}, std::chrono::minutes(10), std::chrono::milliseconds(250)});
  }

  void welcome(std::uint32_t id) {
    Connected connected{NodeId(id), nodes[id].process, {}};
    for (std::uint32_t other = 1; other <= size_; ++other)
      connected.nodes.push_back({NodeId(other), fmt::format("n{}", other)});
    feed(id, std::move(connected));
  }

  void form_ring(const Partition& partition) {
    const RingId ring{NodeId(partition.front()), ring_sequence_};
    QuorumView quorum;
    quorum.ring = ring;
    for (const auto id : partition) quorum.members.emplace_back(id);
    quorum.votes.assign(partition.size(), 1);
    quorum.two_node = quorum.wait_for_all = size_ == 2;
    quorum.expected_votes = size_;
    quorum.total_votes = static_cast<std::uint32_t>(partition.size());
    quorum.quorum = size_ == 2 ? 1 : size_ / 2 + 1;
    if (arbiter_votes_for != 0) {
      quorum.two_node = quorum.wait_for_all = false;
      quorum.device_configured = true;
      quorum.device_vote = std::count(partition.begin(), partition.end(), arbiter_votes_for) > 0;
      quorum.in_doubt = is_arbiter_undecided && !quorum.device_vote;
      quorum.device_votes = 1;
      quorum.expected_votes += 1;
      quorum.total_votes += quorum.device_vote ? 1 : 0;
      quorum.quorum = quorum.expected_votes / 2 + 1;
    }
    if (partition.size() > 1)
      for (const auto id : partition) nodes[id].waits_for_all = false;
    quorum.waiting_for_all = nodes[partition.front()].waits_for_all;
    quorum.quorate = quorum.total_votes >= quorum.quorum && !quorum.waiting_for_all;
    for (const auto id : partition) {
      feed(id, Configuration{Configuration::Kind::regular, ring, quorum.members});
      feed(id, quorum);
      if (has_kept_quorum) feed(id, QuorumKept{});
      if (partition.size() == 1)
        feed(id, Tenure{arbiter_votes_for == 0 || quorum.device_vote || quorum.in_doubt ? nodes[id].tenure : 0});
    }
    change_view(partition, groups::Reason::node_down);
  }

  void change_view(const Partition& partition, groups::Reason reason) {
    std::vector<groups::Member> members;
    for (const auto id : partition)
      if (nodes[id].in_group) members.push_back(member(id));
    const auto has = [](const auto& all, const auto& one) { return std::count(all.begin(), all.end(), one) > 0; };
    for (const auto& receiver : members) {
      auto& known = nodes[receiver.node.value].view;
      groups::GroupView view{group_name, {members.front().node, ring_sequence_}, members, {}, {}, {}, {}};
      for (const auto& one : members)
        if (!has(known, one)) view.joined.push_back(one);
      for (const auto& one : known)
        if (!has(members, one)) view.left.push_back({one, reason});
      known = members;
      feed(receiver.node.value, std::move(view));
    }
  }

  void feed(std::uint32_t id, Input value) {
    nodes[id].unread.emplace_back(now, std::move(value));
    read_inputs(id);
  }

  void read_inputs(std::uint32_t id) {
    auto& node = nodes[id];
    while (!node.unread.empty() && node.unread.front().first + node.lag <= now) {
      auto value = std::move(node.unread.front().second);
      node.unread.pop_front();
      step(id, std::move(value));
    }
  }

  void step(std::uint32_t id, Input value) {
    auto& node = nodes[id];
    if (!node.powered || node.exited) return;
    auto out = node.core.step(std::move(value), now, wall());
    node.replies.insert(node.replies.end(), out.replies.begin(), out.replies.end());
    for (const auto& note : out.notes) node.log += note.message.text() + "\n";
    node.exited = out.exit;
    node.panicked = node.panicked || out.panic;
    node.lease_extension = out.lease_extension;
    if (out.cut_off_rule) node.cut_off_rule = *out.cut_off_rule;
    apply_active_changes(node.remembered, out.remember);
    if (out.restart_state) node.saved = *out.restart_state;
    if (out.lone_record) node.lone_record = *out.lone_record;
    if (out.cancel_wait_for_all) unblocked_.push_back(id);
    for (const auto target : out.watched_nodes)
      if (std::ranges::count(node.watched, target) == 0) report_ping(id, target);
    node.watched = out.watched_nodes;
    if (out.unmanaged) node.unmanaged = *out.unmanaged;
    if (out.exit) node.kept = out.kept_attributes;
    const bool leaves = out.leave && !delays_departures;
    if (out.join || leaves) node.in_group = !leaves;  // the daemon leaves after it has joined
    if (leaves) {
      node.view.clear();
      leavers_.push_back(id);
    }
    if (out.persist) node.disk = *out.persist;
    if (out.persist) local_.emplace_back(id, Stored{out.persist->ticket, {}});
    if (out.ping && confirms_pings) local_.emplace_back(id, PingAnswered{});
    for (const auto& resource : out.awaited_records)
      if (confirms_records) local_.emplace_back(id, ResourceRecorded{resource});
    for (const auto& one : out.watchdog_commands) {
      node.watchdog_commands.push_back(one);
      if (confirms_holdings && std::holds_alternative<watchdog::Holdings>(one.command))
        local_.emplace_back(id, WatchdogAnswer{one.id});
    }
    for (auto& multicast : out.multicasts)
      messages_.push_back({group_name, member(id), multicast.guarantee, with_level(multicast.payload, node.level)});
    for (const auto& command : out.commands) {
      if (const auto* execute = std::get_if<Execute>(&command)) run(id, execute->operation);
      if (const auto* migration = std::get_if<AbortMigration>(&command))
        events.push_back(fmt::format("abort the migration of {} on n{}", migration->resource, id));
      if (const auto* cancel = std::get_if<CancelFenceCalls>(&command); cancel != nullptr && cancel->kill_running)
        events.push_back(fmt::format("kill the fence agent on n{}", id));
    }
  }

  void run(std::uint32_t id, const executor::Operation& operation) {
    const auto& task = operation.task;
    auto result = result_of(operation, 0);
    if (executor::is_fence_call(operation)) {
      const auto& target = operation.meta.at("target");
      const bool begins_reboot = executor::has_purpose(operation, model::call_purpose::begin_reboot);
      events.push_back(fmt::format("{} {} by n{}", begins_reboot ? "reboot" : task, target, id));
      if (task == "off" || task == "reboot") return fence_calls.push_back({id, operation});
      if (task == "on" && id == unfencing_hangs_on) return;
      if (task == "on" && id == unfencing_fails_on) result.rc = 1;
      if (task == "on" && result.rc == 0) without_storage.erase(target);
      const auto found = nodes.find(static_cast<std::uint32_t>(target.back() - '0'));
      if (task == "status" && !status_works) {
        result.rc = 1;
      } else if (task == "status" && without_storage.contains(target)) {
        result.rc = 7;
      } else if (task == "status" && found != nodes.end() && (status_says_off || !found->second.powered)) {
        result.rc = 7;
        executor::mark_power_off(result);
      }
    } else {
      auto& running = nodes[id].running;
      events.push_back(fmt::format("{} {} on n{}", task, operation.resource, id));
      if (task == "start" || task == "migrate_from") running.insert(operation.resource);
      if (task == "stop") running.erase(operation.resource);
      if (task == "monitor" && !running.contains(operation.resource)) result.rc = 7;
      if (task == "monitor" && operation.resource == "power" && reports_automatic_unfencing)
        result.exit_reason = verbatim(model::automatic_unfencing_reason);
      if (adjust_result) adjust_result(id, result);
    }
    const auto is_ahead = [&](const auto& slow) {
      return slow.first == id && slow.second.operation.resource == operation.resource;
    };
    if (task == slow_task || (queues_behind_slow_operations && std::ranges::any_of(slow_results_, is_ahead)))
      slow_results_.emplace_back(id, std::move(result));
    else
      local_.emplace_back(id, std::move(result));
  }

  [[nodiscard]] Partition partition_of(std::uint32_t id) const {
    for (const auto& partition : partitions_)
      if (std::count(partition.begin(), partition.end(), id) > 0) return partition;
    return {};
  }

  void deliver() {
    while (!delays_messages && (!messages_.empty() || !local_.empty() || !leavers_.empty() || !unblocked_.empty())) {
      if (!unblocked_.empty()) {
        const auto id = std::exchange(unblocked_, {}).front();
        nodes[id].waits_for_all = false;
        form_ring(partition_of(id));
      } else if (!messages_.empty()) {
        const auto message = std::move(messages_.front());
        messages_.pop_front();
        for (const auto id : partition_of(message.from.node.value))
          if (nodes[id].in_group) feed(id, message);
      } else if (!leavers_.empty()) {
        const auto id = leavers_.back();
        leavers_.pop_back();
        change_view(partition_of(id), groups::Reason::leave);
      } else {
        auto [id, value] = std::move(local_.front());
        local_.pop_front();
        feed(id, std::move(value));
      }
    }
  }

  std::uint32_t size_;
  std::string cib_;
  std::vector<Partition> partitions_;
  std::uint64_t ring_sequence_ = 0;
  int calls_ = 0;
  std::deque<groups::GroupMessage> messages_;
  std::deque<std::pair<std::uint32_t, Input>> local_;
  std::deque<std::pair<std::uint32_t, executor::OperationResult>> slow_results_;
  std::vector<std::uint32_t> leavers_, unblocked_;
};

}  // namespace relevo::controller::testing
