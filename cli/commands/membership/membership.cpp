// The subcommands of `relevo membership`. They query the membership daemon and print its report.
#include "cli/commands/membership/membership.hpp"

#include <nlohmann/json.hpp>

#include "cli/admin/cluster/reload.hpp"
#include "cli/commands/membership/top.hpp"
#include "cli/commands/membership/view.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/command.hpp"

namespace relevo::cli::membership_view {
namespace {

using Args = std::vector<std::string>;

constexpr Option json_option{"--json", "Print the result as JSON"};

int not_there(const Error& error) {
  return print_error(error, start_hint(error));
}

/// Returns null if the key report is unavailable, as with an older daemon. The rest of the status is still shown.
nlohmann::json keys_of(RingDaemon& daemon) {
  const auto keys = daemon.report("keys");
  return keys ? *keys : nlohmann::json();
}

int status_main(const Arguments& args) {
  auto daemon = RingDaemon::connect(args.value("root"));
  if (!daemon) return not_there(daemon.error());
  const auto report = (*daemon)->report("status");
  if (!report) return not_there(report.error());
  const auto keys = keys_of(**daemon);
  if (args.has("json")) {
    print_json(status_json(*report, keys));
    return exit_ok;
  }
  const auto text = status_text(*report, keys);
  if (!text) return print_error(text.error());
  fmt::print("{}", *text);
  return exit_ok;
}

int links_main(const Arguments& args) {
  auto daemon = RingDaemon::connect(args.value("root"));
  if (!daemon) return not_there(daemon.error());
  const auto report = (*daemon)->report("status");
  if (!report) return not_there(report.error());
  const auto rows = link_rows(*report);
  if (!rows) return print_error(rows.error());
  if (args.has("json"))
    print_json(links_json(*rows));
  else
    fmt::print("{}", links_text(*rows));
  return exit_ok;
}

int top_main(const Arguments& args) {
  TopOptions top;
  top.once = args.has("once");
  if (!sort_of(args.value("sort", "node"), top.sort))
    return print_usage_error(msg::command::invalid_sort_column(args.value("sort", "node")));
  top.root = args.value("root");
  top.json = args.has("json");
  top.interval = std::chrono::milliseconds(args.number("interval", 1000));
  return run_top(top);
}

int reload_main(const Arguments& args) { return cluster_admin::reload_config(args.value("root"), args.has("json")); }

}  // namespace

CommandTable commands() {
  return {
      Command(
          "status", "Show the membership, quorum, links, timers and keys of this node", status_main,
          Usage("[--json] [--root DIR]", 0, 0,
                "Show this node's membership, quorum, links, timers and keys, and suggest fixes for any problems.\n\n"
                "Example:\n"
                "  relevo membership status",
                {root_option, json_option})),
      Command("links", "Show the state, packet loss, latency and MTU of each link", links_main,
              Usage("[--json] [--root DIR]", 0, 0,
                    "Show the state, packet loss, latency, MTU and packet counts of each link to the other nodes.\n\n"
                    "Example:\n"
                    "  relevo membership links",
                    {root_option, json_option})),
      Command("top", "Show the link statistics continuously, with traffic rates", top_main,
              Usage("[--once] [--interval MS] [--sort node|loss|latency|traffic] [--json] [--root DIR]", 0, 0,
                    "Show the link statistics continuously, with traffic rates.\n"
                    "Press n, l, t or b to sort by node, packet loss, latency or traffic. Press q to quit.\n\n"
                    "Examples:\n"
                    "  relevo membership top --sort latency\n"
                    "  relevo membership top --once",
                    {{"--once", "Collect statistics for one interval, print them and exit (implied by --json)"},
                     number_option("--interval N", "Refresh the table every N milliseconds (default: 1000)", 100,
                                   3'600'000),
                     {"--sort COLUMN", "Sort by node, loss, latency or traffic (default: node)"},
                     root_option,
                     json_option})),
      Command("reload", "Apply the cluster.conf file of this node to all nodes", reload_main,
              Usage("[--root DIR]", 0, 0,
                    "Apply this node's cluster.conf to all nodes. If a node rejects the file, no node applies it.\n"
                    "This is the same as 'relevo cluster reload corosync'.\n\n"
                    "Example:\n"
                    "  relevo membership reload",
                    {root_option, json_option}))};
}

}  // namespace relevo::cli::membership_view
