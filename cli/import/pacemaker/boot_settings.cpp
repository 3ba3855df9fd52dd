// Each change is recorded before it is made, as a line `enabled UNIT`, `active UNIT` or `masked UNIT`.
// packaging/setup-host also reads the masks from that file.
#include "cli/import/pacemaker/boot_settings.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <vector>

#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/migrate.hpp"

namespace relevo::cli::migrate {
namespace {

using Units = std::vector<std::string>;

std::string record_path() { return io::Root{}.state_dir() + "/migration-pacemaker"; }

Units recorded_units(std::string_view state) {
  Units units;
  for (const auto& line : split(io::read_file(record_path()).value_or(""), '\n'))
    if (const auto parts = words(line); parts.size() == 2 && parts[0] == state) units.push_back(parts[1]);
  return units;
}

Status record_units(std::string_view state, const Units& units) {
  auto text = io::read_file(record_path()).value_or("");
  const auto known = recorded_units(state);
  for (const auto& unit : units)
    if (std::ranges::count(known, unit) == 0) text += fmt::format("{} {}\n", state, unit);
  return io::make_directories(io::Root{}.state_dir(), 0755).and_then([&] {
    return io::write_file_durably(record_path(), text, 0644);
  });
}

Status change_units(const char* verb, Units units) {
  if (units.empty()) return {};
  units.insert(units.begin(), {verb, "--"});
  const auto done = run_tool("systemctl", units);
  return done ? Status() : pass(done.error());
}

Units units_of(const Stack& stack) { return {stack.membership_unit, stack.manager_unit}; }

bool has_file_state(const std::string& unit, std::string_view state) {
  return property_of(unit, "UnitFileState") == state;
}

/// Returns the units that these properties of Corosync's and Pacemaker's units name.
Units related_units(std::initializer_list<const char*> properties) {
  std::set<std::string> found;
  for (const auto& unit : units_of(pacemaker_stack()))
    for (const auto* property : properties)
      for (auto& other : words(property_of(unit, property))) found.insert(std::move(other));
  return {found.begin(), found.end()};
}

Status hand_boot_to_relevo() {
  auto active = related_units({"TriggeredBy"}), enabled = active;
  std::ranges::copy(units_of(pacemaker_stack()), std::back_inserter(enabled));
  std::erase_if(enabled, [](const auto& unit) { return !has_file_state(unit, "enabled"); });
  std::erase_if(active, [](const auto& unit) { return !is_active(unit); });
  // Corosync alone runs no resources, but Relevo's membership daemon also starts the resource manager.
  const bool starts_at_boot =
      std::ranges::any_of(enabled, [](const auto& unit) { return unit != pacemaker_stack().membership_unit; });
  return record_units("enabled", enabled)
      .and_then([&] { return record_units("active", active); })
      .and_then([&] { return starts_at_boot ? change_units("enable", units_of(relevo_stack())) : Status(); })
      .and_then([&] { return change_units("disable", enabled); })
      .and_then([&] { return change_units("stop", active); });
}

Status hand_boot_to_pacemaker() {
  auto enabled = recorded_units("enabled");
  std::erase_if(enabled, [](const auto& unit) { return property_of(unit, "LoadState") != "loaded"; });
  const bool has_only_corosync = enabled == Units{pacemaker_stack().membership_unit};
  // If the administrator has enabled or disabled the cluster since the migration, that setting applies.
  if (!is_enabled(relevo_stack())) return has_only_corosync ? change_units("enable", enabled) : Status();
  if (enabled.empty() || has_only_corosync) enabled = units_of(pacemaker_stack());
  return change_units("enable", enabled).and_then([] { return change_units("disable", units_of(relevo_stack())); });
}

}  // namespace

Findings check_other_starters() {
  Findings out;
  for (const auto& unit : related_units({"TriggeredBy"}))
    out.push_back({Severity::warn, msg::migrate::stack_has_trigger(unit)});
  for (const auto& unit : related_units({"WantedBy", "RequiredBy", "BoundBy", "UpheldBy"})) {
    const bool is_part_of_stack = unit.starts_with("corosync") || unit == "pacemaker.service" || unit == "sbd.service";
    if (!is_part_of_stack && !unit.ends_with(".target"))
      out.push_back({Severity::warn, msg::migrate::stack_has_dependent(unit), msg::migrate::remedy_stack_dependent()});
  }
  return out;
}

bool was_masked(const std::string& unit) {
  return std::ranges::count(recorded_units("masked"), unit) != 0 && has_file_state(unit, "masked");
}

Status move_boot_setting(const Stack& to) {
  return &to == &relevo_stack() ? hand_boot_to_relevo() : hand_boot_to_pacemaker();
}

Status mask_pacemaker() {
  for (const auto& unit : units_of(pacemaker_stack())) {
    if (has_file_state(unit, "masked")) continue;
    if (auto recorded = record_units("masked", {unit}); !recorded) return recorded;
    // The resources are not monitored until the migration ends, so this must not stop it.
    if (const auto masked = change_units("mask", {unit}); !masked)
      print_warning(msg::migrate::mask_failed(unit, masked.error().reason));
  }
  return {};
}

Status unmask_pacemaker() { return change_units("unmask", recorded_units("masked")); }

Status finish_rollback() {
  auto active = recorded_units("active");
  std::erase_if(active, [](const auto& unit) { return property_of(unit, "LoadState") != "loaded"; });
  if (auto started = change_units("start", active); !started) return started;
  std::error_code ignored;
  std::filesystem::remove(record_path(), ignored);
  return {};
}

}  // namespace relevo::cli::migrate
