// Derives the states of nodes and resources, the list of problems (`problems`) and the overall cluster health.
#include "cli/hostd/api/state.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/events.hpp"
#include "cli/hostd/api/moves.hpp"
#include "cli/hostd/api/said.hpp"
#include "cli/hostd/api/state_lists.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/quorum.hpp"
#include "common/message/codes/status.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/forecast/destinations.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/forecast/votes.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/dashboard.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

/// Returns the name without its domain, unless another node would then have the same name.
std::string short_name(const std::string& node, const std::vector<status::NodeLine>& nodes) {
  const auto first_label = [](const std::string& name) { return name.substr(0, name.find('.')); };
  const bool is_ambiguous = std::ranges::any_of(
      nodes, [&](const auto& other) { return other.name != node && first_label(other.name) == first_label(node); });
  return is_ambiguous ? node : first_label(node);
}

std::string_view state_of(const status::NodeLine& node) {
  // An online node can be unclean too, after a failed stop.
  if (node.unclean) return "unclean";
  if (!node.online) return "offline";
  if (node.pending || node.shutdown) return "pending";
  if (node.maintenance) return "maintenance";
  return node.standby ? "standby" : "online";
}

std::string_view state_of(const status::ResourceLine& resource, bool has_failed) {
  if (resource.pending == "Starting" || resource.pending == "Promoting") return "starting";
  if (resource.pending == "Stopping" || resource.pending == "Demoting") return "stopping";
  if (resource.blocked) return "blocked";
  if (resource.failed || resource.nodes.size() > 1) return "failed";
  if (resource.nodes.empty()) return resource.disabled ? "disabled" : has_failed ? "failed" : "stopped";
  if (!resource.managed) return "unmanaged";
  if (resource.role == "Promoted") return "promoted";
  return resource.role == "Unpromoted" ? "unpromoted" : "started";
}

/// Returns the grade of a watchdog that protects its node, or else the reason why it does not.
std::string_view watchdog_label(const cib::NodeWatchdog& watchdog, bool is_used) {
  if (watchdog.state == cib::watchdog_state::paused) return "paused";
  if (watchdog.state == cib::watchdog_state::no_device) return "none";
  if (watchdog.state == cib::watchdog_state::failed) return "failed";
  if (watchdog.state != cib::watchdog_state::armed) return "arming";
  if (!is_used) return "unused";
  return watchdog.grade == cib::hardware_grade ? "hardware" : "best_effort";
}

/// A pending start or stop.
struct PendingOperation {
  std::string node;
  bool is_stop = false;
  std::int64_t since = 0;
};

/// Returns whether an offline node left without a clean shutdown.
bool was_lost(const std::vector<events::Entry>& history, const std::string& node) {
  for (auto entry = history.rbegin(); entry != history.rend(); ++entry)
    for (const auto& event : entry->description) {
      if (event.is_any_of({msg::event::node_lost, msg::event::node_left}) && event.argument("node") == verbatim(node))
        return event.is(msg::event::node_lost);
    }
  return false;
}

/// Returns when quorum was last lost, or 0 if the history records no such event.
std::int64_t quorum_lost_at(const std::vector<events::Entry>& history) {
  for (auto entry = history.rbegin(); entry != history.rend(); ++entry)
    for (const auto& event : entry->description)
      if (event.is(msg::event::quorum_lost)) return entry->at.seconds;
  return 0;
}

/// Builds one state. Problems are collected while the nodes and resources are serialized, so cluster_json() runs last.
class StateBuilder {
 public:
  explicit StateBuilder(const StateInputs& inputs)
      : inputs_(inputs),
        dashboard_(status::make_dashboard(inputs.cluster, inputs.document, {})),
        moves_(moves_in(inputs.history, inputs.detection_delay)) {
    for (const auto& resource : inputs.cluster.resources)
      instances_[model::primitive_id_string(resource.id)].push_back(&resource);
    for (const auto& line : inputs.cluster.history)
      histories_[model::primitive_id_string(line.resource)].push_back(&line);
    for (const auto& move : moves_) last_moves_[move.resource] = &move;
    for (const auto& one : inputs.failovers)
      if (one.verdict != takeover::Verdict::unknown) readiness_[{one.resource, one.node}] = &one;
  }

