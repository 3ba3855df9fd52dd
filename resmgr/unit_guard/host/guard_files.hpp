// Installs and removes the start guards of this host. All functions block, and each can be repeated after a failure.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::unit_guard {

/// Returns the guards on the disk, including the retired ones.
[[nodiscard]] Guards installed_guards();
/// Returns whether systemd has loaded the guard of a member. A unit that cannot be loaded needs none.
[[nodiscard]] bool is_guard_loaded(const std::string& member, const std::string& main);

/// The errors by main unit.
using Failures = std::map<std::string, UserMessage>;
/// Writes the guards that are missing or differ, and disables their units. With `verifies`, it also asks systemd about
/// the unchanged ones, because an earlier attempt may have ended halfway.
[[nodiscard]] Failures install_guards(const Guards& wanted, bool verifies);
/// Removes or retires the guards that are not required, as soon as their service has stopped on this host.
[[nodiscard]] Failures release_unused_guards(const Requirements& required);
/// Stops and disables all guarded units, and removes or retires their guards. This is for a host that leaves.
[[nodiscard]] Failures release_all_guards();

/// Deletes one guard, whatever the state of its units.
Status delete_guard(const std::string& target);
/// Deletes a drop-in or an override, and its directory if that is then empty.
void remove_with_directory(const std::string& path);

}  // namespace relevo::unit_guard
