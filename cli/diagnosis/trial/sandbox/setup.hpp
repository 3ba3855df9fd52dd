// The system calls with which the first process of a trial builds its surroundings.
#pragma once

#include <filesystem>

#include "cli/diagnosis/trial/plan/order.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::trial {

/// Writes a file in place, as the files in /proc and /sys require. Returns false on an error.
bool write_text(const std::string& path, std::string_view text);

/// Every function ends the process on an error, after it has reported the cause. Nothing can therefore run in an
/// incomplete sandbox, and no later step can change the host by mistake.
class Setup {
 public:
  /// `channel` is the socket to the supervisor.
  explicit Setup(int channel) : channel_(channel) {}

  /// Sends the outcome to the supervisor, and ends the process.
  [[noreturn]] void finish(const Outcome& outcome) const;
  /// Requires that a system call has succeeded. The message has `step` and errno.
  void require(bool has_succeeded, std::string_view step) const;
  /// Creates the directory if necessary, and mounts a new file system on it.
  void mount(const char* type, const std::string& path, unsigned long flags, const std::string& options = "") const;
  /// Removes whatever is at the path, and creates its parent directories.
  void clear(const std::filesystem::path& path) const;
  /// Replaces whatever is at the path by a file.
  void put_file(const std::string& path, std::string_view text) const;
  /// Replaces whatever is at the path by a symbolic link.
  void put_link(const std::string& path, const std::string& target) const;

 private:
  int channel_;
};

}  // namespace relevo::cli::trial
