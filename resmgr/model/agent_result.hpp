// The names of OCF exit codes and operation statuses, as Pacemaker's tools print them.
#pragma once

#include <string_view>

namespace relevo::model {

/// Returns the name of an exit code, such as `not running` for 7. Sources: OCF resource agent API; crm_mon 2.1.5
/// output.
[[nodiscard]] std::string_view agent_result(int rc);

/// Returns the name of an `op-status`, such as `complete` for 0 or `Timed Out` for 2. Source: crm_mon 2.1.5 output.
[[nodiscard]] std::string_view status_text(int op_status);

}  // namespace relevo::model
