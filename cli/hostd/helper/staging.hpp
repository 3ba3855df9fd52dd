// The participant's side of a cluster setup. It stages the new files and installs them in a second step. Each step
// survives a crash and can be repeated. Runs in the privileged helper.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// A setup whose files are staged on this host.
struct StagedSetup {
  std::string id;           ///< the setup ID
  std::string coordinator;  ///< the coordinator
  bool decided = false;     ///< `commit` has arrived, so the setup can no longer be aborted
  bool cleared = false;     ///< the previous cluster has been destroyed
};

/// The staging directory, which holds at most one setup.
class Staging {
 public:
  explicit Staging(io::Root root) : root_(std::move(root)) {}

  /// Validates the configuration and stages the files, replacing any undecided setup. `cib` is the initial CIB, or
  /// empty if the host will receive the CIB from the other nodes.
  ///
  /// Errors: invalid; exists, if another setup is being committed.
  Status prepare(const StagedSetup& setup, const std::string& config, const std::string& key, const std::string& cib);
  /// Returns the staged setup, if there is one.
  [[nodiscard]] std::optional<StagedSetup> staged() const;
  /// Calls `destroy_existing` to destroy the previous cluster, and installs the staged files. Repeating the last commit
  /// succeeds. Errors: not_found, if `id` is neither the staged setup nor the last committed one.
  Status commit(const std::string& id, const std::function<Status()>& destroy_existing);
  /// Discards the staged setup if it has this ID. Errors: it is already being committed.
  Status abort(const std::string& id);
  /// Completes a commit that a crash interrupted.
  Status recover(const std::function<Status()>& destroy_existing);

 private:
  [[nodiscard]] std::string path(const char* name) const;
  Status install(StagedSetup setup, const std::function<Status()>& destroy_existing);

  io::Root root_;
};

}  // namespace relevo::cli::hostd
