// Changes the guard files in an order that never leaves a unit both enabled and unguarded.
#include "resmgr/unit_guard/host/guard_files.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::unit_guard {
namespace {

std::string read_guard(const std::string& target) { return io::read_file(guard_path(target), 1U << 20).value_or(""); }

// systemd can report NeedDaemonReload=no after a guard was added, so every change is followed by a reload.
Status reload() {
  return systemctl({"daemon-reload"}).map([](const std::string&) {});
}

Status write_guard(const std::string& target, const Guard& guard) {
  const auto path = guard_path(target);
  return io::make_directories(path.substr(0, path.rfind('/'))).and_then([&] {
    return io::write_file_durably(path, guard_text(guard), 0644);
  });
}

/// Returns the units of a guard. For a template, these include the instances that the cluster does not list.
Result<std::vector<std::string>> covered_units(const std::string& target, const Guard& guard) {
  if (!target.ends_with("@.service")) return guard.units;
  const auto pattern = target.substr(0, target.rfind('.')) + "*.service";
  return systemctl({"show", "--value", "--property", "Id"}, {pattern}).map([&](const std::string& loaded) {
    auto units = guard.units;
    for (auto& unit : words(loaded))
      if (std::ranges::count(units, unit) == 0) units.push_back(std::move(unit));
    return units;
  });
}

Status retire(const std::string& target, Guard guard, std::set<std::string> dependents = {}) {
  guard.is_retired = true;
  guard.dependents = std::move(dependents);
  return write_guard(target, guard).and_then(reload);
}

/// Returns the main units of the resources that start one of the units. systemd reports a reverse
/// dependency only for a loaded unit, so each managed unit is asked instead.
std::set<std::string> managed_dependents(const std::vector<std::string>& units, const Requirements& required) {
  std::set<std::string> dependents;
  auto managed = required.guards;
  for (const auto& unit : required.plain_units) add_guards(managed, {unit});
  for (const auto& [target, guard] : managed) {
    const auto started =
        words(systemctl({"list-dependencies", "--all", "--plain", "--full"}, guard.units).value_or(""));
    if (std::ranges::find_first_of(started, units) != started.end()) dependents.insert(guard.main);
  }
  return dependents;
}

/// Retires the guard if a disabled unit would still start at boot, through a generator or through another unit.
Status delete_or_retire(const std::string& target, const Guard& guard, const std::vector<std::string>& units,
                        const Requirements& required) {
  if (required.plain_units.contains(guard.main)) return delete_guard(target);
  const auto tree = systemctl({"list-dependencies", "--reverse", "--all", "--plain", "--full"}, units);
  if (!tree) return pass(tree.error());
  const bool starts_at_boot = std::ranges::any_of(words(*tree), [](const auto& one) {
    return one == "multi-user.target" || one == "graphical.target" || one == "default.target";
  });
  return starts_at_boot ? retire(target, guard, managed_dependents(units, required)) : delete_guard(target);
}

/// Releases the guards of one main unit together, because an enabled wrapper or trigger would start the other members.
Status release(const std::string& main, const Guards& guards, const Requirements& required, bool stops_units) {
  if (!stops_units && io::file_exists(drop_in_path(main))) return {};
  std::map<std::string, std::vector<std::string>> units_of;
  std::vector<std::string> all;
  for (const auto& [target, guard] : guards) {
    auto units = covered_units(target, guard);
    if (!units) return pass(units.error());
    all.insert(all.end(), units->begin(), units->end());
    units_of[target] = std::move(*units);
  }
  if (stops_units) {
    remove_with_directory(override_path(main));
    for (const auto& unit : all) remove_with_directory(drop_in_path(unit));
    // The command fails if one unit is not installed, so only the state afterward counts.
    (void)systemctl({"stop"}, all);
  }
  const auto is_running = is_any_running(all);
  if (!is_running) return pass(is_running.error());
  if (*is_running) return stops_units ? fail(msg::unit_guard::not_stopped(main)) : Status{};
  for (const auto& unit : all)
    if (auto disabled = disable(unit); !disabled) return disabled;
  if (guards.contains(main)) remove_with_directory(override_path(main));
  for (const auto& [target, guard] : guards)
    if (auto done = delete_or_retire(target, guard, units_of[target], required); !done) return done;
  return {};
}

Failures release_guards(const Requirements& required, bool stops_units) {
  Failures failures;
  std::map<std::string, Guards> by_main;
  for (const auto& [target, guard] : installed_guards()) {
    if (required.guards.contains(target)) continue;
    // The guard of a former member tests the permission of another unit, so it would block a resource of its own.
    const bool blocks_resource = std::ranges::any_of(required.plain_units, [&](const auto& unit) {
      return guard_target(unit, guard.main) == target && (guard.is_retired || unit != guard.main);
    });
    if (!blocks_resource && !guard.is_retired) by_main[guard.main][target] = guard;
    if (const auto done = blocks_resource ? delete_guard(target) : Status{}; !done)
      failures[guard.main] = done.error().reason;
  }
  for (const auto& [main, guards] : by_main) {
    const auto done = release(main, guards, required, stops_units);
    if (done) continue;
    failures[main] = done.error().reason;
    // Nothing tries again on a host that leaves, so its units must at least not be skipped silently.
    if (stops_units)
      for (const auto& [target, guard] : guards) (void)retire(target, guard);
  }
  return failures;
}

}  // namespace

