// Finds the units that systemd runs for a service, and derives the cluster's timeouts from them.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::service {

/// What belongs to one unit that the user has named.
struct UnitSet {
  std::vector<std::string> members{};    ///< the first is the primary name of that unit, also if an alias was given
  std::vector<std::string> unmanaged{};  ///< the services that the members require, which do not stop with them
  std::vector<std::string> leave_processes{};  ///< the members whose KillMode= leaves processes after a stop
  std::chrono::seconds start_timeout{100}, stop_timeout{100};
  std::vector<std::string> attached{};  ///< the other units that start with the members, and do not stop with them
  bool operator==(const UnitSet&) const = default;
};

/// The sets by the name that the user has given.
using UnitSets = std::map<std::string, UnitSet>;

/// What the nodes have reported about the use of relevo-kill-after for a service.
enum class KillAdvice : std::uint8_t {
  unknown,  ///< the nodes have not been asked, or one of them runs release 0.4.0
  allowed,
  has_local_data,
};

/// Returns the output of `systemctl show` for a unit.
using ShowUnit = std::function<Result<std::string>(const std::string& unit)>;

/// Returns the set on one node. systemd no longer reports a member that was disabled, so `stored` has the members that
/// the configuration lists. Those that no longer belong to the unit are left out.
Result<UnitSet> find_unit_set(const ShowUnit& show, const std::string& unit, const std::vector<std::string>& stored);
/// Adds the set of another node. The result has all members and the longer timeouts.
void merge_unit_sets(UnitSet& set, const UnitSet& other);

}  // namespace relevo::cli::service
