// The one way of a command to the CIB: the running cluster's, or a file's.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/io/root.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::access {

/// Where the CIB is.
struct Place {
  std::string file;  ///< a CIB file; empty = the cluster that runs on this node
  std::string root;  ///< --root DIR
};

/// What becomes of a change.
struct Manner {
  bool plan = false;             ///< only say what would happen
  std::optional<Duration> wait;  ///< until the cluster has carried it out, at most this long
  std::string client = "pcs";    ///< who is named as the tool that did it
};

/// One command's view of the cluster.
class Session {
 public:
  /// Reads the CIB. Errors: not_connected (the cluster does not run here), an unreadable or invalid file.
  static Result<Session> open(const Place& place);

  [[nodiscard]] const cib::Document& document() const { return document_; }
  [[nodiscard]] const resmgr::Snapshot& snapshot() const { return snapshot_; }
  [[nodiscard]] bool live() const { return client_.has_value(); }
  /// The connection; only when live().
  [[nodiscard]] resmgr::Client& client() { return *client_; }

  /// Applies all operations or none: to the cluster (returns when acknowledged by every node), or to the file. Nothing
  /// to do is done at once. Errors: also try_again, when the change would undo what somebody else did since this
  /// session read the CIB; it has then read it again.
  Status commit(std::vector<cib::Operation> operations, const Manner& manner);
  /// Reads the CIB again after a change.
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

/// Refuses -f for commands that need the running cluster.
Status need_live(const Place& place);

}  // namespace relevo::cli::access
