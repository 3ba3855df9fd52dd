// The local node's transient attributes, kept apart from the CIB so that they can be read and written while the node
// is not in sync, and restored after a restart of the process.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::controller {

/// The values of the local node's transient attributes, and the local writes that the cluster has not applied yet.
class OwnAttributes {
 public:
  /// Takes the values that the previous process saved.
  void restore(std::optional<AttributeMap> values);
  /// Applies a write that the cluster cannot order now. `value++` and `value+=N` are resolved here.
  void write(const std::string& name, const std::optional<std::string>& value);
  /// Returns the local writes that have to be sent to the cluster, once.
  [[nodiscard]] std::vector<AttributeRequest> take_unsent(const std::string& node);
  /// Forgets the local writes, because the cluster has applied them.
  void confirm_writes() { writes_.clear(); }
  /// Takes the values from the CIB of a synced node. Unconfirmed local writes keep precedence.
  void update_from(const cib::Document& cib, std::string_view uuid);

  /// Returns true from restore() until the first sync.
  [[nodiscard]] bool is_restored() const { return is_restored_; }
  /// Compares the values with the CIB that the cluster had before this process joined.
  ///
  /// Other nodes may have changed attributes of this node while it was absent. Those changes become local writes.
  void reconcile(const cib::Document& cluster, std::string_view uuid);

  /// Returns all attributes, or nothing if this process does not know them yet.
  [[nodiscard]] const std::optional<AttributeMap>& values() const { return values_; }
  /// Returns the attributes that stay true after a clean stop that leaves resources running.
  [[nodiscard]] AttributeMap lasting_values() const;
  /// Returns one attribute, including local writes.
  [[nodiscard]] std::optional<std::string> value(const std::string& name) const;
  [[nodiscard]] bool has_unconfirmed_writes() const { return !writes_.empty(); }
  /// Writes the attributes into a copy of the CIB that is shown to a client.
  void copy_to(cib::Document& cib, std::string_view uuid) const;
  /// Returns true if values() has changed since the last call.
  [[nodiscard]] bool take_changed() { return std::exchange(changed_, false); }

 private:
  void apply_writes(AttributeMap& values) const;

  std::optional<AttributeMap> values_;
  std::map<std::string, std::optional<std::string>> writes_;  ///< unconfirmed; an empty optional is a deletion
  bool has_unsent_ = false;
  bool is_restored_ = false;
  bool changed_ = false;
};

}  // namespace relevo::controller