  json build() {
    auto nodes = json::array(), resources = json::array();
    for (const auto& node : inputs_.cluster.nodes) nodes.push_back(node_json(node));
    // Use the order of the console's table, which lists resources with problems first.
    for (const auto& row : dashboard_.resources)
      if (const auto* resource = resource_for_row(row); resource != nullptr && !is_stopped_surplus(*resource))
        resources.push_back(resource_json(*resource, row));
    find_uncleared_failures();
    find_unpromoted_clones();
    find_cluster_problems();
    json state{{"revision", cib::to_string(inputs_.document.version())},
               {"host", inputs_.snapshot.local_node},
               {"build", RELEVO_VERSION},
               {"now", inputs_.cluster.now.seconds},
               {"cluster", cluster_json()},
               {"troubles", std::move(problems_)},
               {"fail_counts", fail_counts()},
               {"collections", collections_json(inputs_.cluster)},
               {"fences", fences_json(inputs_.snapshot.fences, index_)},
               {"nodes", std::move(nodes)},
               {"resources", std::move(resources)}};
    return index_.with_said(std::move(state));
  }

 private:
  void add_problem(std::string_view id, json values, const UserMessage& message) {
    problems_.push_back({{"id", id}, {"values", std::move(values)}, {"text", message.text()}});
  }

  void add_warning(const UserMessage& warning) { add_problem("warning", {{"text", index_.add(warning)}}, warning); }

  /// Returns the fail counts of the resources that have a finite migration-threshold.
  [[nodiscard]] json fail_counts() const {
    auto list = json::array();
    for (const auto& one : inputs_.cluster.fail_counts) {
      const auto count = parse_int(one.fail_count), limit = parse_int(one.threshold);
      if (count && limit && *limit > 0 && *limit < model::Score::infinity)
        list.push_back({{"resource", one.resource}, {"node", one.node}, {"count", *count}, {"limit", *limit}});
    }
    return list;
  }

  /// Returns the resource for a table row. The instances of an anonymous clone share one ID, so each is returned once.
  const status::ResourceLine* resource_for_row(const status::ResourceRow& row) {
    for (const auto* instance : instances_[model::primitive_id_string(row.id)]) {
      const auto& resource = *instance;
      const auto node = resource.nodes.empty() ? std::string() : resource.nodes.front();
      const auto shown = row.node.substr(0, row.node.find(' '));  // the domain may be left out
      const bool is_on_node = node == shown || (!shown.empty() && node.starts_with(shown + "."));
      if (resource.id == row.id && is_on_node && listed_.insert(&resource).second) return &resource;
    }
    return nullptr;
  }

  json node_json(const status::NodeLine& node) {
    const auto state = state_of(node);
    const auto since = changed_at(inputs_.history, node.name, !inputs_.cluster.quorate);
    if (!node.online)
      add_problem(
          "node_lost", {{"node", node.name}, {"since", since}},
          state == "offline" ? msg::api::problem_node_offline(node.name) : msg::api::problem_node_unclean(node.name));
    json out{{"name", node.name},   {"short", short_name(node.name, inputs_.cluster.nodes)},
             {"state", state},      {"since", since},
             {"is_dc", node.is_dc}, {"running", node.resources_running}};
    if (!node.online && was_lost(inputs_.history, node.name)) out["is_lost"] = true;
    if (const auto found = std::ranges::find(watchdogs_, node.name, &cib::NodeWatchdog::node);
        found != watchdogs_.end())
      out["watchdog"] =
          watchdog_label(*found, inputs_.cluster.fencing_enabled &&
                                     (!found->disks.empty() || cib::assumes_self_reset(inputs_.document)));
    return out;
  }

