// Derives the states of nodes and resources, the list of problems (`troubles`) and the overall cluster health.
#include "cli/hostd/page/state.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "cli/console/board.hpp"
#include "cli/hostd/page/moves.hpp"
#include "cli/hostd/page/past.hpp"
#include "cli/hostd/page/said.hpp"
#include "common/base/text.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cli::hostd::page {
namespace {

using nlohmann::json;

std::string short_name(const std::string& node) { return node.substr(0, node.find('.')); }

std::string plain_id(const std::string& instance) { return instance.substr(0, instance.find(':')); }

std::string_view state_of(const view::NodeLine& node) {
  // An online node can be unclean too, after a failed stop.
  if (node.unclean) return "unclean";
  if (!node.online) return "offline";
  if (node.pending || node.shutdown) return "pending";
  if (node.maintenance) return "maintenance";
  return node.standby ? "standby" : "online";
}

std::string_view state_of(const view::ResourceLine& resource, bool has_failed) {
  if (resource.pending == "Starting" || resource.pending == "Promoting") return "starting";
  if (resource.pending == "Stopping" || resource.pending == "Demoting") return "stopping";
  if (resource.blocked) return "blocked";
  if (resource.failed || resource.nodes.size() > 1) return "failed";
  if (resource.nodes.empty()) return resource.disabled ? "disabled" : has_failed ? "failed" : "stopped";
  if (!resource.managed) return "unmanaged";
  if (resource.role == "Promoted") return "promoted";
  return resource.role == "Unpromoted" ? "unpromoted" : "started";
}

/// The return code that the operation history records for a pending operation.
constexpr int no_code_yet = 193;

/// A pending start or stop.
struct Work {
  std::string node;
  bool is_stop = false;
  std::int64_t since = 0;
};

/// Returns whether an offline node left without a clean shutdown.
bool was_lost(const std::vector<journal::Entry>& past, const std::string& node) {
  for (auto entry = past.rbegin(); entry != past.rend(); ++entry)
    for (const auto& sentence : entry->what) {
      if (sentence == fmt::format("node {} is lost", node)) return true;
      if (sentence == fmt::format("node {} left", node)) return false;
    }
  return false;
}

/// Returns when quorum was last lost, or 0 if the history records no such event.
std::int64_t quorum_lost_at(const std::vector<journal::Entry>& past) {
  for (auto entry = past.rbegin(); entry != past.rend(); ++entry)
    for (const auto& sentence : entry->what)
      if (sentence.starts_with("quorum lost: ")) return entry->at.seconds;
  return 0;
}

/// Builds one state. Problems are collected while the nodes and resources are serialized, so cluster_json() runs last.
class StateMaker {
 public:
  explicit StateMaker(const Scene& scene)
      : scene_(scene),
        board_(console::make_board(scene.cluster, scene.document, {})),
        moves_(moves_in(scene.past, scene.notice)),
        outages_(scene.document, moves_, scene.notice + scene.grace) {}

  json make() {
    auto nodes = json::array(), resources = json::array();
    for (const auto& node : scene_.cluster.nodes) nodes.push_back(node_json(node));
    // Use the order of the console's table, which lists resources with problems first.
    for (const auto& row : board_.resources)
      if (const auto* resource = take(row); resource != nullptr && !is_only_spare(*resource))
        resources.push_back(resource_json(*resource, row));
    find_uncleared_failures();
    find_cluster_troubles();
    return {{"revision", cib::to_string(scene_.document.version())},
            {"host", scene_.snapshot.local_node},
            {"build", RELEVO_VERSION},
            {"now", scene_.cluster.now.seconds},
            {"cluster", cluster_json()},
            {"troubles", std::move(troubles_)},
            {"fail_counts", fail_counts()},
            {"nodes", std::move(nodes)},
            {"resources", std::move(resources)}};
  }

 private:
  void trouble(std::string_view id, json values, std::string text) {
    troubles_.push_back({{"id", id}, {"values", std::move(values)}, {"text", std::move(text)}});
  }

  /// Returns the fail counts of the resources that have a finite migration-threshold.
  [[nodiscard]] json fail_counts() const {
    auto list = json::array();
    for (const auto& one : scene_.cluster.fail_counts) {
      const auto count = parse_int(one.fail_count), limit = parse_int(one.threshold);
      if (count && limit && *limit > 0 && *limit < model::Score::infinity)
        list.push_back({{"resource", one.resource}, {"node", one.node}, {"count", *count}, {"limit", *limit}});
    }
    return list;
  }