Guards installed_guards() {
  Guards guards;
  std::error_code error;
  for (std::filesystem::directory_iterator at(guard_directory, error), end; !error && at != end; at.increment(error)) {
    if (at->path().extension() != ".d") continue;
    const auto target = at->path().stem().string();
    if (auto guard = parse_guard(read_guard(target))) guards[target] = std::move(*guard);
  }
  return guards;
}

bool is_guard_loaded(const std::string& member, const std::string& main) {
  const auto shown = systemctl({"show", "--property", "LoadState,DropInPaths"}, {member});
  const auto guard = parse_guard(read_guard(guard_target(member, main)));
  return shown && guard && guard->main == main && !guard->is_retired &&
         (shown->find("LoadState=loaded") == std::string::npos ||
          shown->find("/zz-relevo-guard.conf") != std::string::npos);
}

Failures install_guards(const Guards& wanted, bool verifies) {
  Failures failures;
  const auto record = [&](const Guard& guard, const Status& done) {
    if (!done) failures.emplace(guard.main, done.error().reason);
    return done.has_value();
  };
  std::vector<const Guard*> examined;
  bool needs_reload = false;
  for (const auto& [target, guard] : wanted) {
    const bool differs = read_guard(target) != guard_text(guard);
    if (!differs && !verifies) continue;
    examined.push_back(&guard);
    needs_reload |= differs ? record(guard, write_guard(target, guard)) : !is_guard_loaded(guard.units[0], guard.main);
  }
  const auto reloaded = needs_reload ? reload() : Status{};
  for (const auto* guard : examined) {
    record(*guard, reloaded);
    // The guard skips an enabled unit, but systemd would still start the units that it wants.
    for (const auto& unit : guard->units) record(*guard, disable(unit));
  }
  return failures;
}

Failures release_unused_guards(const Requirements& required) { return release_guards(required, false); }

Failures release_all_guards() { return release_guards({}, true); }

Status delete_guard(const std::string& target) {
  const auto path = guard_path(target);
  remove_with_directory(path);
  return io::file_exists(path) ? fail(msg::unit_guard::not_deleted(path)) : reload();
}

void remove_with_directory(const std::string& path) {
  // rmdir() fails if the directory has other drop-ins, which is intended.
  if (::unlink(path.c_str()) == 0) ::rmdir(path.substr(0, path.rfind('/')).c_str());
}

}  // namespace relevo::unit_guard