  json resource_json(status::ResourceLine resource, const status::ResourceRow& row) {
    const auto id = model::primitive_id_string(resource.id);
    const auto& collections = inputs_.cluster.collections;
    const bool is_instance = std::any_of(resource.inside.begin(), resource.inside.end(),
                                         [&](std::size_t i) { return collections[i].kind != "group"; });
    const auto pending_op = is_instance ? std::nullopt : pending_operation(resource.id);
    // The cluster view shows no node for a resource with a pending stop. Show it as stopping on its node, because
    // nothing can replace it until the stop has succeeded.
    if (pending_op && pending_op->is_stop && resource.nodes.empty()) {
      resource.nodes = {pending_op->node};
      resource.pending = "Stopping";
    }
    // The state of a resource on a lost node is unknown until that node is fenced.
    auto known_nodes = without_lost(resource.nodes);
    const bool is_unknown = known_nodes.empty() && !resource.nodes.empty();
    if (!is_unknown) resource.nodes = std::move(known_nodes);
    const auto known = state_of(resource, has_failed(id));
    const auto move = inputs_.moves.find(resource.id);
    const bool will_start = move != inputs_.moves.end() || is_about_to_start(id);
    const auto state = is_unknown ? "unknown" : known == "stopped" && will_start ? "starting" : known;
    check_resource(resource, state, row.detail);
    const auto* failover = resource.nodes.empty() || is_unknown ? nullptr : readiness_[{id, resource.nodes.front()}];
    json out{{"id", id},
             {"agent", resource.agent},
             {"inside", resource.inside.empty() ? "" : collections[resource.inside.front()].id},
             {"position", resource.position},
             {"state", state},
             {"nodes", resource.nodes},
             {"since", resource.nodes.empty() ? 0
                       : pending_op           ? pending_op->since
                                              : row.since},
             {"about", index_.add(row.detail)},
             {"last_move", nullptr},
             {"if_fails", failover_json(failover)}};
    if (move != inputs_.moves.end()) out["moves_to"] = move->second;
    if (failover != nullptr && failover->is_service)
      out["takeover"] = {{"ready", failover->verdict != takeover::Verdict::blocked},
                         {"verdict", takeover::verdict_name(failover->verdict)},
                         {"why", index_.add(failover->reason)}};
    if (failover != nullptr && !failover->local_data.empty()) out["takeover"]["local_data"] = failover->local_data;
    if (state == "disabled") out["disabled_by"] = disabled_by(resource);
    if (is_instance) out["copy"] = next_instance_[id]++;
    if (!is_instance) add_last_move(id, out);
    return out;
  }

  /// Returns the outermost resource that is disabled. Enabling a resource in it would start nothing.
  [[nodiscard]] std::string disabled_by(const status::ResourceLine& resource) const {
    for (const auto index : resource.inside)
      if (const auto& parent = inputs_.cluster.collections[index]; parent.disabled)
        return model::primitive_id_string(parent.id);
    return model::primitive_id_string(resource.id);
  }

  void add_last_move(const std::string& id, json& out) {
    const auto* move = last_moves_[id];
    if (move == nullptr) return;
    out["last_move"] = move_json(*move, index_);
    out["last_move"]["at"] = inputs_.history[move->start].at.seconds;
  }

  /// Returns the failover target and the estimated downtime for a failure of the resource's node.
  [[nodiscard]] json failover_json(const forecast::Readiness* failover) const {
    auto list = json::array();
    if (failover != nullptr && failover->is_sole)
      list.push_back({{"node", failover->node},
                      {"to", failover->target},
                      {"about_ms",
                       inputs_.downtimes.contains(failover->resource) ? inputs_.downtimes.at(failover->resource) : 0}});
    return list;
  }

  [[nodiscard]] bool has_failed(const std::string& id) const {
    return std::any_of(inputs_.cluster.failed.begin(), inputs_.cluster.failed.end(),
                       [&](const auto& one) { return model::primitive_id_string(one.resource) == id; });
  }

