// Builds the cluster view. pacemaker/cluster_status.cpp builds the status model that the view extends.
#include "resmgr/status/cluster_view.hpp"

#include <algorithm>
#include <set>
#include <map>
#include <utility>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/rollback.hpp"
#include "common/message/codes/quorum.hpp"
#include "common/message/codes/status.hpp"
#include "common/message/codes/witness.hpp"
#include "common/message/codes/witness_report.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/check_results/results.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/forecast/stranded_addresses.hpp"
#include "resmgr/explain/unusable_devices.hpp"
#include "resmgr/fencer/fencer.hpp"
#include "resmgr/manifest/state/rollback.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/model/watchdog_agents.hpp"
#include "resmgr/scheduler/fence_devices/distrust.hpp"
#include "resmgr/scheduler/holds/absent_nodes.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "resmgr/status/time_format.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/status/run_warnings.hpp"
#include "resmgr/status/unfinished_commands.hpp"
#include "resmgr/takeover/comparison_findings.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::status {
namespace {

using scheduler::ClusterState;

void put_tags(ClusterView& cluster, const cib::Document& document) {
  for (const auto& tag : document.section("tags").children("tag"))
    for (const auto& member : tag.children("obj_ref"))
      cluster.tags[tag.attribute("id").value()].emplace_back(xml::attribute_or(member, "id"));
}

/// The last one first, as crm_mon lists them.
void sort_bans(ClusterView& cluster, const cib::Document& document) {
  std::map<std::string_view, std::size_t> places;
  for (const auto& constraint : document.section("constraints").children())
    places.emplace(xml::attribute_or(constraint, "id"), places.size());
  std::stable_sort(cluster.bans.begin(), cluster.bans.end(),
                   [&](const BanLine& a, const BanLine& b) { return places[a.id] > places[b.id]; });
}

void put_moved(ClusterView& cluster, const cib::Document& document, const ClusterState& facts,
               const std::vector<temporary::Holding>& holdings) {
  // These constraints have a warning of their own, which names the right command.
  std::set<std::string, std::less<>> without_owner;
  for (const auto& holding : holdings)
    for (const auto& setting : holding.settings)
      if (holding.fate != temporary::Fate::running) without_owner.insert(setting.record.element_id);
  for (const auto& location : facts.locations) {
    const std::string id(facts.resources[location.resource].id);
    for (const auto& [node, score] : location.scores)
      if (score < model::Score(0))
        cluster.bans.push_back({std::string(location.id), id, std::string(facts.nodes[node].name), score.value,
                                location.role == scheduler::Role::promoted});
    const bool ours = location.id.starts_with("cli-prefer-") || location.id.starts_with("cli-ban-");
    if (!ours || location.scores.empty() || without_owner.contains(location.id)) continue;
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
  cluster.cib_schema = xml::attribute_or(root, "validate-with");
  cluster.cib_feature_set = xml::attribute_or(root, "crm_feature_set");
  const auto stack = cib::property(document, "cluster-infrastructure");  // not an option, so it has no default
  if (!cluster.has_cluster) cluster.stack = stack.value_or("unknown");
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
  cluster.has_fence_device = cib::assumes_self_reset(document) ||
                             std::any_of(facts.resources.begin(), facts.resources.end(),
                                         [](const auto& one) { return one.is_fence_device() && !one.orphan; });
  cluster.maintenance_mode = options.maintenance;
  cluster.symmetric = options.symmetric;
  cluster.stop_all = options.stop_all;
  cluster.no_quorum_policy = cib::text_option(document, "no-quorum-policy");
  cluster.fencing_timeout_ms = to_ms(cib::duration_option(document, "stonith-timeout"));
  cluster.fencing_delay_ms = to_ms(cib::duration_option(document, "priority-fencing-delay"));
}

/// Returns the failed fence of the node that is the newest one or is being retried, or null. `fences` is newest first.
const resmgr::Fence* current_failure(const std::vector<resmgr::Fence>& fences, std::string_view node) {
  // An older failure belongs to an earlier loss of the node.
  constexpr std::int64_t longest_retry_pause_s = 60;
  std::optional<WallTime> retried_at;
  for (const auto& fence : fences) {
    if (fence.target != node || fence.action == "on") continue;
    if (fence.state != resmgr::FenceState::pending) {
      const bool is_current = !retried_at || retried_at->seconds - fence.at.seconds <= longest_retry_pause_s;
      return fence.state == resmgr::FenceState::failed && is_current ? &fence : nullptr;
    }
    retried_at = fence.at;
  }
  return nullptr;
}

/// A node that has to be switched off first, and why that has not happened. One that is being fenced is no trouble yet.
void put_unfenced(ClusterView& cluster, const cib::Document& document, const ClusterState& facts) {
  // Nothing can be fenced before `relevo quorum unblock`, so the warning then names both commands in their order.
  bool needs_unblock = false;
  const auto reason = typed_quorum_reason(cluster.quorum_reason);
  for (const auto code : std::initializer_list<MessageId>{msg::quorum::waiting_for_all, msg::witness::peer_has_claimed,
                                                          msg::witness::cannot_claim, msg::witness::no_record})
    needs_unblock = needs_unblock || !reason.find(code).empty();
  for (const auto& node : facts.nodes) {
    if (!node.unclean) continue;
    const auto* last = current_failure(cluster.fences, node.name);
    const bool is_reached = fencer::can_fence(document, std::string(node.name));
    if (is_reached && last == nullptr) continue;
    // A node that boots before its peer has only to wait, so the lack of a device alone gives no warning.
    if (needs_unblock && last == nullptr) continue;
    auto cause = is_reached ? msg::status::fencing_failed(last->reason_message())
                            : explain::unusable_device_of(facts, std::string(node.name));
    if (cause.empty()) cause = msg::status::no_fence_device();
    const auto warning = needs_unblock ? msg::status::node_not_fenced_without_quorum : msg::status::node_not_fenced;
    cluster.warnings.push_back(warning(node.name, cause));
  }
}

/// An unclean node, and a cluster without any device, have their own warnings.
void put_nodes_without_device(ClusterView& cluster, const cib::Document& document, const ClusterState& facts) {
  if (!cluster.fencing_enabled || !cluster.has_fence_device) return;
  for (const auto& node : facts.nodes) {
    if (node.unclean || node.kind != scheduler::NodeKind::cluster) continue;
    const std::string name(node.name);
    // A node can run its own device, but not after it has failed. Only the other nodes count.
    if (const auto cause = explain::unusable_device_of(facts, name);
        !cause.empty() &&
        fencer::fencing_levels_for(document, {name, false, explain::other_nodes(facts, name)}, facts.now).levels.empty()) {
      cluster.warnings.push_back(msg::status::node_device_unusable(name, cause));
      continue;
    }
    // can_fence() reads the whole CIB again, so the usual cases come first.
    bool has_device = false, has_watchdog = cib::assumes_self_reset(document);
    for (const auto index : facts.resources.indexes()) {
      const auto& device = facts.resources[index];
      if (has_device || !device.is_fence_device() || device.orphan) continue;
      has_device = fencer::may_target(facts, index, name);
      has_watchdog = has_watchdog && device.type != model::watchdog_agent;
    }
    if (!has_device && !has_watchdog && !fencer::can_fence(document, name))
      cluster.warnings.push_back(msg::status::node_cannot_be_fenced(name));
  }
}

/// The warning of an unclean node already names the next command, and a test needs a node that is online.
void put_distrusted_devices(ClusterView& cluster, const cib::Document& document, const ClusterState& facts) {
  for (const auto& use : fencer::distrusted_devices(document)) {
    const auto node = scheduler::find_node(facts, use.target);
    if (!node) continue;
    // A test would skip a disabled device.
    const auto device = scheduler::find_resource(facts, use.device);
    const bool is_disabled = device && facts.resources[*device].options.target_role == scheduler::Role::stopped;
    const auto warning = !facts.nodes[*node].online ? msg::fencing::distrust_warning
                         : is_disabled              ? msg::status::disabled_device_distrusted
                                                    : msg::fencing::distrust_warning_online;
    cluster.warnings.push_back(warning(use.device, use.target));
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

/// Adds the plan's warnings about resources that stay stopped because they may be active on an absent node.
void put_held_starts(ClusterView& cluster, const cib::Document& document, const scheduler::ClusterState& state,
                     const resmgr::Snapshot& snapshot) {
  // Planning is slow, so it needs a reason. In safe mode, the configuration could crash this command too.
  if (!scheduler::has_resources_on_absent_nodes(document) || cib::has_notice(document, cib::safe_mode_notice)) return;
  scheduler::PlanOptions options;
  options.holds = snapshot.holds;
  auto plan = scheduler::plan(document, state, options);
  for (auto& warning : plan.warnings)
    if (warning.is(msg::event::active_on_absent_node) &&
        std::find(cluster.warnings.begin(), cluster.warnings.end(), warning) == cluster.warnings.end())
      cluster.warnings.push_back(std::move(warning));
}

/// Only the store gives the third vote, even if a node stops in order. A slow witness still has its vote.
void put_witness_hazard(ClusterView& cluster, const cib::Document& document) {
  // The reason has this form only while it does not count the witness's vote.
  const auto votes = cluster.quorum_reason.find(msg::quorum::votes);
  if (!cluster.quorate || votes.empty() || votes.argument("needed").text() != "2" ||
      !cib::has_notice(document, cib::witness_notice))
    return;
  const auto held = cluster.quorum_reason.find(msg::witness::held_by);
  cluster.warnings.push_back(held.empty() ? msg::witness_report::needs_both_nodes()
                                          : msg::witness_report::needs_holder(held.argument("node")));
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
  static_cast<ClusterStatus&>(cluster) = read_full_status(facts, document);
  put_tags(cluster, document);
  cluster.now = now.at;
  put_options(cluster, document, facts);
  cluster.has_cluster = !snapshot.local_node.empty();
  cluster.quorate = cluster.has_cluster ? snapshot.quorate : facts.quorum;
  cluster.quorum_reason = snapshot.quorum_reason;
  // Every member of a running cluster speaks this very protocol: the DC's version is this program's.
  if (cluster.dc_version.empty() && cluster.has_cluster) cluster.dc_version = RELEVO_VERSION;
  put_root(cluster, document);
  cluster.dc = snapshot.dc;
  if (!cluster.has_cluster)
    for (const auto& node : cluster.nodes)
      if (node.is_dc) cluster.dc = node.name;
  cluster.fences = snapshot.fences;
  put_unfenced(cluster, document, facts);
  if (cluster.has_cluster) put_nodes_without_device(cluster, document, facts);
  put_distrusted_devices(cluster, document, facts);
  if (cluster.has_cluster) put_held_starts(cluster, document, facts, snapshot);
  put_warnings(cluster, facts);
  for (const auto& probe : cluster.refused_probes)
    cluster.warnings.push_back(
        msg::status::probe_refused(probe.resource, probe.node, model::without_embedded_secrets(probe.reason)));
  for (auto& notice : cib::notices(document)) cluster.warnings.push_back(std::move(notice));
  for (auto& warning : forecast::stranded_address_warnings(facts)) cluster.warnings.push_back(std::move(warning));
  const auto checks = check_results::read_results(facts);
  for (const auto& group : check_results::failing_everywhere(checks)) cluster.warnings.push_back(group.warning());
  put_witness_hazard(cluster, document);
  put_run_warnings(cluster, document);
  if (const auto rollback = manifest::pending_rollback(document))
    cluster.warnings.push_back(msg::rollback::pending(format_timestamp(rollback->deadline.seconds)));
  const auto holdings = temporary::read_holdings(document, snapshot.private_attributes, snapshot.fences);
  for (auto& warning : unfinished_commands(document, snapshot, holdings, now.at))
    cluster.warnings.push_back(std::move(warning));
  cluster.watchdogs = cib::node_watchdogs(document);
  for (auto& warning : cib::watchdog_state_warnings(document)) cluster.warnings.push_back(std::move(warning));
  for (const auto& one : takeover::local_data(facts)) cluster.local_data[one.service] = one.paths;
  cluster.mirrors = takeover::mirrors(facts);
  for (const auto& one : cluster.mirrors)
    if (auto warning = one.warning(); !warning.empty()) cluster.warnings.push_back(std::move(warning));
  for (auto& warning : takeover::conversion_warnings(facts)) cluster.warnings.push_back(std::move(warning));
  for (const auto& one : file_sync::declarations(document))
    cluster.file_revisions[one.service] = file_sync::node_revisions(facts, one);
  for (auto& warning : file_sync::revision_warnings(document, facts)) cluster.warnings.push_back(std::move(warning));
  for (const auto& one : takeover::comparison_findings(facts))
    (one.is_status_warning ? cluster.warnings : cluster.comparison_notes).push_back(one.text());
  put_moved(cluster, document, facts, holdings);
  put_tickets(cluster, document);
  return cluster;
}

}  // namespace relevo::status
