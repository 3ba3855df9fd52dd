// Subtracts the votes of the node from the current total.
#include "cli/commands/hosts/quorum_loss.hpp"

#include <nlohmann/json.hpp>

#include "common/message/codes/hosts.hpp"

namespace relevo::cli::hosts {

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
