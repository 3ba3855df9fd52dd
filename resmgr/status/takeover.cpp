// Guards the failover assessment against safe mode, and formats its result.
#include "resmgr/status/takeover.hpp"

#include "resmgr/cib/notices.hpp"

namespace relevo::status {

std::vector<forecast::Readiness> read_takeover_readiness(const cib::Document& document,
                                                         const forecast::Conditions& conditions,
                                                         std::size_t work_limit) {
  if (cib::has_notice(document, cib::safe_mode_notice)) return {};
  return forecast::assess(document, conditions, work_limit);
}

std::string render_takeover(const std::vector<forecast::Readiness>& all) {
  std::string text = "Failover Readiness:\n";
  for (const auto& one : all)
    text += fmt::format("  * {}: {} ({})\n", one.resource, takeover::verdict_name(one.verdict), one.noted_reason());
  return all.empty() ? text + "  * No resource is active\n" : text;
}

}  // namespace relevo::status
