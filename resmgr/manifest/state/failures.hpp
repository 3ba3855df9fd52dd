// Finds the resources that have failed since a change. It compares fail counts, so it does not depend on clocks.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::manifest {

/// The failures that a change has not caused.
struct FailureBaseline {
  /// A fail count, and the time of its last failure in seconds.
  struct Count {
    std::int64_t count = 0, last = 0;
  };

  std::map<std::string, Count> counts;  ///< by `NODE ATTRIBUTE`
  /// The operation digests of each resource whose parameters change. Its old instance can still fail before it stops.
  std::map<std::string, std::set<std::string>> old_digests;
};

/// Returns the baseline for a change from `before`, which has the current status, to the configuration of `after`.
[[nodiscard]] FailureBaseline failure_baseline(const cib::Document& before, const cib::Document& after, LocalTime now);
/// Returns the IDs of the primitives with a failure that is not in the baseline.
[[nodiscard]] std::set<std::string> failed_since(const cib::Document& document, const FailureBaseline& baseline,
                                                 LocalTime now);

}  // namespace relevo::manifest
