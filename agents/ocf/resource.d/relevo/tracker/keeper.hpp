// The long-running tracker process. It runs the health checks, publishes this node's score for each virtual IP as a
// node attribute, and reports state changes to notify scripts, FIFOs and mail recipients.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "agents/ocf/resource.d/relevo/tracker/host.hpp"
#include "agents/ocf/resource.d/relevo/tracker/inquiry.hpp"
#include "agents/ocf/resource.d/relevo/tracker/pipes.hpp"
#include "agents/ocf/resource.d/relevo/tracker/watcher.hpp"
#include "agents/tracker/judge.hpp"
#include "agents/tracker/teller.hpp"
#include "common/io/child.hpp"
#include "common/io/loop.hpp"

namespace relevo::agents::tracker {

/// Drives a Judge and a Teller from the event loop.
class Keeper {
 public:
  /// The names and paths that the process takes from its OCF environment.
  struct Surroundings {
    std::string name;     ///< the name of the tracker resource
    std::string updater;  ///< the path of attrd_updater
    std::string folder;   ///< the state directory of the agents
    std::string memory;   ///< the file with the last reported events; also the prefix of the other state files
    std::string life;     ///< identifies the cluster run: it changes each time the cluster starts on this node
  };
  Keeper(io::Loop& loop, Rules rules, Surroundings around);
  /// Starts the checks and the notifications.
  void begin();
  /// Cancels the running checks and starts no new ones. After this, call only end().
  void pause();
  /// Calls `done` when all queued scripts and mails have finished. With `is_stopped`, it first reports the event STOP.
  void end(bool is_stopped, std::function<void()> done);

 private:
  /// The update of one node attribute. A newer value waits until the running update has finished.
  struct Sending {
    std::unique_ptr<io::Child> child;   ///< the running attrd_updater
    std::optional<std::string> wanted;  ///< the newest value; empty to delete the attribute
    bool is_waiting = false;            ///< `wanted` was set after `child` started
  };

  void withdraw_old();
  void make_numbers(bool is_new_life);
  /// Returns when the instance's newest address was added. Returns nothing unless all its addresses are on this node.
  [[nodiscard]] std::optional<Birthday> birthday(const Instance& instance,
                                                 const std::map<std::string, Birthday>& addresses) const;
  void step();
  void remember_worths() const;
  void on_news();
  void repeat();
  void run(const Check& check);
  /// Sets a node attribute of this node, or deletes it if `value` is empty.
  void send(const std::string& name, std::optional<std::string> value);
  void send(const std::string& name);
  [[nodiscard]] bool is_anybody_told() const;
  void look();
  void tell(const Instance& instance, const std::vector<std::string>& events);
  [[nodiscard]] bool was_contested(const Instance& instance);
  void run_next(const std::string& name);
  [[nodiscard]] bool is_idle() const;
  void end_later(std::unique_ptr<io::Child>& child);

  io::Loop& loop_;
  Mail mail_;
  Judge judge_;
  Surroundings around_;
  io::Timer timer_, again_, tell_timer_;  ///< for the next step, the periodic repeat, and the update of the reasons
  std::optional<worth::AllReasons> told_reasons_;              ///< the reasons that were last published
  bool is_to_tell_ = false;                                    ///< `tell_timer_` is set
  std::map<std::string, std::unique_ptr<io::Child>> running_;  ///< running check scripts, by check
  std::map<std::string, std::unique_ptr<Inquiry>> inquiries_;  ///< connection and unit checks, by check
  std::map<std::string, std::string> processes_;               ///< the last matching process, by check
  std::map<std::string, Sending> sending_;                     ///< by attribute name

  Teller teller_;
  std::map<std::string, Birthday> seen_here_, seen_claims_;  ///< times of addresses and claims, by instance
  Pipes pipes_;
  std::unique_ptr<Watcher> watcher_;
  std::map<std::string, std::deque<io::ChildSpec>> scripts_;   ///< by instance, plus mail; the front entry runs
  std::map<std::string, std::unique_ptr<io::Child>> telling_;  ///< the running entry of each queue
  std::function<void()> ended_;
};

}  // namespace relevo::agents::tracker
