// The note that our IPaddr2 leaves about an address with a kernel lifetime, for whoever renews it.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/io/fd.hpp"
#include "common/net/addresses.hpp"

namespace relevo::net {

class Host;

/// Keeps every stop from removing its address while this object lives. Taking the lock never waits.
///
/// The kernel adds a missing address when it is renewed. A renewal therefore takes this lock before it reads the
/// records. A stop removes its record, waits until the lock is free, and only then removes the address.
class RenewalLock {
 public:
  explicit RenewalLock(const std::string& folder);
  ~RenewalLock();
  RenewalLock(const RenewalLock&) = delete;
  RenewalLock& operator=(const RenewalLock&) = delete;
  [[nodiscard]] bool is_held() const { return file_.valid(); }

 private:
  io::Fd file_;
};

/// All lease records of a directory. They are read again only after the directory has changed.
class LeaseRecords {
 public:
  explicit LeaseRecords(std::string folder) : folder_(std::move(folder)) {}
  /// Returns whether the last result of read() is certain to be current.
  [[nodiscard]] bool is_current();
  /// Returns the records by resource.
  const std::map<std::string, LeaseRecord>& read();

 private:
  std::string folder_;
  std::map<std::string, LeaseRecord> records_;
  std::chrono::nanoseconds change_time_{};
  std::chrono::steady_clock::time_point change_seen_;
  bool is_reliable_ = false;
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
/// Creates or replaces a record atomically.
Status write_lease(const std::string& folder, const std::string& resource, const LeaseRecord& record);
/// Nothing when there is no record, or none that can be read.
[[nodiscard]] std::optional<LeaseRecord> read_lease(const std::string& folder, const std::string& resource);
/// Returns the resources that have a record in `folder`.
[[nodiscard]] std::vector<std::string> leased_resources(const std::string& folder);
/// With this option and the folder of the records, IPaddr2 starts its route guard.
constexpr const char* route_guard_option = "--route-guard";
/// Waits for a renewal in progress. The address is not renewed after this.
void remove_lease(const std::string& folder, const std::string& resource);
/// The address of the record: on its interface, or wherever it is when that has another name now.
[[nodiscard]] const InterfaceAddress* find_leased(Host& host, const LeaseRecord& record);

}  // namespace relevo::net
