// The subcommands of `relevo lab`.
#include "cli/lab/lab.hpp"

#include "cli/lab/enter.hpp"
#include "cli/lab/faults.hpp"
#include "cli/lab/inventory.hpp"
#include "cli/lab/lifecycle.hpp"
#include "cli/lab/machine.hpp"
#include "cli/lab/power.hpp"
#include "cli/lab/power_switch.hpp"
#include "cli/lab/shared_disks.hpp"
#include "cli/lab/status.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::lab {

CommandTable commands() {
  CommandTable table{up_command(),
                     down_command(),
                     status_command(),
                     {"exec", "Run a command on a host", exec_main},
                     inventory_command(),
                     {"disk-holder", "", disk_holder_main},
                     {"keeper", "", keeper_main},
                     {"fence-agent", "", fence_agent_main}};
  for (const auto& more : {power_commands(), fault_commands(), disk_commands()})
    table.insert(table.end(), more.begin(), more.end());
  return table;
}

}  // namespace relevo::cli::lab
