// The start guard: a drop-in that lets systemd start a unit only on the node where the cluster has placed it.
//
// The guard is a condition on a file in /run, the start permission. It therefore holds after a boot and while Relevo is
// down, whatever requests the start. docs/internals/units.md gives the reasons.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::unit_guard {

/// The directory that has the drop-in directories of the guards.
inline constexpr const char* guard_directory = "/etc/systemd/system";

/// Returns the path of the guard of a unit or of a template.
[[nodiscard]] std::string guard_path(std::string_view target);
/// Returns the path of the unit's runtime drop-in. That of a main unit is the start permission of all its members.
[[nodiscard]] std::string drop_in_path(std::string_view unit);
/// Returns the path of the file with which an administrator permits a start.
[[nodiscard]] std::string override_path(std::string_view main);
/// Returns the line of the guard that tests the start permission.
[[nodiscard]] std::string guard_condition(std::string_view main);
/// Returns the unit that gets the guard of a member. If `main` wraps the instances of a template, as
/// postgresql.service does, it is that template. An instance that is created later is then guarded too.
[[nodiscard]] std::string guard_target(const std::string& member, const std::string& main);

/// The content of one guard.
struct Guard {
  std::string main;                ///< the unit whose start permission applies
  std::vector<std::string> units;  ///< the members that this file covers
  /// The cluster no longer manages the units, but they could run twice without the guard. A start then fails visibly.
  bool is_retired = false;
  /// The managed units that need these units. A retired guard then tests their permissions. They are not read back.
  std::set<std::string> dependents{};
  /// The unit that must complete an installation of files before a start, or empty. It is not read back either.
  std::string files_unit{};
  bool operator==(const Guard&) const = default;
};
/// The guards by their target.
using Guards = std::map<std::string, Guard>;

/// Returns the text of the guard's file.
[[nodiscard]] std::string guard_text(const Guard& guard);
/// Reads the file of a guard. Returns nothing if the text names no main unit.
[[nodiscard]] std::optional<Guard> parse_guard(std::string_view text);

/// Returns whether a unit file can name the directory without any escape.
[[nodiscard]] bool can_assert_mount(std::string_view directory);

/// What the configuration requires of each node.
struct Requirements {
  Guards guards{};
  std::set<std::string> plain_units{};  ///< the units of resources that must have no guard
  /// The members of the units that need a mount, by its directory. See host/mount_assertions.hpp.
  std::map<std::string, std::vector<std::vector<std::string>>> mounts{};
  bool operator==(const Requirements&) const = default;
};
/// Adds the guards of one resource. Its main unit is the first member.
void add_guards(Guards& guards, const std::vector<std::string>& members, const std::string& files_unit = {});

}  // namespace relevo::unit_guard
