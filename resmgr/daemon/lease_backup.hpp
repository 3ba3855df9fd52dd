// Renews the leases of addresses from a second thread while the main loop is busy with one long step.
//
// A lease lasts 2 s, and a step that hangs ends the process only after 3 s. Without this renewal every hang would cost
// the node its addresses, and in safe mode nothing would start them again.
#pragma once

#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "common/base/time.hpp"
#include "common/base/view.hpp"
#include "common/io/fd.hpp"
#include "resmgr/lease/keeper.hpp"

namespace relevo::resmgr {

/// Calls the keeper of the main loop, which does not use it during a step. The membership daemon must first confirm
/// that the ring and the quorum have not changed.
class LeaseBackup {
 public:
  LeaseBackup(std::string membership_socket, lease::Keeper& keeper);
  ~LeaseBackup();
  LeaseBackup(const LeaseBackup&) = delete;
  LeaseBackup& operator=(const LeaseBackup&) = delete;

  /// Sets how long after the start of a step the other nodes may take over at the earliest.
  void set_takeover_time(Duration time);

  /// Arms the timer before a step of the controller, if the keeper needs a backup.
  void begin_step();
  /// Disarms the timer, and waits for a renewal in progress. `membership` is what the controller now knows, or null.
  void end_step(const QuorumView* membership);

 private:
  struct Permit {
    RingId ring;
    bool quorate = false;
    bool operator==(const Permit&) const = default;
  };
  void start_thread();
  void run();
  void renew();
  [[nodiscard]] std::optional<Permit> ask_membership() const;

  std::string membership_socket_;
  io::Fd timer_;
  std::thread thread_;  ///< started when it is first needed

  std::mutex mutex_;  ///< guards the members below
  lease::Keeper& keeper_;
  std::optional<Permit> permit_;
  std::optional<std::chrono::steady_clock::time_point> step_start_;
  Duration takeover_time_{0};
  bool is_ending_ = false;
};

}  // namespace relevo::resmgr
