// What the lease of a virtual IP needs from its host. `host/` implements it with the kernel, and the cluster simulator
// with a model. No implementation decides anything.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/interface_address.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::lease {

using net::InterfaceAddress;
using Record = net::LeaseRecord;
using Records = std::map<std::string, Record>;  ///< by resource

/// An address that has disappeared from the host.
struct Removal {
  Address ip;
  bool is_by_manager = false;    ///< a network manager has removed it, or may have done so
  bool is_sender_known = false;  ///< the kernel names the sender only for IPv4
};

/// The clock, the addresses and the lease records of one host.
///
/// The core calls these functions instead of returning a list of effects, because the process can be paused between
/// any two of them, and the kernel adds a missing address when it is renewed. Each step depends on the previous result.
class Node {
 public:
  virtual ~Node() = default;

  [[nodiscard]] virtual Instant now() const = 0;

  /// Keeps every stop from removing its address until unlock(). It never waits, and returns whether it has succeeded.
  virtual bool lock() = 0;
  virtual void unlock() = 0;
  /// Returns the records. The result is valid until the next call.
  virtual const Records& read_records() = 0;
  /// Returns whether the last result of read_records() is certain to be current.
  virtual bool are_records_current() = 0;
  /// Notes that the guard has removed the address of a node that was cut off, which is not a failure of the resource.
  virtual void mark_given_up(const std::string& resource) = 0;

  /// Reads the addresses from the kernel. Until the next call, addresses() shows only the changes of this object.
  virtual Status list() = 0;
  virtual const net::InterfaceAddresses& addresses() = 0;
  virtual std::optional<int> interface_index(const std::string& name) = 0;
  /// Sets the lifetime of an address from the list. This adds the address if it has disappeared since.
  virtual Status set_lifetime(const InterfaceAddress& address, std::uint32_t seconds, const std::string& interface) = 0;
  /// Errors: exists.
  virtual Status add(const InterfaceAddress& address, const std::string& interface) = 0;
  /// Errors: not_found.
  virtual Status remove(const InterfaceAddress& address, const std::string& interface) = 0;
  /// Makes the other IPv4 addresses of a subnet survive the removal of the first one.
  virtual bool promote_secondaries(const std::string& interface) = 0;
  /// Saves the routes that have this address as their source from its removal, and returns their number.
  virtual std::size_t detach_routes(const InterfaceAddress& address) = 0;
  virtual void reattach_routes(const Address& ip) = 0;

  /// Returns whether the kernel reports removals at all.
  [[nodiscard]] virtual bool reports_removals() const = 0;
  /// Returns false if read_removals() is certain to find nothing. The kernel reports a removal before its next change.
  [[nodiscard]] virtual bool may_have_removals() const = 0;
  virtual std::vector<Removal> read_removals() = 0;
  [[nodiscard]] virtual bool has_network_manager() const = 0;

  /// Returns the listed address of the record, or null.
  const InterfaceAddress* find(const Record& record) {
    return net::find_leased(addresses(), record, interface_index(record.interface_name));
  }
};

/// Acquires the node's lock on construction, and releases it on destruction.
class Lock {
 public:
  explicit Lock(Node& node) : node_(node), is_held_(node.lock()) {}
  ~Lock() { node_.unlock(); }
  Lock(const Lock&) = delete;
  Lock& operator=(const Lock&) = delete;
  [[nodiscard]] bool is_held() const { return is_held_; }

 private:
  Node& node_;
  bool is_held_;
};

/// Returns the lifetime in the kernel that lasts until `end`. The kernel counts whole seconds.
[[nodiscard]] inline std::uint32_t seconds_until(Instant end, Instant now) {
  return end > now ? static_cast<std::uint32_t>(std::chrono::ceil<std::chrono::seconds>(end - now).count()) : 0;
}

}  // namespace relevo::lease
