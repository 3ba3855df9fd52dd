// What UnitKeeper knows about the units, and UnitRunner needs for an operation.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "resmgr/executor/service_operation.hpp"
#include "resmgr/unit_guard/watch/configured_units.hpp"

namespace relevo::resmgr {

/// Only the event loop uses it.
struct UnitTable {
  unit_guard::ConfiguredUnits configured;
  unit_guard::Guards installed;  ///< these name the members of a resource that was deleted before its stop
  std::map<std::string, executor::UpgradeWait> upgrades;  ///< by main unit; UnitRunner maintains it
  std::set<std::string> passing_checks;                   ///< see unit_guard::kill_delay(); UnitRunner maintains it
  /// Applies unit_guard::kill_delay() to the current CIB.
  std::function<std::optional<Duration>(const unit_guard::ConfiguredUnit&)> kill_delay;
};

}  // namespace relevo::resmgr
