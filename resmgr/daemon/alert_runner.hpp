// Runs the programs that are told what happens, several at a time. Whom and of what: resmgr/alerts.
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
#include "resmgr/alerts/calls.hpp"
#include "resmgr/daemon/agent_process.hpp"

namespace relevo::resmgr {

class AlertRunner {
 public:
  AlertRunner(io::Loop& loop, io::Root root);

  /// An earlier run of the daemon ended without a word, and its node was in the cluster until now: what it knew has
  /// been told. Asked once, at the start.
  [[nodiscard]] bool goes_on();
  /// Which programs there are to be run, by their alerts: this host is asked whether it could.
  void watch(std::map<std::string, std::string> programs);
  /// Called when what the host cannot run has changed; an empty text: nothing.
  void on_trouble(std::function<void(const std::string&)> handler) { on_trouble_ = std::move(handler); }
  /// In this order. One that does not end holds up those for the same recipient, once there are many of them, and
  /// nobody else.
  void run(std::vector<alerts::Call> calls);
  /// Of an orderly end: `done` when all have ended, or after a few seconds. Those that are left are ended with this
  /// object.
  void finish(std::function<void()> done);

 private:
  /// For one recipient of one alert, by a name that the log shows.
  struct Lane {
    std::deque<io::ChildSpec> waiting;
    std::map<std::uint64_t, std::unique_ptr<io::Child>> running;
  };

  void look();
  void say_once(const std::string& text);
  void start(const std::string& lane);
  void on_end(const std::string& lane, std::uint64_t number);
  void save_sequence() const;

  io::Loop& loop_;
  io::Root root_;
  AgentEnvironment environment_;
  std::string file_;  ///< how far this host has counted, while its node is in the cluster
  std::uint64_t sequence_ = 0, children_ = 0;
  std::map<std::string, Lane> lanes_;
  std::set<std::string> said_;  ///< of programs that cannot run
  std::map<std::string, std::string> programs_;
  std::string trouble_;
  std::function<void(const std::string&)> on_trouble_ = [](const std::string&) {};
  std::function<void()> on_idle_;
  io::Timer look_again_, patience_;
};

}  // namespace relevo::resmgr
