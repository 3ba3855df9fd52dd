// The process that stays: runs the checks when they are due and tells the cluster what they mean for each address.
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

class Keeper {
 public:
  struct Surroundings {
    std::string name;     ///< of the tracker's resource
    std::string updater;  ///< the program attrd_updater
    std::string folder;   ///< where agents keep their state
    std::string memory;   ///< the file with what scripts were told last
    std::string life;     ///< another one each time that the cluster is started here
  };
  Keeper(io::Loop& loop, Rules rules, Surroundings around);
  void begin();
  /// Nothing is looked at or published any more.
  void pause();
  /// Scripts that have begun go on to their end, then `done` is called. `is_stopped`: they hear that the cluster is.
  void end(bool is_stopped, std::function<void()> done);

 private:
  /// One value on its way; a newer one waits until it has arrived.
  struct Sending {
    std::unique_ptr<io::Child> child;
    std::optional<std::string> wanted;
    bool is_waiting = false;
  };

  void withdraw_old();
  void make_numbers(bool is_new_life);
  /// When it came here; none: it is not.
  [[nodiscard]] std::optional<Birthday> birthday(const Instance& instance,
                                                 const std::map<std::string, Birthday>& addresses) const;
  void step();
  void remember_worths() const;
  void on_news();
  void repeat();
  void run(const Check& check);
  /// Publishes a value of this server, or that it has none.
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
  io::Timer timer_, again_, tell_timer_;
  std::optional<worth::AllReasons> told_reasons_;
  bool is_to_tell_ = false;
  std::map<std::string, std::unique_ptr<io::Child>> running_;
  std::map<std::string, std::unique_ptr<Inquiry>> inquiries_;
  std::map<std::string, std::string> processes_;  ///< by check: one that was found
  std::map<std::string, Sending> sending_;

  Teller teller_;
  std::map<std::string, Birthday> seen_here_, seen_claims_;  ///< by instance
  Pipes pipes_;
  std::unique_ptr<Watcher> watcher_;
  std::map<std::string, std::deque<io::ChildSpec>> scripts_;  ///< by instance; the first one runs
  std::map<std::string, std::unique_ptr<io::Child>> telling_;
  std::function<void()> ended_;
};

}  // namespace relevo::agents::tracker
