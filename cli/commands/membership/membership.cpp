// The subcommands of `relevo membership`. They query the membership daemon and print its report.
#include "cli/commands/membership/membership.hpp"

#include <nlohmann/json.hpp>

#include "cli/cluster_admin/reload.hpp"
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

struct Common {
  std::string root;
  bool json = false;
};

/// Parses the options. Returns an exit code if the command must exit immediately.
std::optional<int> parse(Options& options, Common& common, const Args& args) {
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", common.root);
  options.flag("--json", "Print the result as JSON", common.json);
  return options.words(0, 0).parse_or_end(args);
}

int not_there(const Error& error) {
  return print_error(error, start_hint(error));
}

/// Returns null if the key report is unavailable, as with an older daemon. The rest of the status is still shown.
nlohmann::json keys_of(RingDaemon& daemon) {
  const auto keys = daemon.report("keys");
  return keys ? *keys : nlohmann::json();
}

int status_main(const Args& args) {
  Common common;
  Options options("relevo membership status [--json] [--root DIR]",
                  "Show this node's membership, quorum, links, timers and keys, and suggest fixes for any problems.\n\n"
                  "Example:\n"
                  "  relevo membership status");
  if (const auto ended = parse(options, common, args)) return *ended;
  auto daemon = RingDaemon::connect(common.root);
  if (!daemon) return not_there(daemon.error());
  const auto report = (*daemon)->report("status");
  if (!report) return not_there(report.error());
  const auto keys = keys_of(**daemon);
  if (common.json) {
    print_json(status_json(*report, keys));
    return exit_ok;
  }
  const auto text = status_text(*report, keys);
  if (!text) return print_error(text.error());
  fmt::print("{}", *text);
  return exit_ok;
}

int links_main(const Args& args) {
  Common common;
  Options options("relevo membership links [--json] [--root DIR]",
                  "Show the state, packet loss, latency, MTU and packet counts of each link to the other nodes.\n\n"
                  "Example:\n"
                  "  relevo membership links");
  if (const auto ended = parse(options, common, args)) return *ended;
  auto daemon = RingDaemon::connect(common.root);
  if (!daemon) return not_there(daemon.error());
  const auto report = (*daemon)->report("status");
  if (!report) return not_there(report.error());
  const auto rows = link_rows(*report);
  if (!rows) return print_error(rows.error());
  if (common.json)
    print_json(links_json(*rows));
  else
    fmt::print("{}", links_text(*rows));
  return exit_ok;
}

int top_main(const Args& args) {
  Common common;
  TopOptions top;
  std::uint32_t interval = 1000;
  std::string sort = "node";
  Options options(
      "relevo membership top [--once] [--interval MS] [--sort node|loss|latency|traffic] [--json] [--root DIR]",
      "Show the link statistics continuously, with traffic rates.\n"
      "Press n, l, t or b to sort by node, packet loss, latency or traffic. Press q to quit.\n\n"
      "Examples:\n"
      "  relevo membership top --sort latency\n"
      "  relevo membership top --once");
  options.flag("--once", "Collect statistics for one interval, print them and exit (implied by --json)", top.once);
  options.number("--interval", "Refresh the table every N milliseconds (default: 1000)", interval, 100, 3'600'000);
  options.value("--sort", "COLUMN", "Sort by node, loss, latency or traffic (default: node)", sort);
  if (const auto ended = parse(options, common, args)) return *ended;
  if (!sort_of(sort, top.sort)) return print_usage_error(msg::command::invalid_sort_column(sort));
  top.root = common.root;
  top.json = common.json;
  top.interval = std::chrono::milliseconds(interval);
  return run_top(top);
}

int reload_main(const Args& args) {
  Common common;
  Options options("relevo membership reload [--root DIR]",
                  "Apply this node's cluster.conf to all nodes. If a node rejects the file, no node applies it.\n"
                  "This is the same as 'relevo cluster reload corosync'.\n\n"
                  "Example:\n"
                  "  relevo membership reload");
  if (const auto ended = parse(options, common, args)) return *ended;
  return cluster_admin::reload_config(common.root, common.json);
}

}  // namespace

int run(const Args& args) {
  static const CommandTable table = {
      {"status", "Show the membership, quorum, links, timers and keys of this node", status_main},
      {"links", "Show the state, packet loss, latency and MTU of each link", links_main},
      {"top", "Show the link statistics continuously, with traffic rates", top_main},
      {"reload", "Apply the cluster.conf file of this node to all nodes", reload_main},
  };
  return run_command("relevo membership", table, args);
}

}  // namespace relevo::cli::membership_view
