// Records who owns each temporary setting, reports the local owners that are gone, and reverts their settings on the
// DC. resmgr/temporary makes the decisions.
#pragma once

#include <sys/types.h>

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/io/loop.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/temporary/bookkeeping.hpp"
#include "resmgr/temporary/owners.hpp"

namespace relevo::resmgr {

/// Sends its changes to the controller as a local client would. It has no timer unless the CIB has a record.
class TemporarySettings {
 public:
  using OnInput = std::function<void(controller::Input)>;
  /// Receives an output that contains only events for the log and the history.
  using OnEvent = std::function<void(const controller::Output&)>;

  TemporarySettings(io::Loop& loop, const controller::Controller& controller, OnInput on_input, OnEvent on_event);

  /// Extends a change of the local process `sender`, after the ACLs have allowed it.
  void add_records(cib::Change& change, temporary::Intent intent, pid_t sender) const;
  /// Takes note that a procedure of the local process `sender` has ended, although that process keeps running.
  void end_run(pid_t sender, std::uint64_t run);
  /// Notices a new record, and takes the reply to its own change. Call it with every output.
  void observe(const controller::Output& output);

 private:
  using Holdings = std::vector<temporary::Holding>;

  [[nodiscard]] temporary::Owner owner_for(pid_t sender, std::string node) const;
  [[nodiscard]] bool has_ended(const temporary::Owner& owner) const;
  void schedule();
  void evaluate();
  void send(controller::Request request, std::uint64_t id);
  std::optional<controller::AttributeRequest> next_report(const std::string& node,
                                                          const std::vector<attributes::PrivateAttribute>& reports,
                                                          const Holdings& holdings);
  std::optional<temporary::Cleanup> next_cleanup(const controller::Snapshot& state, const Holdings& holdings);

  io::Loop& loop_;
  const controller::Controller& controller_;
  OnInput on_input_;
  OnEvent on_event_;
  io::Timer timer_;
  std::string boot_;
  bool is_scheduled_ = false;
  bool has_report_ = false;                 ///< this node's attribute has a value, which must be removed in the end
  std::deque<std::string> ended_runs_;      ///< the latest tokens from end_run()
  std::optional<Instant> moves_wait_from_;  ///< since when an abandoned move has waited for an idle cluster
  std::optional<std::uint64_t> cleanup_request_;
  std::vector<UserMessage> cleanup_events_;
  std::uint64_t last_request_ = 0;
};

}  // namespace relevo::resmgr
