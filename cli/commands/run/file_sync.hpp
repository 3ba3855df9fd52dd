// Announces the file of this node to the cluster, and applies it once the nodes agree.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "cli/plans/run/file.hpp"
#include "cli/session/session.hpp"
#include "common/base/note.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::run {

/// Each poll() starts from the state of the cluster, so the next DC completes a change that was interrupted.
class FileSync {
 public:
  /// `file` is empty if the node has started with a bad file.
  FileSync(io::Root root, std::optional<run_file::File> file);

  /// Replaces the file after a SIGHUP.
  void propose(run_file::File file);
  /// Takes the next step, and logs the state when it changes. Returns whether another step may follow soon.
  bool poll();
  /// Returns the configuration that the cluster had at the last poll(), or else the file of this node.
  [[nodiscard]] const std::optional<run_file::File>& current() const { return agreed_ ? agreed_ : file_; }
  /// Returns the last valid file of this node.
  [[nodiscard]] const std::optional<run_file::File>& own_file() const { return file_; }

 private:
  using Clock = std::chrono::steady_clock;

  /// Returns whether the cluster has agreed on another file since this node loaded its own.
  bool is_overtaken();
  Status announce();
  /// Errors: what the cluster is waiting for.
  Status apply_file();
  /// These complete the agreed configuration on the DC.
  Status update_membership();
  Status add_check_rules();
  Status commit(const std::function<void(edit::Draft&)>& change);
  void report(Level level, const UserMessage& message);

  io::Root root_;
  std::optional<run_file::File> file_, agreed_;
  std::string digest_, agreed_text_;
  std::string loaded_;  ///< the digests of the file, and of the file that was agreed when it was loaded
  bool is_new_ = false;
  bool was_reloaded_ = false;  ///< a SIGHUP has loaded the file, and it has not been in effect since
  std::optional<session::Session> session_;
  std::optional<Clock::time_point> rules_missing_since_;
  Clock::time_point next_attempt_{}, holder_gone_at_{};
  UserMessage reported_, reported_failure_;
};

}  // namespace relevo::cli::run
