// The table of `relevo cluster`.
#include "cli/commands/cluster/cluster.hpp"

#include "cli/cluster_admin/dlm_stop.hpp"
#include "cli/cluster_admin/node_control.hpp"
#include "cli/commands/cluster/key.hpp"
#include "cli/supervisor/other_stack.hpp"
#include "cli/supervisor/supervisor.hpp"

namespace relevo::cli::cluster {

CommandTable commands(bool is_pcs) {
  using enum cluster_admin::NodeAction;
  const auto control = [is_pcs](cluster_admin::NodeAction action) -> CommandFunction {
    return [=](const auto& args) {
      return cluster_admin::control_nodes({.action = action, .if_running = is_pcs, .is_pcs = is_pcs}, args);
    };
  };
  return {
      {"start", "Start the cluster on this node, on the named nodes, or on all nodes", control(start)},
      {"stop", "Stop the cluster on this node, on the named nodes, or on all nodes", control(stop)},
      {"status", "Show the daemons, membership and quorum of this node", control(status)},
      {"enable", "Start the cluster automatically at boot", control(enable)},
      {"disable", "Do not start the cluster at boot", control(disable)},
      {"destroy", "Stop the cluster and remove its configuration, key and state", control(destroy)},
      {"key", "List, rotate or retire cluster keys", key_main},
      {"supervise", "", supervisor::supervise_main},
      {"release-dlm", "", cluster_admin::release_dlm_main},
      {"alone", "", supervisor::check_other_stack_main},
  };
}

}  // namespace relevo::cli::cluster
