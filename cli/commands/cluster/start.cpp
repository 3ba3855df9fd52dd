// Parses the options of `relevo cluster start`.
#include "cli/commands/cluster/start.hpp"

#include "cli/cluster_admin/local_start.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::cluster {

int start_main(const std::vector<std::string>& args) {
  cluster_admin::StartRequest wanted;
  bool wait = false;
  Options options("relevo cluster start [--no-wait | --wait-limit S] [--root DIR]",
                  "Starts this node's daemons and waits until the node is up. With --all, or names of nodes: those.");
  options.value("--root", "DIR", "everything below this folder instead of /", wanted.root);
  options.flag("--wait", "wait until the node is up (the default), for so many seconds with =N", wait, wanted.wait_s, 1,
               cluster_admin::longest_start_wait_s);
  options.flag("--no-wait", "do not wait", wanted.no_wait);
  options.number("--wait-limit", "seconds to wait (default: 60)", wanted.wait_s, 1,
                 cluster_admin::longest_start_wait_s);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  return cluster_admin::start_local_node(wanted);
}

}  // namespace relevo::cli::cluster
