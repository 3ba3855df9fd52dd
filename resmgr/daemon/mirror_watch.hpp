// Publishes the state of this node's DRBD resources. Their agent reports a success even if the peer gets no writes.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "common/io/loop.hpp"
#include "common/io/worker.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/takeover/drbd_state.hpp"

namespace relevo::resmgr {

/// It is idle while the configuration has no DRBD resource.
class MirrorWatch {
 public:
  MirrorWatch(io::Loop& loop, const controller::Controller& controller, std::function<void(controller::Input)> feed);

  /// Call this after each step of the controller.
  void observe(std::uint64_t change_number, const std::string& node);

 private:
  /// The result of one query of DRBD.
  struct Reading {
    std::string kernel_lines{};  ///< the part of /proc/drbd that changes with the state
    takeover::DrbdStates states{};
  };

  static Reading read_drbd(Reading previous);
  void run_round();
  [[nodiscard]] takeover::DrbdStates states_to_publish();
  /// Returns whether the CIB already has this value.
  bool publish(const char* attribute, const std::string& text);

  io::Loop& loop_;
  const controller::Controller& controller_;
  std::function<void(controller::Input)> feed_;
  std::optional<std::uint64_t> change_number_;
  std::string node_;
  std::set<std::string, std::less<>> names_;  ///< of the configured DRBD resources
  Reading reading_;
  std::map<std::string, Instant> alone_since_;
  std::string alert_;
  Instant alert_since_;
  bool is_running_ = false, is_reading_ = false;
  Instant read_at_;
  std::uint64_t last_request_ = 0;
  io::Timer timer_;
  io::Worker worker_;
};

}  // namespace relevo::resmgr
