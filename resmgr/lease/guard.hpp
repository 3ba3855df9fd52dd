// The decisions of the lease guard, a process that removes addresses when the resource manager cannot.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "resmgr/lease/messages.hpp"
#include "resmgr/lease/node.hpp"

namespace relevo::lease {

/// Enforces rules 4 to 6 of keeper.hpp. Call advance() after each batch of events.
class Guard {
 public:
  /// How soon the guard repeats what has failed.
  static constexpr Duration retry_delay = 10ms;

  explicit Guard(Node& node) : node_(node) {}

  /// Takes a message of the keeper.
  void on_message(std::string_view message);
  /// Notes that the keeper has closed the socket, or has died.
  void on_disconnected() { is_connected_ = false; }
  /// Notes that a later resource manager has started a guard. It does so only when it may keep the addresses, so this
  /// counts as a renewal of all leases.
  void on_successor();
  /// Takes a report of the membership daemon.
  void on_contact(ClusterContact contact);

  /// What the process does next.
  struct Next {
    std::optional<Instant> deadline;
    bool exits = false;
  };
  /// Removes the addresses that are due.
  [[nodiscard]] Next advance();

  [[nodiscard]] bool is_connected() const { return is_connected_; }
  /// Returns the socket of the membership daemon if the guard needs its reports, and an empty string otherwise.
  [[nodiscard]] std::string watched_socket() const { return cut_off_.rule.delay ? cut_off_.membership_socket : ""; }

 private:
  /// An address that was on this node when it lost contact.
  struct Marked {
    GuardedLease lease;  ///< with its shortened end
    bool is_renewed = false;
  };
  /// The state of rule 6. It is discarded when the rule no longer applies.
  struct Loss {
    ClusterContact contact = ClusterContact::quorate;
    std::map<std::string, Marked> marked;  ///< by resource
    std::optional<Instant> second_search;  ///< for the addresses of starts that were still running
    std::optional<Instant> exit_time;
    bool has_reread_records = false;
  };

  void note_renewal(const std::string& resource);
  [[nodiscard]] bool must_give_up(const std::string& resource) const;
  [[nodiscard]] std::map<std::string, InterfaceAddress> leased_addresses();
  void mark_addresses(Instant end);
  void end_marked_leases(Instant now);
  void enforce_leases();
  [[nodiscard]] const InterfaceAddress* find(const GuardedLease& lease);
  [[nodiscard]] bool enforce(const GuardedLease& lease, const Records& records);
  [[nodiscard]] Instant needed_until(Instant now);

  Node& node_;
  bool is_connected_ = true;
  std::map<std::string, GuardedLease> leases_;  ///< by resource
  CutOffMessage cut_off_;
  Loss loss_;
};

}  // namespace relevo::lease
