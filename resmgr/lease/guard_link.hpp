// The keeper's end of the lease guard: when the guard runs, and what it has been told.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "resmgr/lease/messages.hpp"
#include "resmgr/lease/node.hpp"

namespace relevo::lease {

/// A guard process, and the socket to it.
class GuardProcess {
 public:
  enum class Greeting : std::uint8_t { none_yet, ready, ready_with_extensions, closed };

  virtual ~GuardProcess() = default;
  /// Starts a new process, which finds this message in its socket.
  virtual bool start(const std::string& first_message) = 0;
  virtual Greeting read_greeting() = 0;
  virtual bool send(const std::string& message) = 0;
  /// Makes the process hand its leases to the kernel, and exit.
  virtual void disconnect() = 0;
};

/// Runs a guard while the node has leased addresses. A failure needs no message, because the kernel then enforces the
/// leases.
class GuardLink {
 public:
  /// Without a process, no renewal is ever guarded.
  explicit GuardLink(GuardProcess* process) : process_(process) {}

  /// Sets what the guard does when this node loses contact with the cluster.
  void set_cut_off_rule(CutOffMessage message);
  [[nodiscard]] const CutOffRule& cut_off_rule() const { return cut_off_.rule; }
  /// Starts the guard if it has a rule to enforce. A new address is then covered before its first renewal.
  void expect_address(Instant now);
  /// Sends the new ends of these leases, and starts the guard if necessary.
  /// Returns false if no guard enforces them. The caller must then set the kernel's lifetimes to the leases.
  bool renew(const std::vector<GuardedLease>& leases, Instant now);
  /// Repeats the last renewal with a later end. Returns false if that has another end or has expired, or if there is
  /// no guard. The caller must then use renew().
  bool extend(const LeaseExtension& extension, Instant now);
  /// Returns whether the guard must remove this address. It must not be renewed, because another node may have it.
  [[nodiscard]] bool has_expired(const std::string& resource, const InterfaceAddress& address, Instant now) const;
  /// Forgets the lease of a resource that is stopped or no longer managed.
  void forget(const std::string& resource) { leases_.erase(resource); }
  /// Makes the guard exit if it has no lease. It stays for a first lease while the node has active resources.
  void exit_if_idle(bool has_resources);

 private:
  void start(Instant now);
  [[nodiscard]] std::string cut_off_text() const;
  bool send(const std::string& message);
  void disconnect();

  GuardProcess* process_;
  bool is_connected_ = false, is_ready_ = false, can_extend_ = false;
  Instant last_end_;  ///< of the last renewal
  Instant next_start_;
  CutOffMessage cut_off_;
  std::map<std::string, GuardedLease> leases_;  ///< by resource
};

}  // namespace relevo::lease
