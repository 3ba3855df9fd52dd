// The table of `relevo cluster`.
#include "cli/commands/cluster/cluster.hpp"

#include "cli/admin/cluster/node_control.hpp"
#include "cli/commands/cluster/key.hpp"
#include "cli/supervisor/other_stack.hpp"
#include "cli/supervisor/supervisor.hpp"

namespace relevo::cli::cluster {

CommandTable commands(bool is_pcs) {
  using enum cluster_admin::NodeAction;
  const auto control = [is_pcs](cluster_admin::NodeAction action) {
    return cluster_admin::node_command({.action = action, .if_running = is_pcs, .is_pcs = is_pcs});
  };
  return {
      control(start),
      control(stop),
      control(status),
      control(enable),
      control(disable),
      control(destroy),
      {"key", "List, rotate or retire cluster keys", key_commands},
      supervisor::supervise_command(),
      {"alone", "", supervisor::check_other_stack_main},
  };
}

}  // namespace relevo::cli::cluster
