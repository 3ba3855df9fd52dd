// The long-running tracker process. It runs the health checks, publishes this node's score for each virtual IP as a
// node attribute, and reports state changes to notify scripts, FIFOs and mail recipients.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "agents/ocf/resource.d/relevo/tracker/async_check.hpp"
#include "agents/ocf/resource.d/relevo/tracker/attribute_writer.hpp"
#include "agents/ocf/resource.d/relevo/tracker/host.hpp"
#include "agents/ocf/resource.d/relevo/tracker/notify_fifos.hpp"
#include "agents/ocf/resource.d/relevo/tracker/watcher.hpp"
#include "agents/tracker/answer_schedule.hpp"
#include "agents/tracker/notify_events.hpp"
#include "agents/tracker/score_calculator.hpp"
#include "common/io/child.hpp"
#include "common/io/loop.hpp"
#include "resmgr/model/check_answers.hpp"

namespace relevo::agents::tracker {

/// Drives a ScoreCalculator and a NotifyState from the event loop.
class TrackerProcess {
 public:
  /// The names and paths that the process takes from its OCF environment.
  struct Environment {
    std::string name;           ///< the name of the tracker resource
    std::string attrd_updater;  ///< the path of attrd_updater
    std::string state_dir;      ///< the state directory of the agents
    std::string state_file;     ///< the file with the last reported events; also the prefix of the other state files
    std::string run_id;         ///< identifies the cluster run: it changes each time the cluster starts on this node
  };
  TrackerProcess(io::Loop& loop, Rules rules, Environment env);
  /// Starts the checks and the notifications.
  void start();
  /// Cancels the running checks and starts no new ones. After this, call only shut_down().
  void cancel_checks();
  /// Calls `done` when all queued scripts and mails have finished. With `is_stopped`, it first reports the event STOP.
  void shut_down(bool is_stopped, std::function<void()> done);

 private:
  void delete_stale_attributes();
  void create_tracked_files(bool is_new_run);
  /// Returns when the instance's newest address was added. Returns nothing unless all its addresses are on this node.
  [[nodiscard]] std::optional<CreationTime> acquired_at(const Instance& instance) const;
  /// Reads the host's addresses. If that fails, it keeps the previous ones and schedules another step.
  void read_addresses();
  void step();
  void save_scores() const;
  void on_watch_event();
  void schedule_republish();
  void run(const Check& check);
  /// Takes the result of a check. `failure` is empty if it has passed. See ScoreCalculator::on_check_result().
  void record_result(const std::string& check, const UserMessage& failure, std::int64_t number = 0,
                     bool is_watched = false);
  /// Returns the failing checks with their answers. Returns nothing until each check has run.
  [[nodiscard]] std::optional<model::CheckAnswers> current_answers() const;
  void schedule_answers();
  void publish_answers(std::string text);
  [[nodiscard]] bool has_any_notifications() const;
  void report_state_changes();
  void notify(const Instance& instance, const std::vector<std::string>& events);
  [[nodiscard]] bool had_address_conflict(const Instance& instance);
  void run_next(const std::string& name);
  [[nodiscard]] bool is_idle() const;
  void destroy_later(std::unique_ptr<io::Child>& child);

  io::Loop& loop_;
  Mail mail_;
  ScoreCalculator calculator_;
  Environment env_;
  AttributeWriter attributes_;
  io::Timer timer_, republish_timer_,
      reasons_timer_;  ///< for the next step, the periodic repeat, and the update of the reasons
  std::optional<vip_score::AllReasons> published_reasons_;           ///< the reasons that were last published
  bool is_reasons_timer_set_ = false;                                ///< `reasons_timer_` is set
  std::map<std::string, std::unique_ptr<io::Child>> running_;        ///< running check scripts, by check
  std::map<std::string, std::unique_ptr<AsyncCheck>> async_checks_;  ///< connection and unit checks, by check
  std::map<std::string, std::string> processes_;                     ///< the last matching process, by check

  std::map<std::string, std::string> last_failures_;  ///< the answer of the last failed run, by check
  AnswerSchedule answers_;
  io::Timer answers_timer_{loop_};

  std::map<std::string, CreationTime> addresses_;  ///< the last result of local_addresses()
  bool are_addresses_current_ = false;
  io::Timer addresses_timer_{loop_};  ///< repeats a failed read_addresses()

  NotifyState notify_state_;
  std::map<std::string, CreationTime> acquired_times_, claim_times_;  ///< times of addresses and claims, by instance
  NotifyFifos fifos_;
  std::unique_ptr<Watcher> watcher_;
  std::map<std::string, std::deque<io::ChildSpec>> notify_queues_;     ///< by instance, plus mail; the front entry runs
  std::map<std::string, std::unique_ptr<io::Child>> running_scripts_;  ///< the running entry of each queue
  std::function<void()> on_finished_;
};

}  // namespace relevo::agents::tracker
