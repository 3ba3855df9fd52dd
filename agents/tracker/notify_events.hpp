// Decides which events the notify scripts receive, and in which order. The events have keepalived's names: BACKUP,
// MASTER, FAULT and STOP.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "agents/tracker/rules.hpp"

namespace relevo::agents::tracker {

/// How many of an instance's addresses are on this node.
enum class Held : std::uint8_t { none, some, all };

/// Remembers the last event of each instance, so that each state change is reported once.
class NotifyState {
 public:
  /// `told` has the last event of each instance, as saved by the previous tracker process.
  explicit NotifyState(std::map<std::string, std::string> told) : last_events_(std::move(told)) {}

  /// Returns the events to report for the current state, oldest first. `is_eligible` is false if a check forbids the
  /// address. `is_reacquired` means that the addresses were acquired again since the last call, which repeats MASTER.
  std::vector<std::string> update(const std::string& instance, bool is_eligible, Held held, bool is_reacquired = false);
  /// Returns the events to report when the cluster stops on this node: STOP, or none if it is not needed.
  std::vector<std::string> stop(const std::string& instance);
  /// Returns the last event of each instance.
  [[nodiscard]] const std::map<std::string, std::string>& last_events() const { return last_events_; }

 private:
  std::map<std::string, std::string> last_events_;
};

/// One call of a notify script.
struct Command {
  std::string text, user;
  std::vector<std::string> extra_arguments{};  ///< arguments to append to `text`
  bool operator==(const Command&) const = default;
};
/// Returns the scripts to run for an event. For each listener, the script for that event comes before the script for
/// all events. Source: keepalived.conf(5), "notify".
[[nodiscard]] std::vector<Command> commands_for(const Instance& instance, const std::string& event,
                                                std::int64_t priority);
/// Returns the lines to write to the notify FIFOs for an event, such as `INSTANCE "VI_1" MASTER 150`.
[[nodiscard]] std::vector<std::string> fifo_lines_for(const Instance& instance, const std::string& event,
                                                      std::int64_t priority);

}  // namespace relevo::agents::tracker