  /// Returns the resource for a table row. The instances of an anonymous clone share one ID, so each is returned once.
  const view::ResourceLine* take(const console::ResourceRow& row) {
    for (const auto& resource : scene_.cluster.resources) {
      const auto node = resource.nodes.empty() ? std::string() : resource.nodes.front();
      const auto shown = row.node.substr(0, row.node.find(' '));  // the domain may be left out
      const bool is_there = node == shown || (!shown.empty() && node.starts_with(shown + "."));
      if (resource.id == row.id && is_there && taken_.insert(&resource).second) return &resource;
    }
    return nullptr;
  }

  json node_json(const view::NodeLine& node) {
    const auto state = state_of(node);
    const auto since = changed_at(scene_.past, node.name, !scene_.cluster.quorate);
    if (!node.online)
      trouble("node_lost", {{"node", node.name}, {"since", since}},
              fmt::format("{} is {}", node.name, state == "offline" ? "offline" : "lost, and may still run something"));
    json out{{"name", node.name},   {"short", short_name(node.name)},   {"state", state}, {"since", since},
             {"is_dc", node.is_dc}, {"running", node.resources_running}};
    if (!node.online && was_lost(scene_.past, node.name)) out["is_lost"] = true;
    return out;
  }

  json resource_json(view::ResourceLine resource, const console::ResourceRow& row) {
    const auto id = plain_id(resource.id);
    const auto& collections = scene_.cluster.collections;
    const bool is_copy = std::any_of(resource.inside.begin(), resource.inside.end(),
                                     [&](std::size_t i) { return collections[i].kind != "group"; });
    const auto work = is_copy ? std::nullopt : work_on(resource.id);
    // The cluster view shows no node for a resource with a pending stop. Show it as stopping on its node, because
    // nothing can replace it until the stop has succeeded.
    if (work && work->is_stop && resource.nodes.empty()) {
      resource.nodes = {work->node};
      resource.pending = "Stopping";
    }
    // The state of a resource on a lost node is unknown until that node is fenced.
    auto known_nodes = without_lost(resource.nodes);
    const bool is_unknown = known_nodes.empty() && !resource.nodes.empty();
    if (!is_unknown) resource.nodes = std::move(known_nodes);
    const auto known = state_of(resource, has_failed(id));
    const auto move = scene_.moves.find(resource.id);
    const bool is_next = move != scene_.moves.end() || is_coming(id);
    const auto state = is_unknown ? "unknown" : known == "stopped" && is_next ? "starting" : known;
    judge(resource, state, row.what);
    json out{{"id", id},
             {"agent", resource.agent},
             {"inside", resource.inside.empty() ? "" : collections[resource.inside.front()].id},
             {"state", state},
             {"nodes", resource.nodes},
             {"since", resource.nodes.empty() ? 0
                       : work                 ? work->since
                                              : row.since},
             {"about", row.what},
             {"last_move", nullptr},
             {"if_fails", is_unknown ? json::array() : successors(id, resource)}};
    if (move != scene_.moves.end()) out["moves_to"] = move->second;
    if (is_copy) out["copy"] = copies_[id]++;
    if (!is_copy) add_last_move(id, out);
    return out;
  }

  void add_last_move(const std::string& id, json& out) const {
    const auto move = std::find_if(moves_.rbegin(), moves_.rend(), [&](const Move& one) { return one.resource == id; });
    if (move == moves_.rend()) return;
    out["last_move"] = move_json(*move);
    out["last_move"]["at"] = scene_.past[move->start].at.seconds;
  }

  /// Returns the failover target and the estimated downtime for a failure of the resource's node.
  json successors(const std::string& id, const view::ResourceLine& resource) const {
    auto list = json::array();
    // If one more failure would cost quorum, no node takes over, unless the resource does not need quorum.
    const bool has_heirs = may_fail() > 0 || cib::property(scene_.document, "no-quorum-policy") == "ignore" ||
                           exempt_from_quorum_.contains(id);
    for (const auto& one : scene_.successors) {
      if (one.resource != id || resource.nodes != std::vector{one.node}) continue;
      const auto to = has_heirs ? one.to : std::string();
      list.push_back({{"node", one.node}, {"to", to}, {"about_ms", to.empty() ? 0 : outages_.ms(id, true)}});
    }
    return list;
  }

  [[nodiscard]] bool has_failed(const std::string& id) const {
    return std::any_of(scene_.cluster.failed.begin(), scene_.cluster.failed.end(),
                       [&](const auto& one) { return plain_id(one.resource) == id; });
  }

