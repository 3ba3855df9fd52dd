// The input of `relevo explain` and `relevo simulate`: the CIB, and the time for which the scheduler plans.
#pragma once

#include <string>

#include "cli/support/options.hpp"
#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::cli::explain {

/// The options that both commands have.
struct InputOptions {
  std::string file, root, at;
  bool json = false;

  void declare(Options& options) {
    options
        .value("--file,-f", "FILE", "Read a CIB or saved scheduler input instead of the live cluster ('-' for stdin)",
               file)
        .value("--root", "DIR", "Use DIR instead of / as the root directory", root)
        .value("--at", "TIME", "Evaluate date rules at this time (ISO 8601, UTC)", at)
        .flag("--json", "Print the result as JSON", json);
  }
};

/// The parsed CIB and the time for which to plan.
struct Input {
  cib::Document document;
  LocalTime now;
  resmgr::Snapshot snapshot;  ///< the state of the running cluster; for a file, only the CIB text is set
  forecast::Conditions conditions;
};
/// Reads the CIB from the file in `options`, or from the running cluster if no file is given.
Result<Input> read_input(const InputOptions& options);

}  // namespace relevo::cli::explain
