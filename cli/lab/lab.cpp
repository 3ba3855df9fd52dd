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

int run(const std::vector<std::string>& args) {
  static const CommandTable table = {
      {"up", "Create a simulated cluster and a client on this machine", up_main},
      {"down", "Remove a lab", down_main},
      {"status", "Show the hosts, their addresses and the network faults", status_main},
      {"exec", "Run a command on a host", exec_main},
      {"inventory", "Print an Ansible inventory of the hosts", inventory_main},
      {"power-off", "Simulate a power failure of a host", power_off_main},
      {"power-on", "Power a host on", power_on_main},
      {"pause", "Suspend all processes of a host", pause_main},
      {"resume", "Resume the processes of a paused host", resume_main},
      {"link-down", "Disconnect the network links of a host", link_down_main},
      {"link-up", "Reconnect the network links of a host", link_up_main},
      {"partition", "Block all traffic between groups of hosts", partition_main},
      {"one-way", "Drop all packets from one group of hosts to another", one_way_main},
      {"loss", "Drop a percentage of a host's packets", loss_main},
      {"delay", "Delay a host's packets", delay_main},
      {"heal", "Remove all network faults", heal_main},
      {"disk-fail", "Simulate I/O errors between one node and a shared disk", disk_fail_main},
      {"disk-hang", "Simulate hung I/O between one node and a shared disk", disk_hang_main},
      {"disk-repair", "Restore a node's access to a shared disk", disk_repair_main},
      {"disk-holder", "", disk_holder_main},
      {"keeper", "", keeper_main},
      {"fence-agent", "", fence_agent_main},
  };
  return run_command("relevo lab", table, args);
}

}  // namespace relevo::cli::lab
