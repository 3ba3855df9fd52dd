// Puts back the virtual IPs that NetworkManager or systemd-networkd removes when it reconfigures an interface.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/lease/node.hpp"

namespace relevo::lease {

/// Adds an address only while its lease runs, and only for the rest of that lease. No other node can have taken over
/// in that time, unless it could also have done so while the address was there.
/// The caller must hold a Lock, so that a stop cannot run at the same time.
class Restorer {
 public:
  enum class Outcome : std::uint8_t { restored, try_again, lost };

  explicit Restorer(Node& node) : node_(node) {}

  /// Records that the resource has this address, and that its lease runs until `end`.
  void note_renewal(const std::string& resource, const InterfaceAddress& address, Instant end);
  /// Records that the leases that ran until `from` now run until `to`.
  void note_extension(Instant from, Instant to);
  /// Records who has removed the addresses.
  void read_removals();
  /// Forgets a resource, so that its address is not restored.
  void forget(const std::string& resource) { entries_.erase(resource); }
  /// Finds the host's own addresses. Call it in each round, before the functions below.
  void begin_round(const Records& records);
  /// Returns whether a network manager has acted recently, so that complete() may have work to do.
  [[nodiscard]] bool is_busy(Instant now) const;

  /// Adds the missing address of the resource, if a network manager has removed it.
  Outcome restore(const std::string& resource, const Record& record);
  /// Completes a reconfiguration: gives a restored address its routes back, and makes the host's own address the
  /// primary one again. It removes a restored address while the host's own address is missing.
  /// Returns whether it has removed the address or added it again.
  bool complete(const std::string& resource, const Record& record, const InterfaceAddress& address);

 private:
  struct Entry {
    InterfaceAddress address;
    Instant lease_end;
    std::optional<bool> is_removed_by_manager;
    std::optional<Instant> missing_since;
    std::vector<Instant> restorations;  ///< the recent ones
    bool must_be_secondary = false;
    bool awaits_own_address = false;          ///< complete() has removed the address
    std::optional<Instant> own_address_seen;  ///< when the interface last had an address of the host
  };
  [[nodiscard]] bool has_lost_own_address(Entry& entry, int interface, Instant now) const;
  bool add(Entry& entry, const Record& record);

  Node& node_;
  std::vector<InterfaceAddress> own_;  ///< the addresses that are not virtual IPs
  std::optional<Instant> last_restoration_;
  std::optional<Instant> last_reconfiguration_;  ///< when a manager last removed an IPv4 address
  std::map<std::string, Entry> entries_;         ///< by resource
};

}  // namespace relevo::lease
