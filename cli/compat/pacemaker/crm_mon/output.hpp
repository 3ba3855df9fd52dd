// The steps that produce crm_mon's output: build the view, render it and write it.
#pragma once

#include <string>

#include "cli/compat/pacemaker/crm_mon/options.hpp"
#include "cli/reports/cluster_status.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::crm_mon {

/// Returns the filter that the options select.
[[nodiscard]] reports::StatusFilter filter_of(const Options& options);
/// Builds the status view, filtered by --node and --resource. Errors: invalid, if the CIB cannot be parsed.
Result<status::ClusterView> view_of(const resmgr::Snapshot& snapshot, const Options& options);
/// Renders the view as text, XML, JSON or HTML, according to `options.format`.
[[nodiscard]] std::string text_of(const status::ClusterView& cluster, const Options& options);
/// Writes `text` to `path`. A regular file is replaced atomically, so a reader never sees partial content.
/// An existing file keeps its mode. The umask determines the mode of a new file.
Status write_output_file(const std::string& path, const std::string& text);

}  // namespace relevo::cli::crm_mon
