// Reads the inputs of the failover assessment, and formats its result.
#include "resmgr/status/takeover.hpp"

#include "common/message/codes/quorum.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/membership_settings.hpp"

namespace relevo::status {

takeover::Arbiter arbiter_state(const UserMessage& quorum_reason) {
  // With the arbiter's vote, the code is votes_with_arbiter. A daemon of an earlier release sends no code.
  return quorum_reason.find(msg::quorum::votes).empty() ? takeover::Arbiter::voting : takeover::Arbiter::missing;
}

std::vector<takeover::Readiness> read_takeover_readiness(const cib::Document& document, const io::Root& root,
                                                         LocalTime now, takeover::Arbiter arbiter,
                                                         std::size_t work_limit) {
  if (cib::has_notice(document, cib::safe_mode_notice)) return {};
  const auto config = read_cluster_config(root);
  return takeover::assess(document, scheduler::read_cluster_state(document, now.at, now.utc_offset),
                          config ? &*config : nullptr, arbiter, work_limit);
}

std::string render_takeover(const std::vector<takeover::Readiness>& all) {
  std::string text = "Failover Readiness:\n";
  for (const auto& one : all)
    text += fmt::format("  * {}: {} ({})\n", one.resource, takeover::verdict_name(one.verdict), one.reason);
  return all.empty() ? text + "  * No resource is active\n" : text;
}

}  // namespace relevo::status
