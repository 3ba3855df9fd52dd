// The note that our IPaddr2 leaves about an address with a kernel lifetime, for whoever renews it.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "common/net/addresses.hpp"

namespace relevo::net {

struct LeaseRecord {
  Address ip;
  std::uint8_t prefix = 32;
  std::string interface_name;
  std::chrono::seconds lease{0};
};

/// A record that nobody else can replace or remove while this object lives. Renewing an address that is gone adds it
/// (the kernel does so), so whoever renews looks and renews under this lock, and whoever removes the address removes
/// the record first, under the same lock.
class HeldLease {
 public:
  HeldLease(HeldLease&& other) noexcept;
  HeldLease& operator=(HeldLease&&) = delete;
  ~HeldLease();
  [[nodiscard]] const LeaseRecord& record() const { return record_; }

 private:
  friend std::optional<HeldLease> try_hold_lease(const std::string& folder, const std::string& resource);
  HeldLease(int fd, LeaseRecord record) : fd_(fd), record_(std::move(record)) {}
  int fd_;
  LeaseRecord record_;
};

/// `folder`/lease-`resource`.
[[nodiscard]] std::string lease_path(const std::string& folder, const std::string& resource);
/// The file that is written whenever another host has given this address up while it was here, too.
[[nodiscard]] inline std::string claim_path(const std::string& folder, const std::string& ip) {
  return folder + "/claimed-" + ip;
}
/// Returns the file by which the lease guard shows that it has removed the address of a node that was cut off.
[[nodiscard]] inline std::string given_up_path(const std::string& folder, const std::string& resource) {
  return folder + "/given-up-" + resource;
}
/// Waits while the record that it replaces is held.
Status write_lease(const std::string& folder, const std::string& resource, const LeaseRecord& record);
/// Nothing when there is no record, or none that can be read.
[[nodiscard]] std::optional<LeaseRecord> read_lease(const std::string& folder, const std::string& resource);
/// Returns the resources that have a record in `folder`.
[[nodiscard]] std::vector<std::string> leased_resources(const std::string& folder);
/// With this option and the folder of the records, IPaddr2 starts its route guard.
constexpr const char* route_guard_option = "--route-guard";
/// How long the resource manager tries to put back an address that a network manager has removed.
constexpr std::chrono::seconds restoration_time{1};
/// Never waits: nothing, too, when the record is being replaced or removed.
[[nodiscard]] std::optional<HeldLease> try_hold_lease(const std::string& folder, const std::string& resource);
/// Waits while the record is held: nobody renews the address after this.
void remove_lease(const std::string& folder, const std::string& resource);
/// The address of the record among `list`: on its interface, or wherever it is when that has another name now.
[[nodiscard]] const InterfaceAddress* find_leased(const std::vector<InterfaceAddress>& list, const LeaseRecord& record);

}  // namespace relevo::net
