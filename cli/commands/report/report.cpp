// Collects this host's part of a report for relevo-hostd.
#include "cli/commands/report/report.hpp"

#include "cli/diagnosis/report/local.hpp"
#include "cli/diagnosis/report/report.hpp"

namespace relevo::cli::report_command {

void add_handlers(hostd::Handlers& handlers) {
  handlers.add(hostd::ops.collect_report,
               [](const hostd::ReportRange& range, const hostd::Respond<hostd::Text>& respond) {
                 const cluster_report::Selection selection{range.from_ms, range.to_ms, range.max_bytes};
                 respond({cluster_report::encode(cluster_report::collect_local(io::find_root(""), selection, false))});
               });
}

}  // namespace relevo::cli::report_command
