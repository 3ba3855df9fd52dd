// Tells a running command which of its temporary settings the administrator has confirmed by setting them again.
// Such a setting keeps its value and loses its record. The command must not revert it.
#pragma once

#include <map>
#include <string>

#include "resmgr/cib/document.hpp"

namespace relevo::temporary {

/// Remembers the settings that have a record. It also works on a restricted view. While a member runs release 0.4.0,
/// there are no records, and nothing counts as confirmed.
class Confirmations {
 public:
  Confirmations() = default;
  /// `committed` must have been read after the command's claim.
  explicit Confirmations(const cib::Document& committed);

  /// Returns whether the nvpair or constraint with this ID is confirmed.
  [[nodiscard]] bool has_element(const cib::Document& current, const std::string& id) const;
  /// Returns whether the target-role of the resource is confirmed.
  [[nodiscard]] bool has_role(const cib::Document& current, const std::string& resource) const;
  /// Returns whether the cluster property maintenance-mode is confirmed.
  [[nodiscard]] bool has_maintenance_mode(const cib::Document& current) const;

 private:
  [[nodiscard]] bool has_pair(const cib::Document& current, const std::string& name, const std::string& parent) const;

  struct Claimed {
    std::string text;
    std::string name;    ///< of an nvpair
    std::string parent;  ///< the ID of the resource or node of an nvpair; empty for a property
  };
  std::map<std::string, Claimed> claimed_;
};

}  // namespace relevo::temporary