  /// Returns whether this is a stopped, surplus clone instance. It is not shown, because it is not a problem.
  [[nodiscard]] bool is_stopped_surplus(const status::ResourceLine& resource) const {
    return state_of(resource, has_failed(model::primitive_id_string(resource.id))) == "stopped" &&
           has_running_instance(resource);
  }

  /// Records a problem for a resource that has failed or should be running, and updates the cluster health.
  void check_resource(const status::ResourceLine& resource, std::string_view state, const UserMessage& detail) {
    const bool wanted = !resource.disabled;
    is_down_ = is_down_ || state == "unknown";
    if (state == "failed" || state == "blocked") {
      add_problem("resource_failed", {{"resource", resource.id}, {"why", index_.add(detail)}},
                  msg::api::problem_resource_failed(resource.id, detail));
      is_down_ = is_down_ || !has_running_instance(resource) || resource.blocked;
    } else if (state == "stopped" && wanted && !has_running_instance(resource)) {
      add_problem("resource_stopped", {{"resource", resource.id}}, msg::api::problem_resource_stopped(resource.id));
      is_down_ = true;
    }
  }

  /// Returns the pending start or stop of a resource on a healthy node.
  [[nodiscard]] std::optional<PendingOperation> pending_operation(const std::string& resource) {
    for (const auto* line : histories_[resource])
      for (const auto& one : line->operations)
        if (one.rc == model::ocf_unknown && is_healthy(line->node) && (one.task == "start" || one.task == "stop"))
          return PendingOperation{line->node, one.task == "stop", one.at};
    return std::nullopt;
  }

  /// Returns whether a resource is new and about to start: a transition is running, and it has had only probes.
  [[nodiscard]] bool is_about_to_start(const std::string& id) {
    return !inputs_.snapshot.idle && std::ranges::none_of(histories_[id], [](const auto* line) {
      return std::ranges::any_of(line->operations, [](const auto& operation) { return operation.task != "probe"; });
    });
  }

  /// Returns whether any instance with the same ID is running, as when a clone has more instances than online nodes.
  [[nodiscard]] bool has_running_instance(const status::ResourceLine& resource) const {
    return std::ranges::any_of(instances_.at(model::primitive_id_string(resource.id)),
                               [](const auto* other) { return !other->nodes.empty(); });
  }

  /// A resource that has recovered is still barred from a node where it failed, until the failure is cleared.
  void find_uncleared_failures() {
    std::set<std::string> reported;
    for (const auto& one : problems_)
      if (one["id"] == "resource_failed")
        reported.insert(model::primitive_id_string(one["values"]["resource"].get<std::string>()));
    const auto report = [&](const std::string& id, const std::string& node, const UserMessage& why) {
      if (reported.contains(id) || !reported.insert(id + " " + node).second) return;
      add_problem("failure_not_cleared", {{"resource", id}, {"node", node}, {"why", index_.add(why)}},
                  msg::api::problem_failure_not_cleared(id, why, node));
    };
    for (const auto& failure : inputs_.cluster.failed)
      report(model::primitive_id_string(failure.resource), failure.node,
             failure.exit_reason.empty() ? verbatim(failure.task)
                                         : msg::status::failure_reason(failure.task, failure.exit_reason));
    // A fail count bars the resource even if the failed operation is no longer in the operation history.
    for (const auto& count : inputs_.cluster.fail_counts)
      if (!count.orphan)
        report(model::primitive_id_string(count.resource), count.node, verbatim("fail-count=" + count.fail_count));
  }

