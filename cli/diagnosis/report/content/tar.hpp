// Builds a tar archive in memory, so that a report needs neither the tar program nor a temporary directory.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

namespace relevo::cli::cluster_report {

/// An archive in the format of GNU tar. Only its owner can read the extracted files.
class TarWriter {
 public:
  /// `modified_at` is the time of all entries, in seconds since 1970.
  explicit TarWriter(std::int64_t modified_at) : modified_at_(modified_at) {}

  /// Adds a file, and those of its directories that are new. `path` is relative.
  void add_file(const std::string& path, std::string_view content);
  /// Returns the complete archive.
  [[nodiscard]] std::string finish() &&;

 private:
  void add_entry(std::string_view name, char type, std::string_view content);
  void add_blocks(std::string_view name, char type, std::string_view content);

  std::int64_t modified_at_;
  std::set<std::string> directories_;
  std::string bytes_;
};

}  // namespace relevo::cli::cluster_report
