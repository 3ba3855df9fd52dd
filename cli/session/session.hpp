// A command's access to the CIB, either that of the running cluster or one in a file.
// Every command changes the CIB through a Session, which records the caller and guards against lost updates.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/session/cib_source.hpp"
#include "common/io/root.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/cib/guarded_change.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::cli::session {

/// The options of Session::commit().
struct CommitOptions {
  bool plan = false;             ///< dry run: print the effect and change nothing
  std::optional<Duration> wait;  ///< wait at most this long for the cluster to become idle
  std::string client = "pcs";    ///< the tool that is recorded as the author of the change
};

/// The CIB as one command has read it, and the connection through which the command changes it.
///
/// commit(), update() and apply() apply all operations or none. For the cluster, they return when every node has
/// acknowledged the change. Their `client` is the tool to record as the author. A file has no guard against concurrent
/// writers.
class Session {
 public:
  /// Derives an edit from document(). It can be called several times, and each call can see a newer CIB.
  using EditBuilder = std::function<Result<cib::Edit>()>;

  /// Reads the CIB. Fails with not_connected if the cluster is not running on this node. Also fails if the file is
  /// unreadable or invalid. A change replaces the file atomically.
  static Result<Session> open(const CibSource& source);
  /// Like open(), for the Pacemaker tools. A change rewrites the file in place, so that a process that has the file
  /// open sees the change. By default, CIB_file selects the file.
  static Result<Session> open_for_tool(const std::string& root, const std::string& file = selected_file(),
                                       std::optional<Duration> timeout = {});

  [[nodiscard]] const cib::Document& document() const { return document_; }
  /// Returns the cluster state that was read together with document(). For a file, only Snapshot::cib is set.
  [[nodiscard]] const resmgr::Snapshot& snapshot() const { return snapshot_; }
  /// Returns what a forecast for document() needs in addition.
  [[nodiscard]] forecast::Conditions conditions() const;
  /// Returns whether the session uses the running cluster instead of a file.
  [[nodiscard]] bool live() const { return client_.has_value(); }
  /// Returns the connection to the resource manager. Requires live().
  [[nodiscard]] resmgr::Client& client() { return *client_; }

  /// Applies operations that were derived from document(), and implements --plan and --wait.
  ///
  /// Fails with try_again if the change would overwrite a change made since this session read the CIB. The session has
  /// then read the CIB again.
  Status commit(std::vector<cib::Operation> operations, const CommitOptions& options);
  /// Applies the edit that `build` returns. An edit without operations succeeds at once.
  ///
  /// After a conflict with a concurrent change, reads the CIB again and calls `build` again. XML nodes of the earlier
  /// document() are then invalid. Fails with try_again if the conflicts continue for a minute.
  Status update(const std::string& client, const EditBuilder& build);
  /// Applies operations without adding a guard. Use it only if they cannot overwrite a concurrent change by accident.
  Status apply(std::vector<cib::Operation> operations, const std::string& client);
  /// Returns the CIB that the operations would produce. Changes nothing.
  [[nodiscard]] Result<cib::Applied> preview(std::vector<cib::Operation> operations, const std::string& client) const;

  /// Sets a transient node attribute, or removes it if `value` is empty. The scheduler reacts after `delay`.
  /// With `is_private`, a new attribute stays out of the CIB. Errors: unsupported, for a private attribute in a file.
  ///
  /// The request has no guard and needs no quorum, because agents send it during their actions.
  Status set_transient(const std::string& node, const std::string& name, const std::optional<std::string>& value,
                       std::chrono::milliseconds delay = {}, bool is_private = false);

  /// Reads the CIB again. With a running cluster, document() shows a committed change only after this call.
  Status refresh();

 private:
  /// Selects how a CIB file is written, and how a read error is worded.
  enum class FileConvention : std::uint8_t { pcs, pacemaker };

  Session() = default;
  static Result<Session> open(const CibSource& source, FileConvention convention);

  Status read_cluster();
  Status read_file();
  [[nodiscard]] cib::GuardedChange prepare(cib::Edit edit, const std::string& client) const;
  Status write(const cib::Change& change);
  Status write_file(const cib::Change& change);
  /// Returns whether a concurrent change has caused the refusal. May read the CIB again.
  bool is_conflict(const cib::GuardedChange& change, const Error& refusal);
  Status show_plan(std::vector<cib::Operation> operations, const std::string& client) const;
  Status set_transient_in_file(const std::string& node, const std::string& name,
                               const std::optional<std::string>& value);

  std::optional<resmgr::Client> client_;
  bool has_timeout_ = false;
  std::string file_, root_;
  FileConvention convention_ = FileConvention::pcs;
  resmgr::Snapshot snapshot_;
  cib::Document document_;
  cib::CommandSteps steps_;
};

}  // namespace relevo::cli::session