  /// A promotable clone whose instances are all unpromoted has no primary, although no operation has failed.
  void find_unpromoted_clones() {
    // During a transition, the promotion can still follow.
    if (!inputs_.snapshot.idle) return;
    std::map<std::size_t, std::string> candidates;  // an unpromoted primitive of each clone
    for (const auto& one : inputs_.cluster.resources)
      if (!one.inside.empty() && one.role == "Unpromoted" && one.managed && !one.disabled &&
          one.target_role != scheduler::Role::unpromoted)
        candidates.emplace(one.inside.front(), model::primitive_id_string(one.id));
    for (const auto& one : inputs_.cluster.resources)
      if (!one.inside.empty() && one.role == "Promoted") candidates.erase(one.inside.front());
    if (candidates.empty()) return;
    const auto cluster = scheduler::read_cluster_state(inputs_.document, inputs_.cluster.now, {});
    for (const auto& [clone, primitive] : candidates) {
      const auto found = scheduler::find_resource(cluster, primitive);
      if (!found || cluster.resources[*found].clone.promoted_max == 0) continue;
      const auto& id = inputs_.cluster.collections[clone].id;
      add_problem("not_promoted", {{"resource", id}}, msg::api::problem_not_promoted(id));
    }
  }

  void find_cluster_problems() {
    const auto& cluster = inputs_.cluster;
    // List a root cause before the problems that result from it.
    const auto put_first = [this] { std::rotate(problems_.begin(), std::prev(problems_.end()), problems_.end()); };
    if (cluster.fencing_enabled && !cluster.has_fence_device) {
      add_problem("fencing_on", json::object(), msg::api::problem_no_fence_device());
      put_first();
    }
    const auto fences = failed_fences();
    for (const auto& fence : fences) {
      const auto reason = index_.with_code(fence.reason_message());
      add_problem("fence_failed", {{"node", fence.target}, {"why", index_.add(reason)}},
                  msg::api::problem_fencing_failed(fence.target, reason));
      put_first();
    }
    if (!cluster.quorate) {
      const auto why = quorum_reason_.is(msg::quorum::not_quorate) ? quorum_reason_.argument("reason") : quorum_reason_;
      add_problem("no_quorum", {{"why", index_.add(why)}}, quorum_reason_);
      put_first();
    }
    if (!cluster.fencing_enabled) add_problem("no_fencing", json::object(), msg::api::problem_fencing_disabled());
    for (const auto& warning : cluster.safety_warnings) add_warning(warning);
    for (const auto& warning : forecast::check_warnings(inputs_.failovers)) add_warning(warning);
    for (const auto& warning : cluster.warnings)
      if (std::none_of(fences.begin(), fences.end(), [&](const auto& fence) {
            // Such a warning repeats the problem `fence_failed`.
            return warning.is(msg::status::node_not_fenced) && warning.argument("node") == verbatim(fence.target);
          }))
        add_warning(warning);
  }

  /// Returns the latest finished fencing attempt for each offline or unclean node, if that attempt failed.
  [[nodiscard]] std::vector<resmgr::Fence> failed_fences() const {
    std::vector<resmgr::Fence> failed;
    std::set<std::string> seen, retried;
    for (const auto& fence : inputs_.snapshot.fences) {
      // The failure stands during a retry. Otherwise, the error and its buttons would disappear with each attempt.
      if (fence.state == resmgr::FenceState::pending) {
        retried.insert(fence.target);
        continue;
      }
      if (!seen.insert(fence.target).second || fence.state != resmgr::FenceState::failed || is_healthy(fence.target))
        continue;
      // If the failure is older than the loss of the node, the pending attempt is not a retry.
      if (!retried.contains(fence.target) ||
          fence.at.seconds >= changed_at(inputs_.history, fence.target, !inputs_.cluster.quorate))
        failed.push_back(fence);
    }
    return failed;
  }

  [[nodiscard]] bool is_healthy(const std::string& name) const {
    const auto& nodes = inputs_.cluster.nodes;
    return std::any_of(nodes.begin(), nodes.end(),
                       [&](const auto& node) { return node.name == name && node.online && !node.unclean; });
  }

  /// Removes the nodes that are lost and not fenced yet.
  [[nodiscard]] std::vector<std::string> without_lost(std::vector<std::string> names) const {
    for (const auto& node : inputs_.cluster.nodes)
      if (!node.online && node.unclean) std::erase(names, node.name);
    return names;
  }

