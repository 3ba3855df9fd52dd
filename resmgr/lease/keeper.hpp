// The lease of a virtual IP. Without fencing, it is what keeps an address from staying on a node that the others have
// given up. The Keeper runs in the resource manager, and the Guard in a process of its own. The rules are:
//
// 1. An address that has a record is renewed only while the controller allows it, and its resource is active.
// 2. A lease that has ended is never renewed, because another node may hold the address.
// 3. A renewal never adds an address. Only the Restorer does, and only for the rest of the lease.
// 4. The kernel's lifetime exceeds the lease only while a guard knows the end of the lease, and enforces it.
// 5. A guard that loses its keeper hands the rest of each lease to the kernel.
// 6. Without fencing, an address is removed shortly after its node has lost contact with the cluster.
// 7. During a long step of the controller, a lease is renewed only if it ends before another node can take over.
// 8. The address of an unmanaged resource has no lease.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/note.hpp"
#include "resmgr/lease/guard_link.hpp"
#include "resmgr/lease/node.hpp"
#include "resmgr/lease/restorer.hpp"

namespace relevo::lease {

/// The times of a Keeper.
struct KeeperOptions {
  Duration period = 800ms;  ///< between two rounds of renewals
  /// With a guard, the kernel's lifetime is up to this much longer than the lease, and changes once in that time.
  /// It still ends the lease if the guard is killed or frozen together with the keeper. Unit: s.
  std::uint32_t guarded_margin = 6;
};

/// What a Keeper has found.
struct Findings {
  std::vector<Note> notes;
  /// The active resources whose address is gone. Each is reported again only after the address was back.
  std::vector<std::pair<std::string, UserMessage>> lost;
  /// The resources whose address is on an interface without a carrier. Each is repeated every few seconds.
  std::vector<std::string> stranded;
};

/// Renews the leases of this node in rounds. It never decides what should run, and ignores resources without a record.
class Keeper {
 public:
  /// Without a guard, each renewal changes the lifetime in the kernel.
  Keeper(Node& node, GuardProcess* guard, KeeperOptions options)
      : node_(node), guard_(guard), options_(options), restorer_(node) {}

  /// Rule 1. While this is false, nothing is renewed or reported. It starts as false.
  void allow(bool is_allowed);
  /// Makes every renewal last this much longer than the agent has asked for, rounded up to whole seconds.
  void set_extension(Duration extension);
  /// Adds or removes an active resource. It need not be an address.
  void set_active(const std::string& resource, bool is_active);
  /// Rule 8. Until this is called, an address with an unlimited lifetime is left as it is.
  void set_unmanaged(std::set<std::string> resources);
  /// Sets the interfaces that have a carrier.
  void set_links(std::set<std::string> up);
  /// Rule 6, for the guard.
  void set_cut_off_rule(CutOffMessage message) { guard_.set_cut_off_rule(std::move(message)); }
  /// Sets what the membership daemon has last reported. A loss that rule 6 explains is not a failure.
  void set_contact(ClusterContact contact) { contact_ = contact; }
  /// Notes that an address is about to start.
  void expect_address() { guard_.expect_address(node_.now()); }
  /// Rule 6. Removes the addresses of all managed resources at once, because their stops may take longer than the
  /// other nodes wait.
  void drop_addresses();
  /// Reads the kernel's reports of removed addresses.
  void on_removals();
  /// Runs the round that next_deadline() has asked for.
  void on_deadline() { round(); }
  /// Rule 7. The membership must be that of the last step. No other node can take over before `earliest_takeover`.
  void renew_during_step(Instant earliest_takeover);

  [[nodiscard]] std::optional<Instant> next_deadline() const {
    return is_allowed_ ? std::optional(next_round_) : std::nullopt;
  }
  /// Returns whether renew_during_step() has work to do. A lease that is twice as long outlasts a step that hangs.
  [[nodiscard]] bool needs_backup() const {
    return is_allowed_ && !resources_.empty() && extension_ < net::default_lease;
  }
  [[nodiscard]] Findings take_findings() { return std::exchange(findings_, {}); }

 private:
  /// An address whose lease is renewed in this round.
  struct Renewal {
    const std::string& resource;
    const Record& record;
    InterfaceAddress address;
  };
  /// The result of a round in which the guard has renewed every lease. Any event discards it.
  struct Steady {
    Instant until;  ///< when the lifetimes in the kernel are due
    Instant lease_end;
    std::chrono::seconds lease;
  };

  void say(Level level, UserMessage message) { findings_.notes.push_back({level, std::move(message)}); }
  [[nodiscard]] bool is_unmanaged(const std::string& resource) const;
  [[nodiscard]] std::uint32_t lease_seconds(const Record& record) const;
  void advance_next_round(Duration delay);
  void round();
  bool extend_steady_leases();
  void renew_all();
  std::optional<InterfaceAddress> renewable_address(const std::string& resource, const Record& record);
  void check_carrier(const std::string& resource, const Record& record);
  void handle_missing(const std::string& resource, const Record& record);
  bool renew(const std::vector<Renewal>& renewals, Instant start);
  [[nodiscard]] std::optional<std::uint32_t> wanted_lifetime(const Renewal& renewal, bool is_guarded,
                                                             bool is_any_due) const;
  void undo_returns(const std::vector<Renewal>& renewals, const Records& records);

  Node& node_;
  GuardLink guard_;
  KeeperOptions options_;
  Restorer restorer_;
  Findings findings_;

  bool is_allowed_ = false;
  ClusterContact contact_ = ClusterContact::quorate;
  std::chrono::seconds extension_{0};
  std::set<std::string> resources_;
  std::optional<std::set<std::string>> unmanaged_, links_;

  Instant last_round_, next_round_;
  Instant rested_at_;  ///< an event causes no round before this time
  std::optional<Steady> steady_;
  Records seen_;                             ///< a stop removes the record before the address
  std::set<std::string> lost_;               ///< reported, and not seen since
  std::map<std::string, Instant> renewed_;   ///< when the kernel's lifetime was last set
  std::map<std::string, Instant> stranded_;  ///< when it was last reported
};

}  // namespace relevo::lease
