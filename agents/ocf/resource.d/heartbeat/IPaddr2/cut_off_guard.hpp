// The part of the lease guard that enforces a CutOffRule.
//
// Without fencing, the other nodes start an address 300 ms after they have lost its node, long before the lease ends.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "agents/ocf/resource.d/heartbeat/IPaddr2/contact_watch.hpp"
#include "common/net/addresses.hpp"
#include "common/net/guarded_lease.hpp"

namespace relevo::agents::ipaddr2 {

/// Ends the leases of a node that has lost contact with the cluster. It does nothing until it has a rule with a delay.
class CutOffGuard {
 public:
  using Time = ContactWatch::Time;

  /// `state_folder` has the lease records.
  explicit CutOffGuard(std::string state_folder) : state_folder_(std::move(state_folder)) {}

  /// Replaces the rule.
  void set_rule(net::CutOffMessage message);
  /// Records that the resource manager has renewed a lease. That saves the address once the contact is back.
  void on_renewal(const std::string& resource);
  /// Records that a later resource manager may keep the addresses, which counts as a renewal of all leases.
  void on_successor();
  /// Reads the reports of the membership daemon, and returns the leases that end now.
  [[nodiscard]] std::vector<net::GuardedLease> advance(Time now);

  /// Returns the descriptor to wait for, or -1.
  [[nodiscard]] int descriptor() const { return watch_ ? watch_->descriptor() : -1; }
  /// Returns when advance() is due without a report.
  [[nodiscard]] std::optional<Time> next_deadline() const;
  /// Returns until when the guard is needed if no lease is renewed any more. When that time comes, it is extended once
  /// for the addresses of starts that were still running.
  [[nodiscard]] Time needed_until(Time now);

 private:
  /// An address that was on this node when it lost contact.
  struct Marked {
    net::GuardedLease lease;  ///< with its shortened end
    bool is_renewed = false;
  };

  [[nodiscard]] std::map<std::string, net::InterfaceAddress> leased_addresses() const;
  void mark_addresses(Time end);

  std::string state_folder_;
  CutOffRule rule_;
  std::optional<ContactWatch> watch_;
  ClusterContact contact_ = ClusterContact::quorate;
  std::map<std::string, Marked> marked_;  ///< by resource
  std::optional<Time> second_search_;     ///< for the addresses of starts that were still running
  std::optional<Time> exit_time_;
  bool has_reread_records_ = false;
};

}  // namespace relevo::agents::ipaddr2