  [[nodiscard]] json cluster_json() {
    const auto& cluster = inputs_.cluster;
    const bool needs_attention =
        std::any_of(problems_.begin(), problems_.end(), [](const json& one) { return one["id"] != "no_fencing"; });
    return {{"name", cluster.cluster_name},
            {"verdict", is_down_ || !cluster.quorate ? "down"
                        : needs_attention            ? "attention"
                                                     : "ok"},
            {"quorate", cluster.quorate},
            {"quorum", index_.add(quorum_reason_)},
            {"no_quorum_since", cluster.quorate ? 0 : quorum_lost_at(inputs_.history)},
            {"dc", cluster.dc},
            {"synced", inputs_.snapshot.synced},
            {"idle", inputs_.snapshot.idle},
            {"votes", votes_.present},
            {"all_votes", votes_.expected},
            {"may_fail", tolerated_failures()},
            {"can_fence", cluster.has_fence_device},
            {"maintenance", cluster.maintenance_mode}};
  }

  /// Returns how many more nodes can fail before quorum is lost, assuming one vote per node.
  [[nodiscard]] std::int64_t tolerated_failures() const {
    if (!inputs_.cluster.quorate) return 0;
    std::int64_t online = 0;
    for (const auto& node : inputs_.cluster.nodes) online += node.online ? 1 : 0;
    if (votes_.needed == 0) return std::max<std::int64_t>(0, online - 1);
    return std::clamp<std::int64_t>(votes_.present - votes_.needed, 0, std::max<std::int64_t>(0, online - 1));
  }

  const StateInputs& inputs_;
  std::vector<cib::NodeWatchdog> watchdogs_ = cib::node_watchdogs(inputs_.document);
  MessageIndex index_{inputs_.history};
  UserMessage quorum_reason_ = status::typed_quorum_reason(inputs_.cluster.quorum_reason);
  forecast::VoteCounts votes_ = forecast::vote_counts_in(quorum_reason_);
  status::Dashboard dashboard_;
  std::vector<Move> moves_;
  json problems_ = json::array();
  std::map<std::string, int> next_instance_;  ///< the next instance number for each clone
  // These indexes by primitive ID avoid a search of the whole cluster for each resource.
  std::map<std::string, const Move*> last_moves_;
  std::map<std::string, std::vector<const status::ResourceLine*>> instances_;
  std::map<std::string, std::vector<const status::HistoryLine*>> histories_;
  std::map<std::pair<std::string, std::string>, const forecast::Readiness*> readiness_;  ///< by resource and node
  std::set<const status::ResourceLine*> listed_;
  bool is_down_ = false;
};

}  // namespace

std::map<std::string, std::string> planned_moves(const cib::Document& document,
                                                 const forecast::Conditions& conditions) {
  const auto outcome = forecast::predict(document, conditions);
  if (!outcome) return {};
  return forecast::destinations(document, conditions.now, forecast::changes_of(*outcome));
}

json state_of(const StateInputs& inputs) { return StateBuilder(inputs).build(); }

json state_without_cluster(const std::string& host, WallTime now, bool has_cluster) {
  const auto text = (has_cluster ? msg::api::problem_not_running() : msg::api::problem_no_cluster()).text();
  auto problems = json::array();
  problems.push_back(
      {{"id", has_cluster ? "not_running" : "no_cluster"}, {"values", {{"host", host}}}, {"text", text}});
  return {{"revision", ""},
          {"host", host},
          {"build", RELEVO_VERSION},
          {"now", now.seconds},
          {"cluster",
           {{"name", ""},
            {"verdict", "down"},
            {"quorate", false},
            {"quorum", text},
            {"no_quorum_since", 0},
            {"dc", ""},
            {"synced", false},
            {"idle", false},
            {"votes", 0},
            {"all_votes", 0},
            {"may_fail", 0},
            {"can_fence", false},
            {"maintenance", false}}},
          {"troubles", std::move(problems)},
          {"fail_counts", json::array()},
          {"collections", json::array()},
          {"fences", json::array()},
          {"nodes", json::array()},
          {"resources", json::array()}};
}

}  // namespace relevo::cli::hostd::api
