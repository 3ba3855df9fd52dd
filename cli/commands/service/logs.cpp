// Runs journalctl on a node, and prints the merged entries of all nodes.
#include "cli/commands/service/logs.hpp"

#include <fmt/chrono.h>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/plans/service/logs.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/service_lifecycle.hpp"

namespace relevo::cli::service_command {
namespace {

/// The journal matters most after a failure, so a node whose cluster is stopped uses its stored configuration.
Result<cib::Document> live_or_stored_cib() {
  const auto session = cluster_admin::open_cluster();
  if (session) return session->document().clone();
  const auto text = io::read_file(io::find_root("").cib_file());
  return text ? cib::Document::parse(*text) : pass(session.error());
}

Result<service::NodeLog> read_journal(const service::LogQuery& query) {
  const auto document = live_or_stored_cib();
  if (!document) return pass(document.error());
  const auto arguments = service::journal_arguments(*document, query);
  if (!arguments) return pass(arguments.error());
  const auto program = find_tool("journalctl");
  if (!program) return pass(program.error());
  const auto result = io::run_and_wait({.program = *program,
                                        .arguments = *arguments,
                                        .environment = {{"LC_ALL", "C"}},
                                        .timeout = hostd::ops.service_logs.timeout - 5s,
                                        .output_limit = 16U << 20});
  if (!result.started) return fail(result.error);
  if (result.timed_out) return fail(msg::service_lifecycle::journalctl_timed_out());
  if (result.exit_code != 0) return fail(msg::service_lifecycle::journalctl_failed(trim(result.err)));
  return service::parse_journal(result.out);
}

int show_logs(const Arguments& args) {
  const auto document = live_or_stored_cib();
  if (!document) return print_error(document.error());
  const auto queries = service::log_queries(
      *document, {args.words()[0], args.value("lines"), args.value("since"), args.value("node")}, io::local_now());
  if (!queries) return print_error(queries.error());
  const auto replies =
      hostd::client::send(io::find_root(""), hostd::ops.service_logs, {{"requests", hostd::encode(*queries)}});
  if (!replies) return print_error(replies.error());
  const auto log = service::merge_logs(*queries, *replies);
  for (const auto& entry : log.entries)
    say("{:%Y-%m-%d %H:%M:%S}.{:03} {} {}: {}", io::local_calendar(WallTime{entry.time_us / 1'000'000}),
        entry.time_us / 1000 % 1000, entry.node, entry.source, join(split(entry.message, '\n'), "\n    "));
  for (const auto& problem : log.problems) (void)print_error(Error(problem));
  if (log.entries.empty() && log.problems.empty()) say("The journals have no matching entries.");
  return log.problems.empty() ? exit_ok : exit_failed;
}

}  // namespace

Command logs_command() {
  return {
      "logs", "Show the journal of a service from all nodes", show_logs,
      Usage("NAME", 1, 1,
            "Show the latest journal entries of a service's units from all nodes, merged by time.\n"
            "If a node does not answer, the command prints the other entries, names that node, and exits with 1.\n\n"
            "Examples:\n"
            "  relevo service logs nginx --since 10min",
            {{"--lines, -n COUNT", "Show at most this many entries, up to 2000 (default: 100)"},
             {"--since TIME", "Omit entries that are older than this, such as 2h or '2026-03-01 14:30'"},
             {"--node NODE", "Read only the journal of this node"}})};
}

void add_log_handler(hostd::Handlers& handlers) {
  handlers.add(hostd::ops.service_logs,
               [](const service::LogQuery& query, const hostd::Respond<service::NodeLog>& respond) {
                 respond.with(read_journal(query));
               });
}

}  // namespace relevo::cli::service_command
