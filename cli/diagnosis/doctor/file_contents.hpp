// Tells a changed file from one that was only written again.
#pragma once

#include <map>
#include <string>
#include <vector>

namespace relevo::cli::doctor {

/// Computes digests of sets of files. It reads each version of a file once, because services share their libraries.
class FileContents {
 public:
  /// Returns a digest of the content, the owner, the mode and the extended attributes of the files, and of the entries
  /// of the directories.
  [[nodiscard]] std::string digest_of(const std::vector<std::string>& paths);

 private:
  std::map<std::string, std::string> known_;  ///< the description of a file, by its path and its stamp
};

}  // namespace relevo::cli::doctor
