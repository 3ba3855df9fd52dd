// Asks the forecast about a stop. Without a resource manager, it subtracts the votes of the nodes from the current
// total.
#include "cli/admin/cluster/stop_check.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/admin/witness/state.hpp"
#include "cli/session/session.hpp"
#include "cli/session/stranding_check.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/output.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/cib/withdrawal.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/mirror_check.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::cluster_admin {
namespace {

bool remaining_nodes_lack_quorum(const nlohmann::json& report, const std::vector<std::string>& stopping) {
  const auto quorum = report.value("quorum", nlohmann::json::object());
  auto votes = quorum.value("total_votes", std::int64_t{0});
  bool any_node_remains = false;
  for (const auto& member : report.value("members", nlohmann::json::array()))
    if (std::ranges::count(stopping, member.value("name", "")) == 0)
      any_node_remains = true;
    else
      votes -= member.value("votes", std::int64_t{0});
  return any_node_remains && votes < quorum.value("quorum", std::int64_t{0});
}

std::vector<forecast::SimulatedEvent> stops_of(const std::vector<std::string>& nodes) {
  std::vector<forecast::SimulatedEvent> stops;
  stops.reserve(nodes.size());
  for (const auto& name : nodes) stops.push_back({forecast::EventKind::stop, name});
  return stops;
}

bool is_alone(const supervisor::RingSummary& ring) { return ring.members.size() == 1 && !ring.missing.empty(); }

}  // namespace

bool stop_costs_quorum(const std::string& prefix, std::vector<std::string> nodes) {
  auto report = supervisor::ask_ring(io::find_root(prefix), 5s);
  // The last check of a witness can be minutes old.
  if (report && nodes.size() < 2 && witness_admin::run_check(io::find_root(prefix)))
    report = supervisor::ask_ring(io::find_root(prefix), 5s);
  if (!report) return false;
  const auto summary = supervisor::summarize(*report);
  if (!summary.quorate) return false;
  if (nodes.empty()) nodes.push_back(summary.node);
  // A resource manager that hangs must not keep an administrator from stopping it.
  if (!supervisor::resmgr_answers(io::find_root(prefix))) return remaining_nodes_lack_quorum(*report, nodes);
  session::CibSource source;
  source.root = prefix;
  const auto session = session::Session::open(source);
  if (!session) return remaining_nodes_lack_quorum(*report, nodes);
  const auto& cib = session->document();
  // The scheduler could crash this command in safe mode.
  const auto outcome = cib::has_notice(cib, cib::safe_mode_notice)
                           ? fail(UserMessage())
                           : forecast::predict(cib, session->conditions(), stops_of(nodes));
  return outcome ? outcome->costs_quorum() : remaining_nodes_lack_quorum(*report, nodes);
}

bool stop_causes_reset(const std::string& prefix) {
  const auto root = io::find_root(prefix);
  const auto report = supervisor::ask_ring(root, 5s);
  if (!report) return false;
  const auto ring = supervisor::summarize(*report);
  if (!is_alone(ring) && report->value("can_withdraw_promise", false)) return false;
  if (!supervisor::resmgr_answers(root)) return false;
  session::CibSource source;
  source.root = prefix;
  const auto session = session::Session::open(source);
  if (!session) return false;
  const auto is_armed = [&](const cib::NodeWatchdog& one) {
    return one.node == ring.node && one.state == cib::watchdog_state::armed;
  };
  const auto needs_withdrawal = [&](const attributes::PrivateAttribute& one) {
    return one.node == ring.node && one.name == cib::needs_withdrawal_attribute;
  };
  return std::ranges::any_of(cib::node_watchdogs(session->document()), is_armed) &&
         std::ranges::any_of(session->snapshot().private_attributes, needs_withdrawal);
}

Status check_mirrors_can_stop(const std::string& prefix, std::vector<std::string> nodes) {
  if (!supervisor::resmgr_answers(io::find_root(prefix))) return {};
  const auto session = session::Session::open_for_tool(prefix, "", 5s);
  if (!session || cib::has_notice(session->document(), cib::safe_mode_notice)) return {};
  if (nodes.empty()) nodes.push_back(session->snapshot().local_node);
  return forecast::check_mirrors_without(session->document(), io::local_now(), nodes);
}

void warn_about_stop(const std::string& prefix, std::vector<std::string> nodes) {
  // A resource manager that hangs, or a configuration that crashes the scheduler, must not prevent the stop.
  if (!supervisor::resmgr_answers(io::find_root(prefix))) return;
  auto session = session::Session::open_for_tool(prefix, "", 5s);
  if (!session || cib::has_notice(session->document(), cib::safe_mode_notice)) return;
  if (nodes.empty()) nodes.push_back(session->snapshot().local_node);
  session::warn_about_stranding(*session, {}, stops_of(nodes));
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session->document(), now.at, now.utc_offset);
  // The history of the resources is lost when the last node stops.
  const auto remains = [&](const scheduler::Node& node) {
    return node.online && std::ranges::count(nodes, node.name) == 0;
  };
  if (!cluster.options.fencing || std::ranges::none_of(cluster.nodes, remains)) return;
  for (const auto& name : nodes) {
    const auto node = scheduler::find_node(cluster, name);
    if (!node || !cluster.nodes[*node].online) continue;
    // A fence device counts too, so a node without any service is also fenced.
    const auto stays_active = [&](const scheduler::Instance& instance) {
      return (cluster.nodes[*node].maintenance || !cluster.resources[instance.resource].options.managed) &&
             std::ranges::any_of(instance.active, [&](auto record) { return cluster.histories[record].node == *node; });
    };
    if (std::ranges::any_of(cluster.instances, stays_active)) print_warning(msg::hosts::stop_leads_to_fence(name));
  }
}

std::vector<std::string> resources_left_on(const std::string& prefix, const std::string& node) {
  session::CibSource source;
  source.root = prefix;
  const auto session = session::Session::open(source);
  if (!session) return {};
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session->document(), now.at, now.utc_offset);
  const auto index = scheduler::find_node(cluster, node);
  // The caller must decide whether it trusts an unclean node.
  if (!index || cluster.nodes[*index].unclean) return {};
  const auto& state = cluster.nodes[*index];
  const auto is_unmanaged = [&](std::string_view name) {
    return std::ranges::any_of(cluster.instances, [&](const scheduler::Instance& instance) {
      return instance.history_name == name && !cluster.resources[instance.resource].options.managed;
    });
  };
  std::vector<std::string> names;
  for (const auto resource : op_history::NodeHistory(attributes::node_state(session->document(), state.id)).resources())
    if (op_history::may_be_active(resource) && !model::is_fence_class(xml::attribute_or(resource.element(), "class")) &&
        (!state.online || state.maintenance || is_unmanaged(resource.id())))
      names.emplace_back(resource.id());
  return names;
}

}  // namespace relevo::cli::cluster_admin
