// Runs operations on systemd units. It connects executor::ServiceOperation to the systemd client, the drop-in files and
// the timers, and it makes no decisions.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "common/io/worker.hpp"
#include "common/systemd/client.hpp"
#include "resmgr/daemon/unit_table.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/executor/service_watch.hpp"

namespace relevo::resmgr {

/// Runs any number of unit operations concurrently over one connection to systemd.
class UnitRunner {
 public:
  /// `is_unit_missing` is true if this host has no such unit, or no systemd.
  using OnDone = std::function<void(executor::ChildDone done, bool is_unit_missing)>;
  /// Gets the state signals of all units, and the loss of the connection.
  using OnSignal = std::function<void(const executor::ServiceWatch::Input&)>;

  /// Without a table, each resource has one unit and no guard.
  UnitRunner(io::Loop& loop, std::shared_ptr<UnitTable> table, std::function<void(Note)> on_note,
             const OnSignal& on_signal);
  ~UnitRunner();
  UnitRunner(const UnitRunner&) = delete;
  UnitRunner& operator=(const UnitRunner&) = delete;

  /// Starts an operation on the unit `spawn.type`. `on_done` runs once, on a later turn of the loop.
  void run(const executor::Spawn& spawn, OnDone on_done);
  /// Ends an operation early, if it is one of this runner's. A job that systemd has accepted continues.
  void cancel(executor::RunToken token);
  /// Call this for the runs of all resources. It records the results of the health checks.
  void on_run_ended(const executor::RunEnded& run);

 private:
  struct Run;
  using Operation = executor::UnitOperation;

  void step(executor::RunToken token, const Operation::Input& input);
  void step_all(const Operation::Input& input);
  [[nodiscard]] executor::ServiceUnits units_of(const std::string& main, const executor::Spawn& spawn) const;
  void perform(executor::RunToken token, executor::ServiceOperation::Output out);
  void call(executor::RunToken token, const executor::ServiceOperation::Request& request);
  void poll(executor::RunToken token, const std::string& unit);
  void reload_later();
  void start_ordering_target();
  void check_package_lock(executor::RunToken token);
  void record_upgrade(const Run& run);
  /// Returns false if the file could not be changed.
  bool set_drop_in(const std::string& unit, const std::string& content);
  void finish(executor::RunToken token, const Operation::Verdict& verdict, bool timed_out = false);

  io::Loop& loop_;
  std::shared_ptr<UnitTable> table_;
  std::function<void(Note)> on_note_;
  systemd::Client client_;
  io::Timer reload_timer_;
  std::optional<Instant> reload_limit_;  ///< the latest time for a postponed reload
  bool has_ordering_target_ = false;
  std::map<std::string, Instant> earlier_units_settle_at_;  ///< by the main unit that starts next
  std::map<executor::RunToken, std::unique_ptr<Run>> runs_;
  UserMessage last_drop_in_error_;
  io::Worker lock_reader_;
};

}  // namespace relevo::resmgr
