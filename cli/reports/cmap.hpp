// The cmap keys of the membership daemon: its configuration and statistics, under the names that Corosync uses.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "cli/supervisor/membership_query.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::reports {

/// The type and the value of one key.
struct CmapEntry {
  std::string type;  ///< i8 to u64, flt, dbl or str
  std::string value;
  bool operator==(const CmapEntry&) const = default;
};
/// The entries, indexed by key.
using CmapEntries = std::map<std::string, CmapEntry>;

/// Parses the report `cmap` or `cmap-stats`. Errors: invalid, if an entry has no type or no value.
Result<CmapEntries> read_cmap(const nlohmann::json& report);
/// Asks the membership daemon for its configuration keys or its statistics, and parses them.
Result<CmapEntries> query_cmap(RingDaemon& daemon, bool statistics);

/// Returns the line `KEY (TYPE) = VALUE`, or only the value.
[[nodiscard]] std::string cmap_line(const std::string& key, const CmapEntry& entry, bool value_only = false);

}  // namespace relevo::cli::reports
