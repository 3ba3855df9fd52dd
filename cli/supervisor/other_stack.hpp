// Detects a running Corosync or Pacemaker on this host. Two cluster managers would both start the same virtual IPs.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::supervisor {

/// Fails with `exists` if either is running. The message names the programs and says how to proceed.
Status check_no_other_stack();
/// Implements `relevo cluster alone`. The units use it as ExecCondition, so they are skipped if the check fails.
int check_other_stack_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::supervisor
