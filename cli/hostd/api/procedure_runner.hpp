// Performs the steps of a procedure (resmgr/procedure/step.hpp) for an API request, without blocking.
#pragma once

#include <functional>
#include <memory>

#include "cli/hostd/api/authenticator.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/procedure/step.hpp"

namespace relevo::cli::hostd::api {

class ChangeHandler;

/// A CIB of the running cluster, with its conditions.
struct Reading {
  std::shared_ptr<const cib::Document> document;
  forecast::Conditions conditions;
  bool is_outdated = false;  ///< a later attempt to read the CIB has failed

  /// Parses a snapshot. That is slow for a large CIB, so call it on the worker thread.
  static Result<Reading> of(const Result<resmgr::Snapshot>& snapshot, const io::Root& root, WallTime now);
};

/// The end of a run.
struct ProcedureResult {
  procedure::Step last{};                   ///< its `info` and `warnings` have the messages of all steps
  std::optional<Reading> read{};            ///< the CIB that was read last
  std::optional<cib::Version> committed{};  ///< the version after the last commit
  std::string node_answer{};                ///< the latest answer of the nodes, or empty if none was asked
};

/// One run of a procedure. Its pending request keeps the object alive, so the run continues after the HTTP response.
class ProcedureRunner : public std::enable_shared_from_this<ProcedureRunner> {
 public:
  /// The events of a run. The last one is either `on_outdated` or `on_end`.
  struct Callbacks {
    std::function<void(const ProcedureResult&)> on_end;
    /// Optional. The first step has succeeded or needs no commit. The argument is the resulting version of the CIB.
    std::function<void(const cib::Version&)> on_accepted{};
    /// Optional. The configuration changed before the first commit, so the user's preview may be outdated. Nothing was
    /// applied. Without this callback, the procedure itself handles that conflict.
    std::function<void()> on_outdated{};
  };

  /// Prepares a run in the name of `caller`. `changes` and `services` must outlive it.
  ProcedureRunner(ChangeHandler& changes, const DaemonServices& services, AuthenticatedUser caller,
                  std::shared_ptr<procedure::StepMachine> procedure, Callbacks callbacks);

  /// Begins the run with the CIB from which the preview was made, or else with a new one.
  void start(std::optional<Reading> read = {});

 private:
  void read_and_continue(const procedure::Outcome& outcome);
  /// Asks the procedure for its next step, on the basis of `snapshot` if there is one.
  void derive_next(procedure::Outcome outcome, std::optional<Result<resmgr::Snapshot>> snapshot);
  void perform(procedure::Step step);
  void commit(procedure::Step step);
  void ask_nodes(const std::string& request);
  /// Lets the cluster revert what the run has left behind. This process does not end, as a command would.
  void end_claims();
  void accept(const cib::Version& version);

  ChangeHandler& changes_;
  const DaemonServices& services_;
  AuthenticatedUser caller_;
  std::shared_ptr<procedure::StepMachine> procedure_;
  Callbacks callbacks_;
  io::Timer pause_timer_;
  ProcedureResult result_;
  cib::CommandSteps steps_;  ///< links the commits, so that one undo reverts all of them
  std::uint64_t run_ = 0;    ///< see temporary::Claim::run; 0 until the first claim
  bool is_accepted_ = false;
};

}  // namespace relevo::cli::hostd::api
