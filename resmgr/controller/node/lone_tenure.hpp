// Carries what one of two nodes knows about its absent peer over a loss of quorum, a crash or a renewal of the daemons
// (rule P11 in docs/internals/safety.md).
#pragma once

#include <cstdint>
#include <utility>

#include "resmgr/controller/node/turn.hpp"
#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// Keeps the LoneRecord current while this node is alone, and applies it again when its tenure is confirmed.
class LoneTenure {
 public:
  /// Sets the record that the previous process has saved.
  void start(LoneRecord saved) { record_ = std::move(saved); }
  /// Forgets the tenure, which may have ended with a new quorum or with the membership daemon.
  void on_quorum_change() { tenure_ = 0; }
  /// Sets the tenure that belongs to the last quorum report.
  void on_tenure(std::uint64_t tenure) {
    tenure_ = tenure;
    may_resume_ = may_cancel_wait_ = true;
  }
  /// Applies, updates or drops the record. Returns whether the peer has become clean by it.
  [[nodiscard]] bool advance(Replica& replica, bool is_synced, bool was_fenced, bool is_storage_contested, Turn& turn);
  /// Returns the peer that the record describes.
  [[nodiscard]] NodeId peer() const { return record_.peer; }

 private:
  [[nodiscard]] bool resume(Replica& replica, Turn& turn);
  void update(const Replica& replica, NodeId peer, bool is_storage_contested, Turn& turn);

  LoneRecord record_;
  std::uint64_t tenure_ = 0;
  bool may_resume_ = false, may_cancel_wait_ = false;  ///< once for each report of the tenure
  bool was_idle_ = false;
};

}  // namespace relevo::controller
