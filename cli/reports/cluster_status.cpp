// Builds and filters the status model.
#include "cli/reports/cluster_status.hpp"

#include <fmt/format.h>

#include "cli/support/pacemaker_exit.hpp"
#include "common/io/local_time.hpp"
#include "resmgr/cib/offline/file_change.hpp"
#include "resmgr/status/text.hpp"

namespace relevo::cli::reports {

Result<status::ClusterView> build_status(const resmgr::Snapshot& snapshot, const StatusFilter& filter,
                                         bool announces_safe_mode) {
  const auto document = cib::offline::parse_for_display(snapshot.cib);
  if (!document) return pass(document.error());
  if (announces_safe_mode) status::announce_safe_mode(*document);
  auto cluster = status::build(*document, snapshot, io::local_now());
  if (cluster) status::select_only(*cluster, filter.node, filter.resource);
  if (cluster && !filter.fencing_history) cluster->fences.clear();
  return cluster;
}

tl::expected<status::ClusterView, int> read_status(const session::CibSource& source, const StatusFilter& filter,
                                                   bool announces_safe_mode) {
  const auto snapshot = session::read_snapshot(source);
  if (!snapshot) {
    fmt::print(stderr, "crm_mon: Connection to cluster failed: {}\n", snapshot.error().message);
    return tl::unexpected<int>(source.file.empty() ? pacemaker::exit_disconnected : pacemaker::exit_no_input);
  }
  auto cluster = build_status(*snapshot, filter, announces_safe_mode);
  if (cluster) return std::move(*cluster);
  fmt::print(stderr, "crm_mon: {}\n", cluster.error().message);
  return tl::unexpected<int>(pacemaker::exit_data);
}

}  // namespace relevo::cli::reports
