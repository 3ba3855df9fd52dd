// Writes the status, configuration and logs of all hosts to one archive for troubleshooting.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::cluster_report {

/// The arguments of `relevo report`. An empty text selects the default.
struct Request {
  std::string file, root, from, to, incident, max_size;
  bool local = false, overwrite = false;
};

/// Parses the arguments of `relevo report` and `crm report`. FILE is optional if `request` already has one.
/// Returns an exit code after it has printed the help or a usage error.
[[nodiscard]] std::optional<int> parse_request(const std::string& usage, const std::vector<std::string>& args,
                                               Request& request);

/// Writes the archive, and prints a summary to standard error. A missing host causes only a warning.
/// Errors: invalid, permission, not_found (the incident); those of writing the file.
Status write_report(const Request& request);

}  // namespace relevo::cli::cluster_report
