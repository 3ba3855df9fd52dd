// From the CIB to what a person is shown; see cluster_view.hpp. Resources are in resource_view.cpp.
#include "resmgr/status/cluster_view.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/status.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/fencer/fencer.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/pacemaker/resource_lines.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"
#include "resmgr/status/resource_view.hpp"

namespace relevo::status {
namespace {

using scheduler::ClusterState;
using scheduler::NodeIndex;
using scheduler::ResourceIndex;

/// Attributes with which the cluster talks to itself have places of their own.
bool is_shown(std::string_view name) {
  return !name.starts_with("fail-count-") && !name.starts_with("last-failure-") && !name.starts_with("#") &&
         name != "standby" && name != "maintenance";
}

/// The states of nodes as the cluster last wrote them, by name.
using States = std::map<std::string_view, pugi::xml_node>;

NodeLine node_line(const ClusterState& facts, NodeIndex at, const States& states) {
  const auto& node = facts.nodes[at];
  NodeLine line;
  line.name = node.name;
  line.id = node.id;
  line.online = node.online;
  line.standby = node.standby;
  line.maintenance = node.maintenance;
  line.pending = node.pending;
  line.unclean = node.unclean;
  line.shutdown = node.shutdown;
  const auto state = states.find(node.name);
  line.expected_up = state != states.end() && xml::attribute_or(state->second, "expected") == "member";
  line.is_dc = node.is_dc;
  for (const auto& [name, value] : node.attributes)
    if (is_shown(name)) line.attributes.emplace_back(name, value);
  return line;
}

void put_nodes(ClusterView& cluster, const cib::Document& document, const ClusterState& facts) {
  States states;
  for (const auto& state : document.section("status").children("node_state"))
    states.emplace(xml::attribute_or(state, "uname"), state);
  for (std::uint32_t i = 0; i < facts.nodes.size(); ++i)
    cluster.nodes.push_back(node_line(facts, NodeIndex(i), states));
  for (const auto& instance : facts.instances)
    for (const auto record : instance.active) ++cluster.nodes[facts.histories[record].node.value].resources_running;
  cluster.node_texts = pacemaker::node_lines(facts);
}

/// Counts are kept for each operation; a person wants to know of the resource.
void put_fail_counts(ClusterView& cluster, const ClusterState& facts) {
  struct Sum {
    model::Score count;
    std::int64_t last = 0;
  };
  std::map<std::tuple<NodeIndex, ResourceIndex, std::optional<std::uint32_t>>, Sum> sums;
  for (const auto& one : facts.fail_counts) {
    if (one.count == model::Score(0)) continue;
    auto& sum = sums[{one.node, one.resource, one.number}];
    sum.count = sum.count + one.count;
    sum.last = std::max(sum.last, one.last.seconds);
  }
  for (const auto& [key, sum] : sums) {
    const auto& [node, at, copy] = key;
    const auto& resource = facts.resources[at];
    cluster.fail_counts.push_back({std::string(facts.nodes[node].name),
                                   copy ? fmt::format("{}:{}", resource.id, *copy) : std::string(resource.id),
                                   model::to_string(sum.count), sum.last > 0 ? date_text(sum.last) : "",
                                   fmt::format("{}", resource.options.migration_threshold.value)});
  }
}

constexpr int invalid_parameter = 2, not_installed = 5;  // OCF exit codes

/// What went wrong and still counts. A probe asks what is there: that something runs, that nothing does, and that there
/// is no agent for it are all answers.
bool is_shown_failure(const scheduler::HistoryEntry& event) {
  constexpr int ok = 0, not_running = 7, promoted = 8;
  constexpr int agent_missing = 7;  // a status
  if (event.expired || event.status < 0 || event.status == 1) return false;
  const bool is_probe = event.task == scheduler::AgentTask::monitor && event.interval.count() == 0;
  if (is_probe && event.status == agent_missing) return false;
  if (is_probe)
    for (const int answer : {ok, invalid_parameter, not_installed, not_running, promoted})
      if (event.result == answer) return false;
  return event.result != event.expected || event.status > 1;
}

FailedAction failed_action(const pugi::xml_node& entry) {
  const auto number = [&](const char* name) { return parse_int(xml::attribute_or(entry, name)).value_or(0); };
  FailedAction failed;
  failed.resource = xml::attribute_or(entry.parent(), "id");
  failed.node = xml::attribute_or(entry.parent().parent().parent().parent(), "uname");
  failed.task = xml::attribute_or(entry, "operation");
  failed.interval_ms = number("interval");
  failed.at = number("last-rc-change");
  failed.exec_ms = number("exec-time");
  failed.queue_ms = number("queue-time");
  failed.rc = static_cast<int>(number("rc-code"));
  failed.status = static_cast<int>(number("op-status"));
  failed.call = static_cast<int>(number("call-id"));
  failed.exit_reason = xml::attribute_or(entry, "exit-reason");
  return failed;
}

/// In the order of the status; of an operation that has two entries the first.
void put_failures(ClusterView& cluster, const cib::Document& document, const ClusterState& facts) {
  std::set<std::pair<std::string_view, std::string_view>> failures;  // by node and id: those of the ClusterState
  for (const auto& record : facts.histories) {
    if (!facts.nodes[record.node].online) continue;
    for (const auto at : record.entries)
      if (is_shown_failure(facts.entries[at]))
        failures.emplace(facts.nodes[record.node].name, facts.entries[at].text("id"));
  }
  if (failures.empty()) return;
  std::set<std::tuple<std::string, std::string, std::string, std::int64_t>> told;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& resource : state.child("lrm").child("lrm_resources").children("lrm_resource"))
      for (const auto& entry : resource.children("lrm_rsc_op")) {
        if (!failures.contains({xml::attribute_or(state, "uname"), xml::attribute_or(entry, "id")})) continue;
        auto failed = failed_action(entry);
        if (told.emplace(failed.node, failed.resource, failed.task, failed.interval_ms).second)
          cluster.failed.push_back(std::move(failed));
      }
}

/// The last one first, as crm_mon lists them.
void sort_bans(ClusterView& cluster, const cib::Document& document) {
  std::map<std::string_view, std::size_t> places;
  for (const auto& constraint : document.section("constraints").children())
    places.emplace(xml::attribute_or(constraint, "id"), places.size());
  std::stable_sort(cluster.bans.begin(), cluster.bans.end(),
                   [&](const BanLine& a, const BanLine& b) { return places[a.id] > places[b.id]; });
}

void put_moved(ClusterView& cluster, const cib::Document& document, const ClusterState& facts) {
  for (const auto& location : facts.locations) {
    const std::string id(facts.resources[location.resource].id);
    for (const auto& [node, score] : location.scores)
      if (score < model::Score(0))
        cluster.bans.push_back({std::string(location.id), id, std::string(facts.nodes[node].name), score.value,
                                location.role == scheduler::Role::promoted});
    const bool ours = location.id.starts_with("cli-prefer-") || location.id.starts_with("cli-ban-");
    if (!ours || location.scores.empty()) continue;
    if (std::find(cluster.moved.begin(), cluster.moved.end(), id) == cluster.moved.end()) cluster.moved.push_back(id);
  }
  sort_bans(cluster, document);
}

void put_tickets(ClusterView& cluster, const cib::Document& document) {
  for (const auto& ticket : document.section("status").child("tickets").children("ticket_state")) {
    const auto says = [&](const char* name) { return parse_bool(xml::attribute_or(ticket, name)).value_or(false); };
    const auto given = parse_int(xml::attribute_or(ticket, "last-granted"));
    cluster.tickets.push_back({std::string(xml::attribute_or(ticket, "id")), given ? date_text(*given) : "",
                               says("granted"), says("standby")});
  }
}

void put_root(ClusterView& cluster, const cib::Document& document) {
  const auto root = document.root();
  cluster.last_change = xml::attribute_or(root, "cib-last-written");
  cluster.change_user = xml::attribute_or(root, "update-user");
  cluster.change_client = cib::parse_client_name(xml::attribute_or(root, "update-client")).tool;
  cluster.change_origin = xml::attribute_or(root, "update-origin");
}

void put_options(ClusterView& cluster, const cib::Document& document, const ClusterState& facts) {
  const auto& options = facts.options;
  cluster.cluster_name = cib::text_option(document, "cluster-name");
  if (const auto version = cib::property(document, "dc-version")) cluster.dc_version = *version;
  cluster.fencing_enabled = options.fencing;
  cluster.has_fence_device = std::any_of(facts.resources.begin(), facts.resources.end(),
                                         [](const auto& one) { return one.is_fence_device() && !one.orphan; });
  cluster.maintenance_mode = options.maintenance;
  cluster.symmetric = options.symmetric;
  cluster.stop_all = options.stop_all;
  cluster.no_quorum_policy = cib::text_option(document, "no-quorum-policy");
  cluster.fencing_timeout_ms = to_ms(cib::duration_option(document, "stonith-timeout"));
  cluster.fencing_delay_ms = to_ms(cib::duration_option(document, "priority-fencing-delay"));
}

/// A node that has to be switched off first, and why that has not happened. One that is being fenced is no trouble yet.
void put_unfenced(ClusterView& cluster, const cib::Document& document, const ClusterState& facts) {
  for (const auto& node : facts.nodes) {
    if (!node.unclean) continue;
    const auto last = std::find_if(cluster.fences.begin(), cluster.fences.end(),
                                   [&](const resmgr::Fence& fence) { return fence.target == node.name; });
    const bool has_failed = last != cluster.fences.end() && last->state == resmgr::FenceState::failed;
    const bool is_reached = fencer::can_fence(document, std::string(node.name));
    if (is_reached && !has_failed) continue;
    cluster.warnings.push_back(msg::status::node_not_fenced(
        node.name, is_reached ? msg::status::fencing_failed(last->reason_message()) : msg::status::no_fence_device()));
  }
}

/// A probe that returns "not installed" or "invalid parameter" is not listed as a failed action. If the resource then
/// runs nowhere, the agent's reason is the only hint at the cause.
void put_probe_reasons(ClusterView& cluster, const ClusterState& facts) {
  std::set<std::string_view> quiet;  // resources that run, or are meant not to
  for (const auto& line : cluster.resources)
    if (!line.nodes.empty() || line.disabled) quiet.insert(std::string_view(line.id).substr(0, line.id.find(':')));
  for (const auto& record : facts.histories) {
    const auto id = facts.resources[record.resource].id;
    if (!record.banned_here || !facts.nodes[record.node].online || quiet.contains(id)) continue;
    for (const auto at : record.entries) {
      const auto& event = facts.entries[at];
      auto reason = event.text("exit-reason");
      // Only the status line of a top-level resource shows the result of its probe.
      if (reason.empty() && facts.resources[record.resource].parent) reason = pacemaker::problem_of(facts, record);
      const bool is_refusal = event.result == invalid_parameter || event.result == not_installed;
      if (!is_refusal || event.expired || is_shown_failure(event) || reason.empty()) continue;
      cluster.warnings.push_back(
          msg::status::probe_refused(id, facts.nodes[record.node].name, model::without_embedded_secrets(reason)));
      break;
    }
  }
}

/// What is configured or needed and cannot be carried out: nothing of it shall be silent.
void put_warnings(ClusterView& cluster, const ClusterState& facts) {
  auto& warnings = cluster.warnings;
  for (const auto& resource : facts.resources) {
    if (resource.orphan) continue;
    if (resource.provider == "pacemaker" && resource.type == "remote" && resource.part == scheduler::BundlePart::none)
      warnings.push_back(msg::status::remote_node_unsupported(resource.id));
    if (resource.kind == scheduler::ResourceKind::bundle)
      warnings.push_back(msg::status::bundle_unsupported(resource.id));
  }
}

}  // namespace

