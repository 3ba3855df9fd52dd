// Subtracts the votes of the stopping nodes from the current total, and checks the quorum policy in the CIB.
#include "cli/commands/hosts/quorum_loss.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/session/session.hpp"
#include "cli/supervisor/ring.hpp"
#include "common/message/codes/hosts.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"

namespace relevo::cli::hosts {

bool stop_costs_quorum(const std::string& prefix, const std::vector<std::string>& nodes) {
  const auto report = supervisor::ask_ring(io::find_root(prefix), 5s);
  if (!report) return false;
  const auto quorum = report->value("quorum", nlohmann::json::object());
  auto votes = quorum.value("total_votes", std::int64_t{0});
  bool any_node_remains = false;
  for (const auto& member : report->value("members", nlohmann::json::array()))
    if (std::find(nodes.begin(), nodes.end(), member.value("name", "")) == nodes.end())
      any_node_remains = true;
    else
      votes -= member.value("votes", std::int64_t{0});
  if (!any_node_remains || !quorum.value("quorate", false) || votes >= quorum.value("quorum", std::int64_t{0}))
    return false;
  session::CibSource source;
  source.root = prefix;
  const auto session = session::Session::open(source);
  if (!session) return true;
  return cib::property(session->document(), "no-quorum-policy") != "ignore" &&
         !cib::are_all_exempt_from_quorum(session->document(), quorum.value("two_node", false));
}

Status check_quorum_for_removal(const nlohmann::json& report, const std::string& node) {
  const auto quorum = report.value("quorum", nlohmann::json::object());
  if (!quorum.value("quorate", false)) return fail(ErrorKind::no_quorum, msg::hosts::removal_without_quorum(node));
  if (quorum.value("allow_downscale", false)) return {};
  auto votes = quorum.value("total_votes", std::int64_t{0});
  for (const auto& member : report.value("members", nlohmann::json::array()))
    if (member.value("name", "") == node) votes -= member.value("votes", std::int64_t{0});
  const auto needed = quorum.value("quorum", std::int64_t{0}) - (quorum.value("auto_tie_breaker", false) ? 1 : 0);
  if (votes >= needed) return {};
  return fail(ErrorKind::no_quorum, msg::hosts::removal_loses_quorum(node));
}

}  // namespace relevo::cli::hosts
