// The tables of names for OCF exit codes and operation statuses. Their spelling follows crm_mon.
#include "resmgr/model/agent_result.hpp"

#include <array>

#include "resmgr/model/ocf.hpp"

namespace relevo::model {

std::string_view agent_result(int rc) {
  static constexpr std::array<std::string_view, 10> names = {"ok",
                                                             "error",
                                                             "invalid parameter",
                                                             "unimplemented feature",
                                                             "insufficient privileges",
                                                             "not installed",
                                                             "not configured",
                                                             "not running",
                                                             "promoted",
                                                             "promoted (failed)"};
  if (rc >= 0 && rc < static_cast<int>(names.size())) return names[static_cast<std::size_t>(rc)];
  if (rc == ocf_degraded) return "OCF_DEGRADED";
  return rc == ocf_degraded_promoted ? "promoted (degraded)" : "unknown";
}

std::string_view status_text(int op_status) {
  static constexpr std::array<std::string_view, 13> names = {"pending",
                                                             "complete",
                                                             "Cancelled",
                                                             "Timed Out",
                                                             "NOT SUPPORTED",
                                                             "Error",
                                                             "Hard error",
                                                             "Fatal error",
                                                             "Not installed",
                                                             "Internal communication failure",
                                                             "Cannot execute now",
                                                             "No fence device",
                                                             "CIB secrets unavailable"};
  const auto at = static_cast<std::size_t>(op_status) + 1;  // the table starts at -1, which is pending
  return op_status >= -1 && at < names.size() ? names[at] : "unknown";
}

}  // namespace relevo::model