void announce_safe_mode(const cib::Document& document) {
  if (!cib::has_notice(document, cib::safe_mode_notice)) return;
  for (const auto& notice : cib::notices(document)) fmt::print(stderr, "Warning: {}\n", notice);
}

std::string date_text(std::int64_t seconds) {
  return fmt::format("{:%a %b %e %H:%M:%S %Y}", io::local_calendar(WallTime{seconds}));
}

Result<ClusterView> build(const cib::Document& document, const resmgr::Snapshot& snapshot, LocalTime now) {
  const auto facts = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  ClusterView cluster;
  cluster.now = now.at;
  put_options(cluster, document, facts);
  cluster.has_cluster = !snapshot.local_node.empty();
  cluster.quorate = cluster.has_cluster ? snapshot.quorate : facts.quorum;
  cluster.quorum_reason = snapshot.quorum_reason;
  // Every member of a running cluster speaks this very protocol: the DC's version is this program's.
  if (cluster.dc_version.empty() && cluster.has_cluster) cluster.dc_version = RELEVO_VERSION;
  put_root(cluster, document);
  put_nodes(cluster, document, facts);
  cluster.dc = snapshot.dc;
  if (!cluster.has_cluster)
    for (const auto& node : cluster.nodes)
      if (node.is_dc) cluster.dc = node.name;
  const auto counts = pacemaker::count_instances(facts);
  cluster.instances = counts.all;
  cluster.disabled = counts.disabled;
  cluster.blocked = counts.blocked;
  put_resources(cluster, facts);
  put_fail_counts(cluster, facts);
  put_history(cluster, document, facts);
  put_failures(cluster, document, facts);
  cluster.fences = snapshot.fences;
  put_unfenced(cluster, document, facts);
  put_warnings(cluster, facts);
  put_probe_reasons(cluster, facts);
  for (auto& notice : cib::notices(document)) cluster.warnings.push_back(std::move(notice));
  put_moved(cluster, document, facts);
  put_tickets(cluster, document);
  return cluster;
}

}  // namespace relevo::status
