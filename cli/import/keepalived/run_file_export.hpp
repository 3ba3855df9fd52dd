// Converts an import plan to the file of `relevo run`.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/plan.hpp"
#include "cli/import/keepalived/run_file_checks.hpp"
#include "cli/plans/run/file.hpp"

namespace relevo::cli::keepalived {

/// What the conversion needs to know beyond the configuration files.
struct NodeFacts {
  std::vector<ReadScript> read_script{};  ///< one for each file of the plan
  bool has_default_user = false;          ///< this host has `default_script_user`
};

/// The converted file, and what works differently from keepalived.
struct RunFileExport {
  Result<run_file::File> file;  ///< Errors: invalid, with every setting that the file cannot express.
  Findings findings;            ///< those of the plan, and those of the conversion
};
/// `node_addresses` has the values of --address.
[[nodiscard]] RunFileExport to_run_file(const ImportPlan& plan, const std::vector<std::string>& node_addresses,
                                        const NodeFacts& facts);

}  // namespace relevo::cli::keepalived
