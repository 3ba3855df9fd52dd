// Parses the arguments of `relevo report` and `relevo report-node`.
#include "cli/commands/report/report.hpp"

#include <unistd.h>

#include "cli/diagnosis/report/local.hpp"
#include "cli/diagnosis/report/report.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cluster_report.hpp"

namespace relevo::cli::report_command {
namespace {

int run_on_node(const Arguments& args) {
  const auto& operands = args.words();
  if (::geteuid() != 0) return print_error({msg::cluster_report::needs_root(), ErrorKind::permission});
  const auto from = parse_int(operands[0]), to = parse_int(operands[1]);
  const auto max_bytes = parse_uint(operands[2]);
  if (!from || !to || !max_bytes) return print_usage_error(msg::cluster_report::request_invalid());
  print_line(cluster_report::encode(cluster_report::collect_local(io::find_root(""), {*from, *to, *max_bytes}, false)));
  return exit_ok;
}

}  // namespace

void add_handlers(hostd::Handlers& handlers) {
  handlers.add(hostd::ops.collect_report,
               [](const hostd::ReportRange& range, const hostd::Respond<hostd::Text>& respond) {
                 const cluster_report::Selection selection{range.from_ms, range.to_ms, range.max_bytes};
                 respond({cluster_report::encode(cluster_report::collect_local(io::find_root(""), selection, false))});
               });
}

Command node_command() {
  return Command("report-node", "", run_on_node,
                 Usage("FROM_MS TO_MS MAX_BYTES", 3, 3, "Print this host's part of a report for relevo-hostd."));
}

}  // namespace relevo::cli::report_command
