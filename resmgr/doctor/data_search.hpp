// Finds the data that a unit keeps on local storage. No rule can show that a unit has none.
#pragma once

#include <optional>

#include "resmgr/doctor/data_host.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::doctor {

/// The result for one unit on one node.
struct FoundData {
  takeover::DataPaths paths{};  ///< a sample of the data that relevo-local-files does not cover
  bool exists = false;          ///< also set by data that it covers
};

/// Applies three rules to each member of the unit:
///
/// 1. The table in data_programs.cpp names a data directory.
/// 2. A process has a regular file open or mapped for writing, except to append to it.
/// 3. StateDirectory= or WorkingDirectory= has an SQLite file, or a file written over 10 seconds after the start.
///
/// A stopped unit shows little, so the files in `earlier` remain while their data may exist.
/// Returns nothing if systemd does not answer.
[[nodiscard]] std::optional<FoundData> search_data(const DataHost& host, const takeover::DataUnit& unit,
                                                   const std::string& node, const takeover::DataPaths& earlier);

}  // namespace relevo::doctor
