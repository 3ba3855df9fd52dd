// Runs alert agents, several at a time, and checks that this host can execute them. resmgr/events/alerts builds the
// calls.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/io/child.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "resmgr/daemon/agent_process.hpp"
#include "resmgr/events/alerts/calls.hpp"

namespace relevo::resmgr {

/// Queues alert calls by alert and recipient, and numbers them for CRM_alert_node_sequence.
class AlertRunner {
 public:
  AlertRunner(io::Loop& loop, io::Root root);

  /// Restores the sequence number. Returns true if the previous process did not exit cleanly, in which case it has
  /// already reported the current members. Call this once, at startup.
  [[nodiscard]] bool restore_sequence();
  /// Sets the configured agent paths, by alert ID, and checks that each is executable.
  void set_agents(std::map<std::string, std::string> programs);
  /// Sets the handler for changes of that check's result. It gets the errors as one message, which is empty if there
  /// are none.
  void on_errors_changed(std::function<void(const UserMessage&)> handler) { on_errors_changed_ = std::move(handler); }
  /// Adds the error of a built-in alert to those errors. An empty message removes it.
  void set_delivery_error(const std::string& alert, const UserMessage& error);
  /// Calls `done` when the program can be started without waiting for a disk.
  void preload(const std::string& program, std::function<void()> done);
  /// Starts the calls in the given order. Up to eight run at a time for each alert and recipient, so an agent that
  /// hangs delays only the calls for the same recipient.
  void run(std::vector<alerts::Call> calls);
  /// Prepares a clean exit. Calls `done` when all agents have exited, or after 3 s. The destructor kills the rest.
  void finish(std::function<void()> done);

 private:
  /// The calls for one recipient of one alert. The key in `queues_` is also the name in the log.
  struct RecipientQueue {
    std::deque<io::ChildSpec> waiting;
    std::map<std::uint64_t, std::unique_ptr<io::Child>> running;
  };

  /// Checks the agent paths, and schedules another check while any is unusable.
  void check_agents();
  void on_agents_checked(const std::vector<UserMessage>& missing);
  void publish_errors();
  void enqueue(const UserMessage& name, const std::string& alert, Result<io::ChildSpec> spec);
  void notify_if_idle();
  void log_once(const UserMessage& error);
  void start(const UserMessage& queue);
  void on_end(const UserMessage& queue, std::uint64_t number);
  void save_sequence() const;

  io::Loop& loop_;
  io::Root root_;
  AgentEnvironment environment_;
  std::string file_;  ///< stores the sequence number; exists until the daemon exits cleanly
  std::uint64_t sequence_ = 0, last_child_id_ = 0;
  std::map<UserMessage, RecipientQueue> queues_;
  std::set<UserMessage> logged_errors_;  ///< the errors that have been logged
  std::map<std::string, std::string> programs_;
  std::vector<UserMessage> agent_errors_;
  std::map<std::string, UserMessage> delivery_errors_;  ///< by alert ID
  UserMessage errors_;
  std::function<void(const UserMessage&)> on_errors_changed_ = [](const UserMessage&) {};
  std::function<void()> on_idle_;
  io::Timer recheck_timer_, exit_timer_;
  std::size_t preparing_ = 0;  ///< calls that are not in `queues_` yet
  std::size_t checks_ = 0;     ///< unfinished checks of the agent paths
  io::Worker file_checker_;    ///< alert agents are often installed below /var/lib, which may be stalled
};

}  // namespace relevo::resmgr
