// Finds the lines that depend on keepalived in a command and in the scripts that it calls. Nothing is executed.
// The keepalived import inspects the files on its own host, and the tracker agent those on each node.
#pragma once

#include <compare>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "common/script_scan/keepalived_commands.hpp"

namespace relevo::script_scan {

/// A line that controls or queries keepalived.
struct KeepalivedUse {
  std::string file;  ///< empty for the inspected command itself
  std::size_t line = 0;
  Action action = Action::query;
  auto operator<=>(const KeepalivedUse&) const = default;
};

/// The result of scan_command().
struct ScanResult {
  std::vector<KeepalivedUse> uses;  ///< at most one for each line
  std::set<std::string> unread;     ///< the scripts that are called by an absolute path, and could not be read
};

/// Returns the regular files on this host that match a pattern.
[[nodiscard]] std::vector<std::string> regular_files(const std::string& pattern);
/// Returns the files on this host that stand for an absolute path or pattern on the inspected node.
using FindFiles = std::function<std::vector<std::string>(const std::string& pattern)>;

/// Inspects a shell command. It follows variables, functions, wrappers such as `sudo`, and called or sourced files.
/// Every branch counts as taken.
[[nodiscard]] ScanResult scan_command(const std::string& command, const FindFiles& find_files = regular_files);

}  // namespace relevo::script_scan
