// Keeps the start guards of this node in line with the configuration, and watches all units that the cluster manages.
// A node that was new, restored or offline therefore needs no command to catch up.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/io/worker.hpp"
#include "common/systemd/client.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/daemon/unit_table.hpp"
#include "resmgr/unit_guard/host/guard_files.hpp"
#include "resmgr/unit_guard/watch/unit_watch.hpp"

namespace relevo::resmgr {

/// The shell of unit_guard::UnitWatch. It is idle while the cluster has no units.
class UnitKeeper {
 public:
  struct Hooks {
    std::function<void(controller::Input)> feed;
    std::function<std::vector<std::string>()> active_resources;
    std::function<void(const std::string& resource, const UserMessage& event)> trigger_monitor;
  };

  /// Reads the installed guards.
  UnitKeeper(io::Loop& loop, const controller::Controller& controller, Hooks hooks);
  ~UnitKeeper();
  UnitKeeper(const UnitKeeper&) = delete;
  UnitKeeper& operator=(const UnitKeeper&) = delete;

  /// Call this after each step of the controller, and before the operations of that step run.
  void observe(std::uint64_t change_number, bool has_quorum, const std::string& node);
  [[nodiscard]] const std::shared_ptr<UnitTable>& table() const { return table_; }

 private:
  struct Watched {
    std::string main;
    std::string id{};            ///< the primary name, which the signals use
    std::string active_state{};  ///< empty if it is unknown
    bool is_queried = false;
  };

  void read_configuration();
  void schedule(Duration delay);
  void run_round();
  void query_units();
  void on_state(const std::string& id, const std::string& active_state);
  void update_guards();
  void trigger_monitor(const std::string& main, const std::string& member);
  [[nodiscard]] std::map<std::string, unit_guard::UnitFacts> collect_facts() const;
  void probe_copies(const unit_guard::UnitWatch::Output& found);
  /// Returns whether the CIB already has this notice.
  bool publish(const std::string& notice);

  io::Loop& loop_;
  const controller::Controller& controller_;
  Hooks hooks_;
  std::shared_ptr<UnitTable> table_ = std::make_shared<UnitTable>();
  unit_guard::UnitWatch watch_;
  unit_guard::Requirements required_;
  unit_guard::Failures failures_;
  std::map<std::string, Watched> watched_;           ///< by member
  std::map<std::string, cib::Version> examined_at_;  ///< by the unit of an unexpected copy
  std::optional<std::uint64_t> change_number_;
  std::string node_;
  bool is_synced_ = false, has_quorum_ = false, has_date_rules_ = false;
  bool is_updating_ = false, has_verified_ = false;
  Instant next_update_;
  std::optional<Instant> next_round_;
  std::uint64_t last_request_ = 0;
  systemd::Client client_;
  io::Timer timer_;
  io::Worker worker_;
};

}  // namespace relevo::resmgr
