// Keys and values of corosync-cmapctl: lines, values checked against their type, changes between two looks, and what
// may be set at all. No I/O: cmapctl.cpp does that.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/reports/cmap.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::corosync {

using reports::CmapEntries;
using reports::CmapEntry;

/// The lines of the keys that begin so.
[[nodiscard]] std::string cmap_list(const CmapEntries& entries, const std::string& prefix, bool value_only = false);
/// `create> `, `modify> ` and `delete> ` lines for the keys that are `wanted`, or begin so when `prefix`.
[[nodiscard]] std::string cmap_changes(const CmapEntries& before, const CmapEntries& now, const std::string& wanted, bool prefix);

/// Whether `value` is one of the type, in the words of the original. Errors: invalid.
Status check_cmap_value(const std::string& type, const std::string& value);

/// The daemon's command that sets this key. Errors: unsupported, with what to do instead.
Result<std::string> command_to_set(const std::string& key, const std::string& value);
/// The daemon's command that deletes it. Errors: unsupported, with what to do instead.
Result<std::string> command_to_delete(const std::string& key);

/// One line of a settings file (-p).
struct CmapSetting {
  enum class Kind { set, erase, erase_prefix } kind = Kind::set;
  std::string key, type, value;
};
/// Comments and empty lines are left out. Errors: invalid, naming the line.
Result<std::vector<CmapSetting>> read_cmap_settings(std::string_view text);

}  // namespace relevo::cli::corosync
