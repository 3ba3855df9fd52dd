// Recognizes the changes in the history that only agents or the cluster have a reason to make. An undo skips them.
//
// An agent runs the same tools as an administrator, and the history of every release records only the tool. The tool
// and the changed names therefore decide together.
#pragma once

#include <vector>

#include "resmgr/events/log/event_log.hpp"
#include "resmgr/manifest/state/agent_state.hpp"

namespace relevo::events {

/// Classifies the entries of one history.
class AgentChanges {
 public:
  /// `document` is the current CIB. Its resources and its record tell which names agents write.
  AgentChanges(const cib::Document& document, const std::vector<Entry>& history);

  /// Returns whether the change is by an agent, by the fence-peer handler of DRBD or by a resource manager.
  [[nodiscard]] bool contains(const Entry& change) const;

 private:
  [[nodiscard]] bool is_agent_value(const UserMessage& item) const;
  [[nodiscard]] bool is_about_drbd_constraint(const UserMessage& item) const;
  void add_drbd_constraints(const pugi::xml_node& top);

  manifest::AgentState state_;
  manifest::IdSet resources_, drbd_constraints_;
};

}  // namespace relevo::events
