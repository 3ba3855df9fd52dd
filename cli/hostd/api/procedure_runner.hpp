// Performs the steps of a restart, a move or a deletion (resmgr/procedure) for an API request, without blocking.
#pragma once

#include <functional>
#include <memory>

#include "cli/hostd/api/authenticator.hpp"
#include "common/io/loop.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/procedure/procedure.hpp"

namespace relevo::cli::hostd::api {

class ChangeHandler;

/// One run of a procedure. Its pending request keeps the object alive, so the run continues after the HTTP response.
class ProcedureRunner : public std::enable_shared_from_this<ProcedureRunner> {
 public:
  /// The events of a run. The last one is either `on_outdated` or `on_end`.
  struct Callbacks {
    /// The first step has succeeded or needs no commit. The argument is the resulting version of the CIB.
    std::function<void(const cib::Version&)> on_accepted;
    /// The configuration changed before the first commit, so the user's preview may be outdated. Nothing was applied.
    std::function<void()> on_outdated;
    /// The procedure has ended with this verified result.
    std::function<void(const Status&)> on_end;
  };

  /// Prepares a run in the name of `caller`. `changes` and `loop` must outlive it.
  ProcedureRunner(ChangeHandler& changes, io::Loop& loop, AuthenticatedUser caller,
                  std::shared_ptr<procedure::Procedure> procedure, Callbacks callbacks);

  /// Begins the run. `read` is the CIB from which the preview was made.
  void start(const std::shared_ptr<const cib::Document>& read);

 private:
  void perform_next(const std::shared_ptr<const cib::Document>& read, const procedure::Outcome& outcome);
  /// `is_progress` is false for a revert.
  void commit(const std::shared_ptr<const cib::Document>& read, cib::Edit edit, bool is_progress);
  void read_and_continue(const procedure::Outcome& outcome);
  void accept(const cib::Version& version);

  ChangeHandler& changes_;
  io::Loop& loop_;
  AuthenticatedUser caller_;
  std::shared_ptr<procedure::Procedure> procedure_;
  Callbacks callbacks_;
  cib::CommandSteps steps_;  ///< links the commits, so that one undo reverts all of them
  bool is_accepted_ = false;
};

}  // namespace relevo::cli::hostd::api
