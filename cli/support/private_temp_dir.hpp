// A temporary directory that only the current user can read, for files that contain keys or passwords.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli {

/// Creates the directory in /tmp, and removes it with its contents on destruction.
class PrivateTempDir {
 public:
  PrivateTempDir();
  ~PrivateTempDir();
  PrivateTempDir(const PrivateTempDir&) = delete;
  PrivateTempDir& operator=(const PrivateTempDir&) = delete;

  /// Fails if the directory could not be created. Call it before using path().
  [[nodiscard]] Status check() const;
  [[nodiscard]] const std::string& path() const { return path_; }
  /// Returns the contents of the directory as the bytes of a `.tar.bz2` archive.
  [[nodiscard]] Result<std::string> to_archive() const;

 private:
  std::string path_ = "/tmp/relevo-XXXXXX";
  bool created_;
};

/// Appends `.tar.bz2` to `name`, unless it already has that suffix.
[[nodiscard]] std::string archive_name(const std::string& name);

}  // namespace relevo::cli
