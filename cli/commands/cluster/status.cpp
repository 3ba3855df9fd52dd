// Parses the options of `relevo cluster status`.
#include "cli/commands/cluster/status.hpp"

#include "cli/cluster_admin/local_status.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::cluster {

int status_main(const std::vector<std::string>& args) {
  std::string prefix;
  bool as_json = false;
  Options options("relevo cluster status [--json] [--root DIR]",
                  "Show the daemon status, cluster membership and quorum state on this node.\n"
                  "To see which nodes the cluster is running on, use --all.\n\n"
                  "Example:\n"
                  "  relevo cluster status");
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", prefix);
  options.flag("--json", "Print the result as JSON", as_json);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  return cluster_admin::print_local_status(io::find_root(prefix), as_json);
}

}  // namespace relevo::cli::cluster
