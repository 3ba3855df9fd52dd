// Calls systemctl. relevo-hostd limits the time of the whole request.
#include "cli/commands/service/unit_control.hpp"

#include <algorithm>

#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/unit_guard/host/guard_files.hpp"
#include "resmgr/unit_guard/host/mount_assertions.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::cli::service_command {
namespace {

using unit_guard::systemctl;

constexpr auto guard_wait = 30s;

unit_guard::Guards guards_of(const std::string& main) {
  auto guards = unit_guard::installed_guards();
  std::erase_if(guards, [&](const auto& one) { return one.second.main != main; });
  return guards;
}

/// Starts the stopped members of a running service. A socket cannot start while its service is running.
bool complete_running_copy(const std::vector<std::string>& members) {
  return std::ranges::all_of(members, [](const auto& member) {
    return member.ends_with(".socket") || systemctl({"is-active"}, {member}) ||
           systemctl({"show", "--value", "--property", "Type"}, {member}) == "oneshot\n" ||
           systemctl({"start"}, {member});
  });
}

}  // namespace

Result<service::UnitState> unit_state(const std::string& unit) {
  return unit_guard::is_any_running({unit}).map(
      [&](bool is_running) { return service::UnitState{unit_guard::is_enabled(unit), is_running}; });
}

Result<service::UnitSet> local_unit_set(const std::string& unit, const std::vector<std::string>& stored) {
  return service::find_unit_set([](const std::string& name) { return systemctl({"show"}, {name}); }, unit, stored);
}

Status prepare_units(const std::vector<std::string>& members, service::RunningCopy copy) {
  for (const auto& member : members)
    if (auto disabled = unit_guard::disable(member); !disabled) return disabled;
  const bool is_active = systemctl({"is-active"}, {members.front()}).has_value();
  if (copy == service::RunningCopy::keep) {
    // The monitor reports a member that does not start. On a standby node, a trigger can be left from an earlier run.
    if (is_active) (void)complete_running_copy(members);
    for (const auto& member : members)
      if (!is_active && model::is_trigger_unit(member) && unit_guard::is_any_running({members.front()}) == false)
        (void)systemctl({"stop"}, {member});
    return {};
  }
  // A copy that cannot be reloaded is stopped, and the cluster then starts it.
  if (copy == service::RunningCopy::reload && is_active && systemctl({"try-reload-or-restart"}, {members.front()}) &&
      complete_running_copy(members))
    return {};
  auto ordered = members;
  std::ranges::stable_partition(ordered, model::is_trigger_unit);
  for (const auto& member : ordered)
    if (unit_guard::is_any_running({member}) != false)
      if (const auto stopped = systemctl({"stop"}, {member}); !stopped) return pass(stopped.error());
  // This fails for a unit that systemd has unloaded, which has no failed state either.
  (void)systemctl({"reset-failed"}, members);
  return {};
}

Status restore_units(const service::NodeUnit& unit) {
  const auto& members = unit.members;
  // The resource manager disables the units when it releases their guards, so that must come first.
  (void)await_release(members.front());
  for (const auto& [target, guard] : guards_of(members.front())) {
    if (!guard.is_retired) return fail(msg::unit_guard::kept_until_stop(target));
    if (auto deleted = unit_guard::delete_guard(target); !deleted) return deleted;
  }
  if (auto asserted = unit_guard::assert_mount({members}, unit.mount_point); !asserted) return asserted;
  (void)systemctl({"reset-failed"}, members);
  auto ordered = members;
  std::ranges::stable_partition(ordered, model::is_trigger_unit);
  for (const auto& [verb, selected] : {std::pair("enable", &unit.enabled), std::pair("start", &unit.active)})
    for (const auto& member : ordered)
      if (std::ranges::count(*selected, member) != 0)
        if (const auto done = systemctl({verb}, {member}); !done) return pass(done.error());
  return {};
}

Status await_guards(const std::vector<std::string>& members) {
  for (const auto& member : members)
    if (!wait_until([&] { return unit_guard::is_guard_loaded(member, members.front()); }, guard_wait, 200ms))
      return fail(msg::unit_guard::not_installed(member));
  return {};
}

std::vector<UserMessage> await_release(const std::string& main) {
  const auto is_retired = [](const auto& one) { return one.second.is_retired; };
  (void)wait_until([&] { return std::ranges::all_of(guards_of(main), is_retired); }, guard_wait, 100ms);
  // The resource manager may not have reloaded systemd yet, and a start by hand must work when the command returns.
  (void)systemctl({"daemon-reload"});
  std::vector<UserMessage> warnings;
  for (const auto& [target, guard] : guards_of(main))
    warnings.push_back(guard.is_retired ? msg::unit_guard::kept_for_boot(target, unit_guard::guard_path(target))
                                        : msg::unit_guard::kept_until_stop(target));
  if (auto note = mount_assertion_note(main); !note.empty()) warnings.push_back(std::move(note));
  return warnings;
}

UserMessage mount_assertion_note(const std::string& main) {
  const auto directory = unit_guard::asserted_mount(main);
  if (directory.empty()) return {};
  return msg::mirror_setup::assertion_stays(main, directory, join(unit_guard::assertion_paths(directory), ", "));
}

}  // namespace relevo::cli::service_command
