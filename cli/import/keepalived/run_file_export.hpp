// Converts an import plan to the file of `relevo run`.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/plan.hpp"
#include "cli/plans/run/file.hpp"

namespace relevo::cli::keepalived {

/// The converted file, and what works differently from keepalived.
struct RunFileExport {
  run_file::File file;
  std::vector<UserMessage> warnings;
};
/// `node_addresses` has the values of --address. Errors: invalid, with every setting that the file cannot express.
Result<RunFileExport> to_run_file(const ImportPlan& plan, const std::vector<std::string>& node_addresses);

}  // namespace relevo::cli::keepalived
