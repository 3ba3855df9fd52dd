// The table of `relevo cluster`.
#include "cli/commands/cluster/cluster.hpp"

#include "cli/commands/cluster/key.hpp"
#include "cli/commands/cluster/start.hpp"
#include "cli/commands/cluster/status.hpp"
#include "cli/commands/cluster/stop.hpp"
#include "cli/supervisor/enable_destroy.hpp"
#include "cli/supervisor/other_stack.hpp"
#include "cli/supervisor/supervisor.hpp"

namespace relevo::cli::cluster {

int run(const std::vector<std::string>& args, const CommandTable& more) {
  CommandTable table = {
      {"start", "Start the cluster on this node, on the named nodes, or on all nodes", start_main},
      {"stop", "Stop the cluster on this node, on the named nodes, or on all nodes", stop_main},
      {"status", "Show the daemons, membership and quorum of this node", status_main},
      {"enable", "Start the cluster automatically at boot", supervisor::enable_main},
      {"disable", "Do not start the cluster at boot", supervisor::disable_main},
      {"destroy", "Stop the cluster and remove its configuration, key and state", destroy_main},
      {"key", "List, rotate or retire cluster keys", key_main},
      {"supervise", "", supervisor::supervise_main},
      {"alone", "", supervisor::check_other_stack_main},
  };
  table.insert(table.end(), more.begin(), more.end());
  return run_command("relevo cluster", table, args);
}

}  // namespace relevo::cli::cluster
