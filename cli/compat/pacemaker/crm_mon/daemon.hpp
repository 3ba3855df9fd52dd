// `crm_mon --daemonize`, which keeps a file with the cluster status up to date. ocf:pacemaker:ClusterMon depends on it.
#pragma once

#include "cli/compat/pacemaker/crm_mon/options.hpp"

namespace relevo::cli::crm_mon {

/// Starts the daemon, which runs until it receives SIGTERM, SIGINT or SIGHUP.
/// Returns the exit code after the initial output file and the PID file have been written.
int run_in_background(const Options& options);

}  // namespace relevo::cli::crm_mon
