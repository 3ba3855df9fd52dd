// Reports the checks and notify scripts that depend on keepalived, which does not run after the import.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/included_files.hpp"
#include "cli/import/keepalived/preflight.hpp"

namespace relevo::cli::keepalived {

/// A command that the tracker would run.
struct ImportedCommand {
  std::string text;
  SourceLocation at;
  bool is_check = false;
};
/// Returns the commands of one node without duplicates. A preflight report refers to them by their index.
[[nodiscard]] std::vector<ImportedCommand> imported_commands(const ImportPlan& plan, const NodeFile& node_file);
/// Returns whether one of the node's commands calls a script, which can change while keepalived.conf stays the same.
[[nodiscard]] bool calls_script_files(const ImportPlan& plan, const NodeFile& node_file);

/// Inspects the commands, this host's scripts, and the scripts in the copies of the other nodes' files.
/// `sources` has the order of the plan's files. A script that a copy lacks gets a note.
[[nodiscard]] Findings inspect_scripts(const ImportPlan& plan, const std::vector<ConfigSource>& sources);
/// Returns an error for each line that a node has reported, and a warning for each node that has inspected nothing.
[[nodiscard]] Findings reported_script_findings(const ImportPlan& plan, const Reports& reports);

}  // namespace relevo::cli::keepalived
