// Reads from the CIB which systemd units the cluster manages.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::unit_guard {

/// A unit that resources name as their type.
struct ConfiguredUnit {
  std::vector<std::string> resources;      ///< several resources can run the same unit on different nodes
  std::vector<std::string> members;        ///< the first one is the unit itself
  std::vector<std::string> health_checks;  ///< the IDs of the health checks in its service or its group
  bool is_guarded = false;
  bool is_managed = true;
  /// The unit of the same service that starts after this one, if it need not wait for the settle time of this one.
  std::string next_unit;
  std::optional<Duration> kill_after;  ///< from relevo-kill-after, unless the service has a file system
  std::string files_unit;              ///< see Guard::files_unit
  std::string mount_point;             ///< of the file system of its service; empty while an update changes that
};
/// The units by their full name.
using ConfiguredUnits = std::map<std::string, ConfiguredUnit>;

/// Returns the units of all resources. No unit is a member of two of them.
[[nodiscard]] ConfiguredUnits configured_units(const cib::Document& document, LocalTime now);
/// Returns the guards that each node needs for those units.
[[nodiscard]] Requirements requirements_of(const ConfiguredUnits& units);

/// Returns the time after which a stop of `unit` on `node` kills it, or nothing if the stop must not do that.
///
/// Only the stop after a failed health check kills, and never a service that has local data. `passing_checks` has the
/// checks whose latest run on the node has passed. Their fail counts belong to a failure that has ended.
[[nodiscard]] std::optional<Duration> kill_delay(const cib::Document& document, LocalTime now,
                                                 const ConfiguredUnit& unit, const std::string& node,
                                                 const std::set<std::string>& passing_checks);

/// Returns whether a copy on `node` needs a probe, because the cluster manages the resource and has found it stopped
/// there. An administrator may start a plain resource by hand while it runs nowhere else.
[[nodiscard]] bool needs_probe(const cib::Document& document, LocalTime now, const std::string& resource,
                               const std::string& node, bool is_guarded);

}  // namespace relevo::unit_guard
