// Runs the search for the data of services on this host. It needs root.
#pragma once

#include <map>

#include "cli/diagnosis/doctor/parallel.hpp"
#include "resmgr/doctor/data_search.hpp"

namespace relevo::cli::doctor {

/// The units to search, and what the search needs from the CIB.
struct DataScope {
  std::string node{};
  std::vector<takeover::DataUnit> units{};
  std::vector<std::string> mount_points{};  ///< of the cluster's file systems
  takeover::DataPaths earlier{};            ///< the stored results
};

/// The results by the name of the unit.
using DataByUnit = std::map<std::string, relevo::doctor::FoundData>;

/// Searches the units one at a time. A unit has no entry if its search has failed, or has not ended by the deadline.
[[nodiscard]] DataByUnit scan_data(const DataScope& scope, Clock::time_point deadline);
/// Replaces the paths that `node` had for the searched units.
void replace_data(takeover::DataPaths& paths, const std::string& node, const DataByUnit& results);

}  // namespace relevo::cli::doctor
