// Read-only access to a host for the storage checks. The caller supplies the functions, so the checks perform no I/O.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace relevo::doctor {

struct HostView {
  /// Returns the content of a small regular file, or nothing.
  std::function<std::optional<std::string>(const std::string& path)> read;
  /// Returns the paths that match a pattern.
  std::function<std::vector<std::string>(const std::string& pattern)> glob;
  /// Resolves the symbolic links in a path, as far as the path exists.
  std::function<std::string(const std::string& path)> resolve;
  std::function<bool(const std::string& path)> is_executable;
  /// Returns the output of a system tool, or nothing if the tool is missing or fails.
  std::function<std::optional<std::string>(const std::string& tool, const std::vector<std::string>& arguments)> run;
  std::string compat_directory;  ///< the directory with Relevo's cibadmin and the other compatible tools
};

}  // namespace relevo::doctor