  /// Returns whether this is a stopped, surplus clone instance. It is not shown, because it is not a problem.
  [[nodiscard]] bool is_only_spare(const view::ResourceLine& resource) const {
    return state_of(resource, has_failed(plain_id(resource.id))) == "stopped" && is_spare(resource);
  }

  /// Records a problem for a resource that has failed or should be running, and updates the cluster health.
  void judge(const view::ResourceLine& resource, std::string_view state, const std::string& what) {
    const bool wanted = !resource.disabled;
    is_down_ = is_down_ || state == "unknown";
    if (state == "failed" || state == "blocked") {
      trouble("resource_failed", {{"resource", resource.id}, {"why", what}},
              fmt::format("{} has failed: {}", resource.id, what));
      is_down_ = is_down_ || resource.nodes.empty() || resource.blocked;
    } else if (state == "stopped" && wanted && !is_spare(resource)) {
      trouble("resource_stopped", {{"resource", resource.id}}, fmt::format("{} runs nowhere", resource.id));
      is_down_ = true;
    }
  }

  /// Returns the pending start or stop of a resource on a healthy node.
  [[nodiscard]] std::optional<Work> work_on(const std::string& resource) const {
    for (const auto& line : scene_.cluster.history)
      for (const auto& one : line.operations)
        if (line.resource == resource && one.rc == no_code_yet && is_well(line.node) &&
            (one.task == "start" || one.task == "stop"))
          return Work{line.node, one.task == "stop", one.at};
    return std::nullopt;
  }

  /// Returns whether a resource is new and about to start: a transition is running, and it has had only probes.
  [[nodiscard]] bool is_coming(const std::string& id) const {
    return !scene_.snapshot.idle &&
           std::none_of(scene_.cluster.history.begin(), scene_.cluster.history.end(), [&](const auto& line) {
             return plain_id(line.resource) == id &&
                    std::any_of(line.operations.begin(), line.operations.end(),
                                [](const auto& operation) { return operation.task != "probe"; });
           });
  }

  /// Returns whether any instance with the same ID is running, as when a clone has more instances than online nodes.
  [[nodiscard]] bool is_spare(const view::ResourceLine& resource) const {
    return std::any_of(scene_.cluster.resources.begin(), scene_.cluster.resources.end(), [&](const auto& other) {
      return plain_id(other.id) == plain_id(resource.id) && !other.nodes.empty();
    });
  }

  /// A resource that has recovered is still barred from a node where it failed, until the failure is cleared.
  void find_uncleared_failures() {
    std::set<std::string> reported;
    for (const auto& one : troubles_)
      if (one["id"] == "resource_failed") reported.insert(plain_id(one["values"]["resource"].get<std::string>()));
    for (const auto& failure : scene_.cluster.failed) {
      const auto id = plain_id(failure.resource);
      if (reported.contains(id) || !reported.insert(id + " " + failure.node).second) continue;
      const auto why = failure.exit_reason.empty() ? failure.task : failure.task + ": " + failure.exit_reason;
      trouble("failure_not_cleared", {{"resource", id}, {"node", failure.node}, {"why", why}},
              fmt::format("{} has failed: {} (on {})", id, why, failure.node));
    }
  }

  void find_cluster_troubles() {
    const auto& cluster = scene_.cluster;
    // List a root cause before the problems that result from it.
    const auto put_first = [this] { std::rotate(troubles_.begin(), std::prev(troubles_.end()), troubles_.end()); };
    if (cluster.fencing_enabled && !cluster.has_fence_device) {
      trouble("fencing_on", json::object(),
              "Fencing is switched on without a fence device: no resource starts, and what a lost node ran starts "
              "nowhere else");
      put_first();
    }
    const auto fences = failed_fences();
    for (const auto& fence : fences) {
      trouble("fence_failed", {{"node", fence.target}, {"why", fence.reason}},
              fmt::format("{} could not be fenced: {}", fence.target, fence.reason));
      put_first();
    }
    if (!cluster.quorate) {
      constexpr std::string_view known = "not quorate: ";
      const auto& reason = cluster.quorum_reason;
      trouble("no_quorum", {{"why", reason.starts_with(known) ? reason.substr(known.size()) : reason}}, reason);
      put_first();
    }
    if (!cluster.fencing_enabled)
      trouble("no_fencing", json::object(), "Fencing is off: a host that hangs is not forced off");
    for (const auto& warning : cluster.safety_warnings) trouble("warning", {{"text", warning}}, warning);
    for (const auto& warning : cluster.warnings)
      if (std::none_of(fences.begin(), fences.end(), [&](const auto& fence) {
            return warning.starts_with(fmt::format("what may run on {} ", fence.target));  // reported above
          }))
        trouble("warning", {{"text", warning}}, warning);
  }

