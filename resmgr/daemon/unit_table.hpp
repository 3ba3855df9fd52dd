// What UnitKeeper knows about the units, and UnitRunner needs for an operation.
#pragma once

#include <map>
#include <string>

#include "resmgr/executor/service_operation.hpp"
#include "resmgr/unit_guard/watch/configured_units.hpp"

namespace relevo::resmgr {

/// Only the event loop uses it.
struct UnitTable {
  unit_guard::ConfiguredUnits configured;
  unit_guard::Guards installed;  ///< these name the members of a resource that was deleted before its stop
  std::map<std::string, executor::UpgradeWait> upgrades;  ///< by main unit; UnitRunner maintains it
};

}  // namespace relevo::resmgr
