// Watchdog fencing of one node as a state machine. docs/internals/watchdog.md has the safety argument.
#pragma once

#include <map>
#include <optional>
#include "membership/watchdog/disks.hpp"
#include "membership/watchdog/fence.hpp"
#include "membership/watchdog/promise_store.hpp"
#include "membership/watchdog/protection.hpp"
#include "membership/watchdog/types.hpp"
#include "membership/watchdog/voters.hpp"
#include "membership/watchdog/voucher.hpp"

namespace relevo::watchdog {

/// Combines the three roles of a node: it protects itself, vouches for other nodes, and fences them.
class Core {
 public:
  Core(const Options& options, Instant now);
  Core(const Core&) = delete;
  Core& operator=(const Core&) = delete;

  /// The first two inputs are Settings and Membership. After Output::self_fence, every output is empty.
  [[nodiscard]] Output step(const Input& input, Instant now);
  [[nodiscard]] std::optional<Instant> next_deadline() const { return deadline_; }

  /// Returns `enabled` and `nodes`. The shell adds the fields that need the wall clock.
  [[nodiscard]] State state() const;
  [[nodiscard]] bool is_enabled() const { return protection_.is_enabled(); }
  /// Returns whether the daemon may disarm the watchdog when it stops.
  [[nodiscard]] bool holds_nothing() const { return !self_fenced_ && protection_.holds_nothing(); }
  /// Returns whether the node will reset unless it gets a new proof or stops its resources.
  [[nodiscard]] bool expects_reset() const { return self_fenced_ || protection_.expects_reset(now_); }

 private:
  void on(const Settings& settings) { protection_.configure(settings, now_); }
  void on(const Membership& membership);
  void on(const Packet& packet);
  void on(Holdings holdings) { protection_.set_holdings(holdings, now_); }
  void on(const FenceRequest& request);
  void on(const CancelFence& cancel);
  void on(const Armed& armed) { protection_.on_armed(armed, now_, out_); }
  void on(const ArmFailed& failed) { protection_.on_arm_failed(failed.reason, now_); }
  void on(const Fed& fed) { protection_.on_fed(fed, now_, out_); }
  void on(const Stored& stored) { promises_.on_stored(stored, now_, out_); }
  void on(const DiskDone& done) { out_.self_fence = disks_.on_done(done, now_, out_); }
  void on(const Resumed& resumed) { protection_.on_resumed(resumed.suspended, now_); }
  void on(const Tick&) {}

  void receive(NodeId from, const VouchRequest& request);
  void receive(NodeId from, const Vouch& vouch);
  void receive(NodeId from, const FenceQuery& query);
  void receive(NodeId from, const SilenceReport& report);
  void receive(NodeId from, const IdleReport& report);

  Status check_target(NodeId target) const;
  void advance();
  void advance_fences(Deadline& next);

  Voters voters_;
  PromiseStore promises_;
  Disks disks_;
  Voucher voucher_;
  Protection protection_;
  std::map<NodeId, Fence> fences_;
  bool self_fenced_ = false;
  std::optional<Instant> deadline_;
  Instant now_;  ///< of the current or last step
  Output out_;
};

}  // namespace relevo::watchdog
