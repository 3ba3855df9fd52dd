// The files in /run that one resource manager process leaves for the next. They end with a reboot or a clean stop.
// They are separate from `executor-state`, because older releases refuse that file if it has additional content.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/io/root.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::resmgr {

/// Returns the content of the state file.
[[nodiscard]] Bytes encode(const controller::RestartState& state);
/// Parses the state file, and ignores fields that a newer release has appended. Errors: invalid.
Result<controller::RestartState> decode_restart_state(BytesView bytes);

/// The directory `resmgr-state`, with the saved state, the crash count and the records of running agents.
class RestartFiles {
 public:
  explicit RestartFiles(const io::Root& root) : directory_(root.run_dir() + "/resmgr-state") {}

  /// Creates the directory and removes files that are out of date.
  ///
  /// `predecessor_died` says that the previous process, of any release, did not exit cleanly. Returns true if it died
  /// during the current boot.
  bool open(bool predecessor_died) const;
  /// Returns an empty state if none was saved. Errors: the file cannot be read.
  [[nodiscard]] Result<controller::RestartState> load() const;
  /// Replaces the saved state.
  Status save(const controller::RestartState& state) const;
  /// Removes the saved state and the crash record, for a clean stop.
  void clear() const;

  [[nodiscard]] std::string agents_directory() const { return directory_ + "/agents"; }
  [[nodiscard]] std::string services_directory() const { return directory_ + "/services"; }
  [[nodiscard]] std::string crashes_path() const { return directory_ + "/crashes"; }

 private:
  [[nodiscard]] std::string state_path() const { return directory_ + "/state"; }

  std::string directory_;
};

}  // namespace relevo::resmgr