  /// Returns the latest fencing attempt for each offline or unclean node, if that attempt failed.
  [[nodiscard]] std::vector<resmgr::Fence> failed_fences() const {
    std::vector<resmgr::Fence> failed;
    std::set<std::string> seen;
    for (const auto& fence : scene_.snapshot.fences)
      if (seen.insert(fence.target).second && fence.state == resmgr::FenceState::failed && !is_well(fence.target))
        failed.push_back(fence);
    return failed;
  }

  [[nodiscard]] bool is_well(const std::string& name) const {
    const auto& nodes = scene_.cluster.nodes;
    return std::any_of(nodes.begin(), nodes.end(),
                       [&](const auto& node) { return node.name == name && node.online && !node.unclean; });
  }

  /// Removes the nodes that are lost and not fenced yet.
  [[nodiscard]] std::vector<std::string> without_lost(std::vector<std::string> names) const {
    for (const auto& node : scene_.cluster.nodes)
      if (!node.online && node.unclean) std::erase(names, node.name);
    return names;
  }

  [[nodiscard]] json cluster_json() const {
    const auto& cluster = scene_.cluster;
    const bool has_spoken_trouble =
        std::any_of(troubles_.begin(), troubles_.end(), [](const json& one) { return one["id"] != "no_fencing"; });
    return {{"name", cluster.cluster_name},
            {"verdict", is_down_ || !cluster.quorate ? "down"
                        : has_spoken_trouble         ? "attention"
                                                     : "ok"},
            {"quorate", cluster.quorate},
            {"quorum", cluster.quorum_reason},
            {"no_quorum_since", cluster.quorate ? 0 : quorum_lost_at(scene_.past)},
            {"dc", cluster.dc},
            {"synced", scene_.snapshot.synced},
            {"votes", number_before("of")},
            {"all_votes", number_before("expected")},
            {"may_fail", may_fail()},
            {"can_fence", cluster.has_fence_device},
            {"maintenance", cluster.maintenance_mode}};
  }

  /// Returns the number before `word` in the quorum reason, such as `quorate: 3 of 3 expected votes, 2 needed`.
  [[nodiscard]] std::int64_t number_before(std::string_view word) const {
    const auto said = words(scene_.cluster.quorum_reason);
    for (std::size_t i = 1; i < said.size(); ++i)
      if (said[i].starts_with(word)) return parse_int(said[i - 1]).value_or(0);
    return 0;
  }

  /// Returns how many more nodes can fail before quorum is lost, assuming one vote per node.
  [[nodiscard]] std::int64_t may_fail() const {
    if (!scene_.cluster.quorate) return 0;
    std::int64_t online = 0;
    for (const auto& node : scene_.cluster.nodes) online += node.online ? 1 : 0;
    const auto needed = number_before("needed"), here = number_before("of");
    if (needed == 0) return std::max<std::int64_t>(0, online - 1);
    return std::clamp<std::int64_t>(here - needed, 0, std::max<std::int64_t>(0, online - 1));
  }

  const Scene& scene_;
  // relevo-start-alone is left out: in two-node mode, the survivor of a failure keeps quorum anyway.
  std::set<std::string> exempt_from_quorum_ = cib::resources_exempt_from_quorum(scene_.document, false);
  console::Board board_;
  std::vector<Move> moves_;
  Outages outages_;
  json troubles_ = json::array();
  std::map<std::string, int> copies_;  ///< the next instance number for each clone
  std::set<const view::ResourceLine*> taken_;
  bool is_down_ = false;
};

}  // namespace

json state_of(const Scene& scene) { return with_said(StateMaker(scene).make()); }

json state_without_cluster(const std::string& host, WallTime now, bool has_cluster) {
  const auto* text = has_cluster ? "The cluster does not run on this host" : "This host belongs to no cluster yet";
  auto troubles = json::array();
  troubles.push_back(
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
            {"votes", 0},
            {"all_votes", 0},
            {"may_fail", 0},
            {"can_fence", false},
            {"maintenance", false}}},
          {"troubles", std::move(troubles)},
          {"fail_counts", json::array()},
          {"nodes", json::array()},
          {"resources", json::array()}};
}

}  // namespace relevo::cli::hostd::page
