// Writes and reads the text of a guard. Source: systemd.unit(5).
#include "resmgr/unit_guard/guard.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::unit_guard {
namespace {

// systemd ignores the settings that start with `X-`.
constexpr std::string_view main_setting = "X-Relevo-Main=", units_setting = "X-Relevo-Units=";
constexpr std::string_view assertion_setting = "AssertPathExistsGlob=";

/// Matches both the runtime drop-in and the override.
std::string permission_pattern(std::string_view main) {
  return fmt::format("/run/systemd/system/{}.d/zz-relevo.*", join(split(main, '\\'), "\\\\"));
}

/// systemd expands braces in a pattern, so the permission of any one dependent is enough.
std::string retired_assertion(const Guard& guard) {
  const auto names = fmt::format("{{{}}}", fmt::join(guard.dependents, ","));
  return std::string(assertion_setting) + permission_pattern(guard.dependents.empty() ? guard.main : names);
}

}  // namespace

// With the name of the runtime drop-in, this file would hide it.
std::string guard_path(std::string_view target) {
  return fmt::format("{}/{}.d/zz-relevo-guard.conf", guard_directory, target);
}

// Drop-ins apply in the order of their names. This one must come after an administrator's override.conf.
std::string drop_in_path(std::string_view unit) { return fmt::format("/run/systemd/system/{}.d/zz-relevo.conf", unit); }

std::string override_path(std::string_view main) {
  return fmt::format("/run/systemd/system/{}.d/zz-relevo.manual", main);
}

std::string guard_condition(std::string_view main) { return "ConditionPathExistsGlob=" + permission_pattern(main); }

std::string guard_target(const std::string& member, const std::string& main) {
  const auto prefix = main.substr(0, main.rfind('.')) + "@";
  return member.starts_with(prefix) && member.ends_with(".service") ? prefix + ".service" : member;
}

std::string guard_text(const Guard& guard) {
  const auto comment =
      guard.is_retired
          ? "# Relevo no longer manages this unit. It kept this file, because the unit could otherwise run on several\n"
            "# hosts. To let the unit start on this host, delete the file and run 'systemctl daemon-reload'.\n"
          : fmt::format(
                "# Relevo manages this unit. systemd starts it only on the node that the cluster has selected.\n"
                "# To start it on this node anyway, first run 'relevo service override {}'.\n",
                guard.main);
  // systemd does not treat a failed condition as an error, so package scripts succeed on a standby node.
  // At shutdown, only a direct stop can ignore an ordering that waits for the resource manager.
  auto test = guard.is_retired ? retired_assertion(guard) : guard_condition(guard.main) + "\nRefuseManualStop=no";
  // ExecStartPre= would come too late, because it runs after the unit's own test of its configuration.
  if (!guard.is_retired && !guard.files_unit.empty())
    test += fmt::format("\nRequires={0}\nAfter={0}", guard.files_unit);
  // `systemctl status` can omit a failed condition, but it shows the documentation.
  const auto own_path = guard_path(guard_target(guard.units.empty() ? guard.main : guard.units.front(), guard.main));
  return fmt::format("{}[Unit]\nDocumentation=file:{}\n{}\n{}{}\n{}{}\n", comment, own_path, test, main_setting,
                     guard.main, units_setting, join(guard.units, " "));
}

std::optional<Guard> parse_guard(std::string_view text) {
  Guard guard;
  for (const auto& line : split(text, '\n')) {
    guard.is_retired |= line.starts_with(assertion_setting);
    for (const auto& name : words(std::string_view(line).substr(line.find('=') + 1))) {
      if (line.starts_with(main_setting)) guard.main = model::full_unit_name(name);
      if (line.starts_with(units_setting)) guard.units.push_back(model::full_unit_name(name));
    }
  }
  return guard.main.empty() || guard.units.empty() ? std::nullopt : std::optional(guard);
}

bool can_assert_mount(std::string_view directory) {
  return directory.starts_with('/') &&
         std::ranges::all_of(directory, [](char c) { return c > ' ' && c < '\x7f' && c != '%' && c != '\\'; });
}

void add_guards(Guards& guards, const std::vector<std::string>& members, const std::string& files_unit) {
  for (const auto& member : members) {
    auto& guard = guards[guard_target(member, members.front())];
    guard.main = members.front();
    guard.units.push_back(member);
    if (member.ends_with(".service")) guard.files_unit = files_unit;
  }
}

}  // namespace relevo::unit_guard
