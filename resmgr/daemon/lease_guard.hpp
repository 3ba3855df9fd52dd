// The resource manager's end of the lease guard (common/net/guarded_lease.hpp).
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "common/io/fd.hpp"
#include "common/net/addresses.hpp"
#include "common/net/guarded_lease.hpp"

namespace relevo::resmgr {

/// Runs the guard process while this node has leased addresses, and sends it the renewals. It is thread-safe.
class LeaseGuard {
 public:
  /// `agent` is the path of the built-in IPaddr2, and `record_dir` has its lease records.
  LeaseGuard(std::string agent, std::string record_dir)
      : agent_(std::move(agent)), record_dir_(std::move(record_dir)) {}

  /// Sets what the guard does when this node loses contact with the cluster.
  void set_cut_off_rule(net::CutOffMessage message);
  /// Starts the guard if it has a rule to enforce. A new address is then covered before its first renewal.
  void expect_address();
  /// Sends the new ends of these leases, and starts the guard if necessary.
  /// Returns false if no guard enforces them. The caller must then set the kernel's lifetimes to the leases.
  bool renew(const std::vector<net::GuardedLease>& leases);
  /// Repeats the last renewal with a later end. Returns false if that has another end or has expired, or if there is
  /// no guard. The caller must then use renew().
  bool extend(const net::LeaseExtension& extension);
  /// Returns whether the guard must remove this address. It must not be renewed, because another node may have it.
  [[nodiscard]] bool has_expired(const std::string& resource, const net::InterfaceAddress& address) const;
  /// Forgets the lease of a resource that is stopped or no longer managed.
  void forget(const std::string& resource);
  /// Makes the guard exit if it has no lease. It stays for a first lease while the node has active resources.
  void exit_if_idle(bool has_resources);

 private:
  void start();
  void send_cut_off_rule();
  bool send(const std::string& message);
  void disconnect();

  const std::string agent_, record_dir_;
  mutable std::mutex mutex_;  ///< guards the members below
  io::Fd socket_;
  bool is_ready_ = false, can_extend_ = false;
  std::chrono::steady_clock::time_point last_end_;  ///< of the last renewal
  net::CutOffMessage cut_off_;
  std::chrono::steady_clock::time_point next_start_;
  std::map<std::string, net::GuardedLease> leases_;  ///< by resource
};

}  // namespace relevo::resmgr
