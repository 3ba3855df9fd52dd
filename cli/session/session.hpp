// A command's access to the CIB, either that of the running cluster or one in a file.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/io/root.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::session {

/// The source of the CIB.
struct CibSource {
  std::string file;  ///< a CIB file, or empty for the cluster that runs on this node
  std::string root;  ///< the value of --root
};

/// The options of Session::commit().
struct CommitOptions {
  bool plan = false;             ///< dry run: print the effect and change nothing
  std::optional<Duration> wait;  ///< wait at most this long for the cluster to become idle
  std::string client = "pcs";    ///< the tool that is recorded as the author of the change
};

/// The CIB as one command has read it, and the connection through which the command changes it.
class Session {
 public:
  /// Reads the CIB. Fails with not_connected if the cluster is not running on this node. Also fails if the file is
  /// unreadable or invalid.
  static Result<Session> open(const CibSource& source);

  [[nodiscard]] const cib::Document& document() const { return document_; }
  [[nodiscard]] const resmgr::Snapshot& snapshot() const { return snapshot_; }
  /// Returns whether the session uses the running cluster instead of a file.
  [[nodiscard]] bool live() const { return client_.has_value(); }
  /// Returns the connection to the resource manager. Requires live().
  [[nodiscard]] resmgr::Client& client() { return *client_; }

  /// Applies all operations or none, to the cluster or to the file. For the cluster, it returns when every node has
  /// acknowledged the change. An empty list succeeds at once.
  ///
  /// Fails with try_again if the change would overwrite a change made since this session read the CIB. The session has
  /// then read the CIB again.
  Status commit(std::vector<cib::Operation> operations, const CommitOptions& options);
  /// Reads the CIB again. With a running cluster, document() shows a committed change only after this call.
  Status refresh();

 private:
  Session() = default;
  Status show_plan(const cib::Change& change);
  [[nodiscard]] bool has_changed(const cib::Version& since) const;

  std::optional<resmgr::Client> client_;
  std::string file_;
  resmgr::Snapshot snapshot_;
  cib::Document document_;
  cib::CommandSteps steps_;
};

/// Fails if `source` is a file (-f). For commands that need the running cluster.
Status need_live(const CibSource& source);

}  // namespace relevo::cli::session
