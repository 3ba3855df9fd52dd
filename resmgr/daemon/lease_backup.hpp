// Renews the leases of addresses from a second thread while the main loop is busy with one long step.
//
// A lease lasts 2 s, and a step that hangs ends the process only after 3 s. Without this renewal every hang would cost
// the node its addresses, and in safe mode nothing would start them again.
#pragma once

#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>

#include "common/base/time.hpp"
#include "common/base/view.hpp"
#include "common/io/fd.hpp"
#include "resmgr/daemon/lease_keeper.hpp"

namespace relevo::resmgr {

/// Renews leases only while no other node can have taken over. The membership daemon must confirm that the ring and
/// the quorum have not changed, and each lease must expire before the other nodes can declare this process lost.
class LeaseBackup {
 public:
  /// `options` are those of the main loop's LeaseKeeper.
  LeaseBackup(std::string membership_socket, LeaseKeeperOptions options);
  ~LeaseBackup();
  LeaseBackup(const LeaseBackup&) = delete;
  LeaseBackup& operator=(const LeaseBackup&) = delete;

  /// Adds or removes an active resource, whose lease is to be renewed.
  void set_active(const std::string& resource, bool is_active);
  /// Sets how long after the start of a step the other nodes may take over at the earliest.
  void set_takeover_time(Duration time);

  /// Arms the timer before a step of the controller, if the previous step allowed renewals.
  void begin_step();
  /// Disarms the timer. `permit` is the membership under which the controller now allows renewals, or null if it
  /// forbids them.
  void end_step(const QuorumView* permit);

 private:
  struct Permit {
    RingId ring;
    bool quorate = false;
    bool operator==(const Permit&) const = default;
  };
  void run();
  void renew();
  [[nodiscard]] std::optional<Permit> ask_membership() const;

  std::string membership_socket_;
  LeaseKeeperOptions options_;
  io::Fd timer_;
  std::thread thread_;  ///< started with the first resource

  std::mutex mutex_;  ///< guards the members below
  std::set<std::string> resources_;
  std::optional<Permit> permit_;
  std::optional<std::chrono::steady_clock::time_point> step_start_;
  Duration takeover_time_{0};
  bool is_ending_ = false;
};

}  // namespace relevo::resmgr
