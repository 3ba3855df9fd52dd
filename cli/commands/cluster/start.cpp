// Parses the options of `relevo cluster start`.
#include "cli/commands/cluster/start.hpp"

#include "cli/cluster_admin/local_start.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::cluster {

int start_main(const std::vector<std::string>& args) {
  cluster_admin::StartRequest wanted;
  bool wait = false;
  Options options("relevo cluster start [--no-wait | --wait-limit N] [--root DIR]",
                  "Start the cluster daemons on this node, and wait until they are ready.\n"
                  "To start other nodes, pass their names or --all.\n\n"
                  "Examples:\n"
                  "  relevo cluster start\n"
                  "  relevo cluster start node1 node2\n"
                  "  relevo cluster start --all");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", wanted.root);
  options.flag("--wait", "Wait until the daemons are ready (default); --wait=N waits at most N seconds", wait,
               wanted.wait_s, 1, cluster_admin::longest_start_wait_s);
  options.flag("--no-wait", "Do not wait for the daemons to become ready", wanted.no_wait);
  options.number("--wait-limit", "Wait at most N seconds (default: 60)", wanted.wait_s, 1,
                 cluster_admin::longest_start_wait_s);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  if (wanted.no_wait && (wait || wanted.wait_s != cluster_admin::StartRequest().wait_s))
    warn_no_effect(wait ? "--wait" : "--wait-limit");
  return cluster_admin::start_local_node(wanted);
}

}  // namespace relevo::cli::cluster
