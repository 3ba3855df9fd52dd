// Checks that the other nodes keep quorum, and then stops or destroys the cluster on this node.
#include "cli/commands/cluster/stop.hpp"

#include <unistd.h>

#include "cli/cluster_admin/stop_check.hpp"
#include "cli/supervisor/enable_destroy.hpp"
#include "cli/supervisor/stop.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/hosts.hpp"

namespace relevo::cli::cluster {

int stop_main(const std::vector<std::string>& args) {
  std::string prefix;
  bool if_running = false, force = false;
  Options options("relevo cluster stop [--if-running] [--force] [--root DIR]",
                  "Move the resources off this node, and then stop its cluster daemons.\n"
                  "To stop other nodes, pass their names or --all.\n\n"
                  "Examples:\n"
                  "  relevo cluster stop\n"
                  "  relevo cluster stop node2\n"
                  "  relevo cluster stop --all");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", prefix);
  options.flag("--if-running", "Do not fail if the cluster is already stopped on this node", if_running);
  options.flag("--force", "Stop this node even if the remaining nodes lose quorum, or its watchdog resets it", force);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  if (!force && cluster_admin::stop_costs_quorum(prefix))
    return print_error(Error(msg::hosts::stop_loses_quorum()), msg::hosts::stop_loses_quorum_hint());
  if (!force && cluster_admin::stop_causes_reset(prefix)) return print_error(Error(msg::hosts::stop_resets_node()));
  return supervisor::stop_local_node(io::find_root(prefix), if_running);
}

int destroy_main(const std::vector<std::string>& args) {
  std::string prefix;
  bool force = false;
  Options options(
      "relevo cluster destroy",
      "Stop the cluster on this node, and remove its configuration, key and state.\n"
      "To destroy the cluster on other nodes, pass their names or --all.\n"
      "The removed files are kept in /var/lib/relevo/destroyed until the next time you run this command.\n"
      "Warning: this command stops all resources on the affected nodes, and does not ask for confirmation.\n\n"
      "Examples:\n"
      "  relevo cluster destroy\n"
      "  relevo cluster destroy --all");
  options.flag("--force", "Continue even if the remaining nodes lose quorum", force);
  options.ignored("--yes", "this command does not ask for confirmation");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", prefix);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  // Playbooks remove a whole cluster by running this command on every node, so only a person is refused.
  if (!force && ::isatty(STDIN_FILENO) == 1 && cluster_admin::stop_costs_quorum(prefix))
    return print_error(Error(msg::hosts::stop_loses_quorum()), msg::hosts::stop_loses_quorum_hint());
  return supervisor::destroy_local_node(io::find_root(prefix));
}

}  // namespace relevo::cli::cluster
