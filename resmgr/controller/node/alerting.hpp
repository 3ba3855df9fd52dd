// Detects the events for which this node sends alerts, and reports each of them once.
// A node reports its own operations and attributes, and the membership changes that it sees. resmgr/events/alerts
// selects the agents and recipients.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/events/alerts/event.hpp"

namespace relevo::controller {

/// Adds the calls of the alert agents for an event to the step's output. Does nothing in safe mode.
void send_alert(const alerts::Event& event, const NodeView& node, Turn& turn);

/// Derives alert events from local operation results and from changes of the CIB status.
class Alerting {
 public:
  /// Initializes the state. `is_restart` is true after a restart within the cluster (see Started), so the current
  /// members are not reported as new. `found` lists the resources that the previous process may have left running.
  void start(bool is_restart, const std::vector<executor::Operation>& found);
  /// Returns the event for an operation that has ended on this node.
  /// Returns nothing for a probe that has not failed, or for a monitor that repeats a success.
  std::optional<alerts::Event> event_for_result(std::string_view node, const executor::OperationResult& result);
  /// Returns the changes of the membership and of this node's attributes since the last call.
  ///
  /// Comparing states means that a sync or a resent message causes no duplicate alert. No state is kept while the
  /// configuration has no alerts.
  std::vector<alerts::Event> collect_changes(const cib::Document& cib, std::string_view self);
  /// If the CIB has changed, sends the alerts for collect_changes() and tells the daemon which agents are configured.
  /// The node must be in sync, because the state of the other nodes is otherwise out of date.
  void send_changes(const NodeView& node, Turn& turn);

  /// Records why alert agents cannot run on this host. An empty message means that they all can.
  void set_error(UserMessage error) {
    error_ = std::move(error);
    recheck_notice();
  }
  /// Makes the next take_notice() compare the error with the CIB again, where the notice may have been lost.
  void recheck_notice() { is_notice_checked_ = false; }
  /// Returns the attribute write that shows the error in the status of every node, or removes it. The node must be in
  /// sync.
  [[nodiscard]] std::optional<AttributeRequest> take_notice(const NodeView& node);

 private:
  struct ObservedState {
    std::map<std::string, std::string> members;     ///< node IDs by node name
    std::string id;                                 ///< this node's ID
    std::map<std::string, std::string> attributes;  ///< this node's transient attributes, except private ones
  };
  static ObservedState read_state(const cib::Document& cib, std::string_view self);

  std::set<std::string> healthy_;  ///< resources whose next successful monitor needs no alert
  bool just_joined_ = false;       ///< this node has just joined, so all members are reported
  std::optional<cib::Version> last_version_;
  std::optional<ObservedState> observed_;
  std::map<std::string, std::string> programs_;  ///< the alert agents by alert ID, as the daemon knows them
  UserMessage error_;
  bool is_notice_checked_ = false;
};

}  // namespace relevo::controller
