// Writes the status, configuration and logs of all hosts to one archive for troubleshooting.
#pragma once

#include <string>

#include "cli/support/commands.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::cluster_report {

/// The arguments of `relevo report`. An empty text selects the default.
struct Request {
  std::string file, root, from, to, incident, max_size;
  bool local = false, overwrite = false;
};

/// Returns the command behind `relevo report` and `crm report`. With `default_file`, FILE is optional.
[[nodiscard]] Command report_command(const std::string& default_file = "");

/// Writes the archive, and prints a summary to standard error. A missing host causes only a warning.
/// Errors: invalid, permission, not_found (the incident); those of writing the file.
Status write_report(const Request& request);

}  // namespace relevo::cli::cluster_report
