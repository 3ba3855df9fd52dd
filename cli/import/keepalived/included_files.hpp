// Finds the files that a keepalived.conf includes. The paths in another node's file refer to that node, so they are
// looked up only in the copy of that node's files.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/import/keepalived/syntax.hpp"

namespace relevo::cli::keepalived {

/// The main file of one node, as the command line names it.
struct ConfigSource {
  std::string path;
  std::string host;       ///< selects the `@name` lines; if it is empty, such lines are errors
  bool is_local = false;  ///< the file belongs to this host
};

/// Returns whether the file is directly in a directory where keepalived looks for this host's configuration.
[[nodiscard]] bool is_in_system_directory(const std::string& path);

/// Reads the files of one node.
///
/// For another node, the directory of the main file stands for /etc/keepalived on that node. A copy may also keep the
/// full paths, as in `node2/etc/keepalived`.
class NodeFileReader {
 public:
  /// Reads the files of the node `index`. `sources` has all nodes.
  NodeFileReader(const std::vector<ConfigSource>& sources, std::size_t index);

  /// Reads the main file. Accepts only a regular file, because reading a pipe or a device might never finish.
  [[nodiscard]] Result<SourceFile> read_main();
  /// Reads the files that match the pattern `name`, as an Include function does.
  [[nodiscard]] Result<std::vector<SourceFile>> read_included(const std::string& name, const std::string& from);
  /// Returns the files on this host that stand for an absolute path or pattern on the node.
  [[nodiscard]] std::vector<std::string> find_scripts(const std::string& pattern) const;
  /// Returns the text of the script with this absolute path on the node, or nothing if this host has no copy of it.
  [[nodiscard]] std::optional<std::string> read_script(const std::string& path) const;
  /// Moves a path below the directory of the main file to /etc/keepalived. Even this host's main file can be a copy.
  [[nodiscard]] std::string in_system_directory(const std::string& path) const;
  /// Returns the included files that were read, with symbolic links resolved.
  [[nodiscard]] const std::vector<std::string>& included() const { return included_; }

 private:
  using Path = std::filesystem::path;

  [[nodiscard]] std::vector<std::string> patterns_in_copy(const std::string& name, const std::string& from) const;
  [[nodiscard]] bool is_in_copy(const Path& path) const;
  Result<std::vector<SourceFile>> read_all(const std::vector<std::string>& paths, const Path& directory_on_node);

  ConfigSource source_;
  Path directory_;             ///< the directory of the main file, with symbolic links resolved
  Path top_;                   ///< the highest directory above it that contains no other node's files
  bool is_shared_ = false;     ///< another node's main file is in the same directory
  std::vector<Path> origins_;  ///< the directories on the node for which `directory_` can stand
  std::map<std::string, Path> directory_on_node_;  ///< by the path of each file that was read
  std::vector<std::string> included_;
};

}  // namespace relevo::cli::keepalived
