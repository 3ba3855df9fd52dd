// Declares the `pcs status` commands. status.cpp and status_query.cpp implement them.
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/status.hpp"
#include "cli/compat/pcs/status_query.hpp"

namespace relevo::cli::pcs {

CommandTable status_table() {
  const StatusHandler show = with_command_words(1, status_command);
  const ExitCodeHandler query = with_command_words(1, [](Arguments arguments) {
    const auto is_true = status_query(std::move(arguments));
    if (!is_true) return report_failure(is_true.error());
    return *is_true ? 0 : 2;
  });
  return {
      {"status,status status|", "[status]", "--full --hide-inactive --json --corosync_conf", show,
       "Show the status of the cluster. With --json, print it as JSON.\n"
       "On a terminal, 'relevo status' shows a summary that fits on one screen, unless --full is given.\n"
       "--full adds node attributes, fail counts and the fencing history. --hide-inactive omits stopped resources.",
       default_listing},
      {"status resources", "[RESOURCE|TAG] [node=NODE]", "--node --hide-inactive --json", show,
       "Show which resources run on which nodes.", read_only},
      {"status failover", "", "--json", show,
       "Show for each active resource whether it would fail over if its node were lost now.", read_only},
      {"status nodes", "[corosync|both]", "--json", show, help_of_next_row, read_only},
      {"status nodes config", "", "--corosync_conf --json", show, "Show the status of the nodes.", read_only},
      {"status cluster|corosync|quorum|xml", "", "", show, help_of_next_row, read_only},
      {"status pcsd", "[NODE...]", "", show,
       "Show one section of the status: the summary (cluster), membership (corosync), quorum votes (quorum),\n"
       "or host reachability (pcsd). 'xml' prints the whole status as XML.",
       read_only},
      {"status wait", "[TIMEOUT]", "", show,
       "Wait until the cluster has no pending actions. The default timeout is 60 minutes.\n"
       "Example: relevo status wait 30s",
       read_only},
      {"status query resource", "RESOURCE exists|is-stonith", "--quiet", query, help_of_next_row, read_only},
      {"status query resource", "RESOURCE is-type primitive|group|clone|bundle [unique] [promotable]", "--quiet", query,
       help_of_next_row, read_only},
      {"status query resource", "RESOURCE is-in-group|is-in-clone|is-in-bundle [ID]", "--quiet", query,
       help_of_next_row, read_only},
      {"status query resource",
       "RESOURCE is-state STATE [on-node NODE] [members all|any|none] [instances all|any|none]", "--quiet", query,
       "Check a condition on a resource, and print True (exit status 0) or False (exit status 2). --quiet prints "
       "nothing.\n"
       "STATE is started, stopped, promoted, unpromoted, starting, stopping, promoting, demoting, migrating, "
       "monitoring,\n"
       "pending, active, enabled, disabled, managed, unmanaged, maintenance, failed, failure_ignored, blocked, "
       "orphaned,\n"
       "or 'locked_to [NODE]'. By default, all members of a group, or at least one instance of a clone, must be in "
       "STATE.\n"
       "Example: relevo status query resource web is-state started on-node node1",
       read_only},
      {"status query resource", "RESOURCE get-type|get-nodes|get-members|get-index-in-group", "", query,
       "Print the type of a resource, its current nodes, its members, or its position in its group (starting at 0).",
       read_only},
      usage_fallback("status query", "status query"),
  };
}

}  // namespace relevo::cli::pcs
