// The input of `relevo explain` and `relevo simulate`: the CIB, and the time for which the scheduler plans.
#pragma once

#include <array>

#include "cli/support/options.hpp"
#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::cli::explain {

/// The options that both commands have.
inline constexpr std::array<Option, 4> input_options{
    {{"--file, -f FILE", "Read a CIB or saved scheduler input instead of the live cluster ('-' for stdin)"},
     root_option,
     {"--at TIME", "Evaluate date rules at this time (ISO 8601, UTC)"},
     {"--json", "Print the result as JSON"}}};

/// The parsed CIB and the time for which to plan.
struct Input {
  cib::Document document;
  LocalTime now;
  resmgr::Snapshot snapshot;  ///< the state of the running cluster; for a file, only the CIB text is set
  forecast::Conditions conditions;
};
/// Reads the CIB from the file that `args` names, or from the running cluster if no file is given.
Result<Input> read_input(const Arguments& args);

}  // namespace relevo::cli::explain
