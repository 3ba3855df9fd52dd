// Subtracts the votes of the stopping nodes from the current total, and checks the quorum policy in the CIB.
#include "cli/cluster_admin/stop_check.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/session/session.hpp"
#include "cli/supervisor/ring.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/cib/withdrawal.hpp"

namespace relevo::cli::cluster_admin {
namespace {

std::vector<std::string> nodes_shutting_down(const cib::Document& cib) {
  const auto requests_shutdown = [](const pugi::xml_node& pair) {
    return xml::attribute_or(pair, "name") == "shutdown" && xml::attribute_or(pair, "value") != "0";
  };
  std::vector<std::string> names;
  for (const auto& state : cib.section("status").children("node_state"))
    if (state.child("transient_attributes").find_node(requests_shutdown))
      names.emplace_back(xml::attribute_or(state, "uname"));
  return names;
}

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

}  // namespace

bool stop_costs_quorum(const std::string& prefix, std::vector<std::string> nodes) {
  const auto report = supervisor::ask_ring(io::find_root(prefix), 5s);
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
  for (auto& name : nodes_shutting_down(cib)) nodes.push_back(std::move(name));
  const bool two_node = report->value("quorum", nlohmann::json::object()).value("two_node", false);
  return remaining_nodes_lack_quorum(*report, nodes) && cib::property(cib, "no-quorum-policy") != "ignore" &&
         !cib::are_all_exempt_from_quorum(cib, two_node);
}

bool stop_causes_reset(const std::string& prefix) {
  const auto root = io::find_root(prefix);
  const auto ring = supervisor::ask_ring_summary(root, 5s);
  if (!ring || ring->members.size() != 1 || ring->missing.empty() || !supervisor::resmgr_answers(root)) return false;
  session::CibSource source;
  source.root = prefix;
  const auto session = session::Session::open(source);
  if (!session) return false;
  const auto is_armed = [&](const cib::NodeWatchdog& one) {
    return one.node == ring->node && one.state == cib::watchdog_state::armed;
  };
  const auto needs_withdrawal = [&](const attributes::PrivateAttribute& one) {
    return one.node == ring->node && one.name == cib::needs_withdrawal_attribute;
  };
  return std::ranges::any_of(cib::node_watchdogs(session->document()), is_armed) &&
         std::ranges::any_of(session->snapshot().private_attributes, needs_withdrawal);
}

}  // namespace relevo::cli::cluster_admin
