// The addresses and the lease records of one simulated host, on which the real lease::Keeper and lease::Guard work.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/lease/node.hpp"

namespace relevo::sim {

/// Behaves as Linux does: an address expires, and setting the lifetime of a missing one adds it.
class Kernel final : public lease::Node {
 public:
  /// Why an address has disappeared.
  enum class Cause : std::uint8_t { stop, expiry, command, manager };

  /// `clock` must outlive this object.
  explicit Kernel(const Instant& clock) : clock_(clock) {}

  std::function<void(const std::string& resource)> on_added = [](const auto&) {};
  std::function<void(const std::string& resource, Cause cause)> on_removed = [](const auto&, Cause) {};

  /// These do what IPaddr2 does.
  void start(const std::string& resource);
  void stop(const std::string& resource);
  /// Removes the address and keeps its record.
  void take_away(const std::string& resource, Cause cause) { erase(record_of(resource).ip, cause); }
  /// Removes the addresses whose lifetime has ended.
  void expire();
  [[nodiscard]] bool has(const std::string& resource);

  [[nodiscard]] Instant now() const override { return clock_; }
  bool lock() override { return true; }
  void unlock() override {}
  const lease::Records& read_records() override { return records_; }
  bool are_records_current() override { return false; }
  void mark_given_up(const std::string&) override {}
  Status list() override;
  const net::InterfaceAddresses& addresses() override { return listed_; }
  std::optional<int> interface_index(const std::string&) override { return 1; }
  Status set_lifetime(const net::InterfaceAddress& address, std::uint32_t seconds, const std::string&) override;
  Status add(const net::InterfaceAddress& address, const std::string&) override;
  Status remove(const net::InterfaceAddress& address, const std::string&) override;
  bool promote_secondaries(const std::string&) override { return true; }
  std::size_t detach_routes(const net::InterfaceAddress&) override { return 0; }
  void reattach_routes(const Address&) override {}
  [[nodiscard]] bool reports_removals() const override { return true; }
  [[nodiscard]] bool may_have_removals() const override { return !removals_.empty(); }
  std::vector<lease::Removal> read_removals() override { return std::exchange(removals_, {}); }
  [[nodiscard]] bool has_network_manager() const override { return false; }

 private:
  struct Present {
    std::uint32_t created = 0;
    Instant expires;
  };

  lease::Record record_of(const std::string& resource);
  void put(const Address& ip, std::uint32_t seconds);
  bool erase(const Address& ip, Cause cause);

  const Instant& clock_;
  std::vector<std::string> resources_;  ///< by the last byte of the address
  std::map<Address, Present> present_;
  std::uint32_t creations_ = 0;
  net::InterfaceAddresses listed_;
  lease::Records records_;
  std::vector<lease::Removal> removals_;
};

}  // namespace relevo::sim
