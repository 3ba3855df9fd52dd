// The files in /run that one resource manager process leaves for the next. They end with a reboot, and most with a
// clean stop. They are separate from `executor-state`, because older releases refuse that file if it has additional
// content.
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

/// Returns the content of the file `lone-record`.
[[nodiscard]] Bytes encode(const controller::LoneRecord& record);
/// Parses that file. A damaged file gives no record.
[[nodiscard]] controller::LoneRecord decode_lone_record(BytesView bytes);

/// The directory `resmgr-state`, with the saved state, the crash count and the records of running agents.
class RestartFiles {
 public:
  explicit RestartFiles(const io::Root& root) : directory_(root.run_dir() + "/resmgr-state") {}

  /// Returns whether no resource manager has run since the host booted. Call it before open().
  [[nodiscard]] bool is_first_of_boot() const;
  /// Creates the directory and removes files that are out of date.
  ///
  /// `predecessor_died` says that the previous process, of any release, did not exit cleanly. Returns true if it died
  /// during the current boot.
  bool open(bool predecessor_died) const;
  /// Returns an empty state if none was saved. Errors: the file cannot be read.
  [[nodiscard]] Result<controller::RestartState> load() const;
  /// Replaces the saved state.
  Status save(const controller::RestartState& state) const;
  /// Saves node attributes that must outlast a clean stop.
  Status keep_attributes(const controller::AttributeMap& attributes) const;
  /// Returns those attributes once.
  [[nodiscard]] std::optional<controller::AttributeMap> take_kept_attributes() const;
  /// Replaces the record of a lone node, which outlasts a clean stop. No older record remains after an error.
  Status save(const controller::LoneRecord& record) const;
  [[nodiscard]] controller::LoneRecord load_lone_record() const;
  /// Removes the saved state and the crash record, for a clean stop.
  void clear() const;

  [[nodiscard]] std::string agents_directory() const { return directory_ + "/agents"; }
  [[nodiscard]] std::string services_directory() const { return directory_ + "/services"; }
  /// While this file exists, it replaces `executor-state`, which lacks the latest changes.
  [[nodiscard]] std::string spare_actives_path() const { return directory_ + "/executor-state"; }
  /// Returns the file that has the current list of active resources.
  [[nodiscard]] std::string current_actives_path(const io::Root& root) const;
  /// While this file exists, resources may be running that no list contains.
  [[nodiscard]] std::string unknown_actives_path() const { return directory_ + "/unknown-resources"; }
  [[nodiscard]] std::string crashes_path() const { return directory_ + "/crashes"; }

 private:
  [[nodiscard]] std::string boot_path() const { return directory_ + "/boot"; }
  [[nodiscard]] bool is_from_earlier_boot() const;
  [[nodiscard]] std::string state_path() const { return directory_ + "/state"; }

  [[nodiscard]] std::string attributes_path() const { return directory_ + "/attributes"; }
  [[nodiscard]] std::string lone_record_path() const { return directory_ + "/lone-record"; }
  std::string directory_;
};

}  // namespace relevo::resmgr
