// Arms, feeds and disarms the local watchdog, so that the local node keeps its promise.
#pragma once

#include <optional>
#include "membership/watchdog/deadline.hpp"
#include "membership/watchdog/disks.hpp"
#include "membership/watchdog/feeder.hpp"
#include "membership/watchdog/promise_store.hpp"
#include "membership/watchdog/voters.hpp"
#include "membership/watchdog/vouches.hpp"

namespace relevo::watchdog {

/// The local node as a possible fencing target.
///
/// A promise is stored before it is announced. It binds the node until a quorum has stored its withdrawal. Every
/// change of the settings is therefore a withdrawal, followed by a new promise.
class Protection {
 public:
  /// The three components must outlive this object.
  Protection(const Options& options, const Voters& voters, PromiseStore& promises, Disks& disks, Instant now);

  void configure(const Settings& settings, Instant now);
  void set_holdings(Holdings holdings, Instant now);
  void on_vouch(NodeId from, const Vouch& vouch) { vouches_.add(from, vouch); }
  void on_armed(const Armed& armed, Instant now, Output& out);
  void on_arm_failed(const UserMessage& reason, Instant now);
  void on_fed(const Fed& fed, Instant now, Output& out);
  void on_resumed(Duration suspended, Instant now);
  /// Asks for a proof from `time` or later, until there is one.
  void require_proof(Instant time);
  /// Does what is due. A node that is `being_fenced` accepts no new proof.
  void advance(bool being_fenced, Instant now, Output& out, Deadline& next);

  [[nodiscard]] const Settings& settings() const { return settings_; }
  [[nodiscard]] const std::string& boot_id() const { return boot_id_; }
  [[nodiscard]] bool is_enabled() const { return settings_.enabled || is_armed(); }
  [[nodiscard]] bool is_armed() const { return feeder_.has_value(); }
  /// Returns whether Output::arm has not been answered yet.
  [[nodiscard]] bool is_arming() const { return is_arming_; }
  [[nodiscard]] bool holds_nothing() const { return holdings_ == Holdings::nothing || holdings_ == Holdings::wanted; }
  /// Returns whether the node has used up its proof.
  [[nodiscard]] bool expects_reset(Instant now) const;
  /// Returns the state after the last call of advance().
  [[nodiscard]] const NodeState& state() const { return state_; }

 private:
  [[nodiscard]] Promise binding_promise() const { return promises_.of(voters_.self()); }
  /// Returns the time of the last proof, moved back by the time for which the host was suspended.
  [[nodiscard]] Instant aged_proof() const { return proof_ - suspended_; }
  [[nodiscard]] Promise armed_promise() const;
  [[nodiscard]] std::optional<Promise> wanted_promise(Instant now) const;
  /// Returns the promise to announce to the other nodes. An empty promise withdraws the current one.
  /// Returns std::nullopt if `wanted` is unset, or is not yet stored on the local disk.
  [[nodiscard]] std::optional<Promise> announcement_for(const std::optional<Promise>& wanted) const;
  [[nodiscard]] Arming wanted_arming() const;
  [[nodiscard]] bool is_paused() const { return settings_.paused || holdings_ == Holdings::unmanaged; }
  [[nodiscard]] bool wants_watchdog() const;
  [[nodiscard]] bool must_disarm() const;
  [[nodiscard]] bool may_arm(Instant now) const;
  [[nodiscard]] bool may_hold(Instant now) const;
  [[nodiscard]] bool is_withdrawing() const;
  [[nodiscard]] UserMessage failure(Instant now) const;
  [[nodiscard]] Mode mode(Instant now) const;
  void select_disks();
  void update_proof();
  void update_promise(Instant now);
  void update_state(Instant now, Output& out);
  void request_proof(Instant now, Output& out, Deadline& next);
  void drive_device(Instant now, Output& out, Deadline& next);

  const Voters& voters_;
  PromiseStore& promises_;
  Disks& disks_;
  std::string boot_id_;
  Settings settings_;
  Instant started_, configured_;
  bool delays_start_;                 ///< SBD_DELAY_START still applies
  std::optional<Holdings> holdings_;  ///< empty until the resource manager has reported
  Instant wanted_since_ = long_ago;

  Armed armed_;  ///< valid while `feeder_` is set
  std::optional<Feeder> feeder_;
  bool is_arming_ = false;
  UserMessage device_error_;
  Instant arm_again_at_ = long_ago;

  Vouches vouches_;
  Instant proof_ = long_ago, required_proof_ = long_ago, requested_ = long_ago;
  Instant resumed_ = long_ago;
  Duration suspended_{};  ///< since `proof_`
  std::optional<Promise> announced_;
  Instant announced_since_ = long_ago;
  NodeState state_;
};

}  // namespace relevo::watchdog
