// The first process of a trial. It builds the sandbox, and becomes a nested systemd.
#pragma once

#include "cli/diagnosis/trial/plan/order.hpp"
#include "resmgr/doctor/local_mounts.hpp"

namespace relevo::cli::trial {

/// With this byte, the process asks the supervisor to map its user IDs. The supervisor answers with the same byte.
inline constexpr char mapping_request = '\n';

/// Must run as PID 1 of a new namespace. It moves into `cgroup`, and a child sends the outcome to `channel`.
[[noreturn]] void boot(const Order& order, const relevo::doctor::LocalMounts& mounts, const std::string& cgroup,
                       int channel);

}  // namespace relevo::cli::trial
