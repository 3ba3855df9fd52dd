// Follows the triggers of each member, and the units that both start and stop with it. Source: systemd.unit(5).
#include "cli/plans/service/unit_set.hpp"

#include <algorithm>
#include <map>
#include <optional>

#include "cli/plans/service/request.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/doctor/unit_properties.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::cli::service {
namespace {

using relevo::doctor::UnitProperties;

constexpr std::size_t max_members = 64;

void add_units(Names& units, const Names& more) {
  for (const auto& unit : more)
    if (!is_listed(units, unit)) units.push_back(unit);
}

/// systemd prints a list in no fixed order, so the result is sorted.
Names related_units(const UnitProperties& unit, std::initializer_list<const char*> properties) {
  Names all;
  for (const auto* property : properties) add_units(all, unit.list(property));
  std::erase_if(all, [](const auto& name) { return !model::can_be_member(name); });
  std::ranges::sort(all);
  return all;
}

/// Reads a time such as `1min 30s`. Returns nothing for `infinity`, and for a day or more.
std::optional<std::chrono::seconds> unit_time(const std::string& text) {
  std::chrono::milliseconds sum{0};
  for (const auto& word : words(text)) {
    // systemd prints fractions only of seconds and smaller units.
    const auto dot = word.find('.');
    const auto part = parse_duration(dot == std::string::npos ? word
                                     : word.ends_with("ms")   ? "0"
                                                              : word.substr(0, dot));
    if (!part) return std::nullopt;
    sum += *part;
  }
  return std::chrono::ceil<std::chrono::seconds>(sum);
}

void derive_timeouts(const std::vector<UnitProperties>& members, UnitSet& set) {
  // With this margin, systemd reports the cause before the cluster's operation times out.
  std::chrono::seconds start = 10s, stop = 0s;
  for (const auto& member : members) {
    if (!member.value("Id").ends_with(".service")) continue;
    const auto commands = member.commands("ExecStart");
    if (member.commands("ExecStop").empty() &&
        std::ranges::all_of(commands, [](const auto& command) { return command.program.ends_with("/true"); }))
      continue;
    // The members can be ordered after each other, so their limits add up.
    start += unit_time(member.value("TimeoutStartUSec")).value_or(15min);
    // systemd applies its limit to each phase of a stop: the command, SIGTERM and SIGKILL.
    const auto limit = unit_time(member.value("TimeoutStopUSec"));
    stop += limit ? 3 * *limit : 1h;
  }
  set.start_timeout = std::max(set.start_timeout, start);
  set.stop_timeout = std::max(set.stop_timeout, stop);
}

/// Returns whether `other` belongs to the service of `member`.
bool belongs_to_member(const UnitProperties& other, const UnitProperties& member, bool is_stored) {
  if (other.value("LoadState") != "loaded") return false;
  const auto id = other.value("Id"), member_id = member.value("Id");
  const bool is_started = is_listed(related_units(member, {"Wants", "Requires", "BindsTo", "Upholds"}), id);
  // The cluster starts every member, so a trigger that is not in use must stay out.
  if (is_listed(other.list("Triggers"), member_id))
    return is_started || is_stored || other.value("ActiveState") == "active" ||
           other.value("UnitFileState").starts_with("enabled");
  if (!is_listed(related_units(other, {"PartOf", "BindsTo"}), member_id)) return false;
  // Every instance of a template can be loaded. One is obsolete if the wrapper now starts others instead.
  const auto is_instance = [&](const auto& unit) { return unit_guard::guard_target(unit, member_id) != unit; };
  const bool is_replaced = is_instance(id) && other.value("ActiveState") != "active" &&
                           std::ranges::any_of(member.list("Wants"), is_instance);
  return is_started || (is_stored && !is_replaced);
}

/// Returns whether a unit that a member has started keeps running after the stop of all members.
bool outlives_members(const UnitProperties& other, const Names& members) {
  const bool runs_to_end = other.value("Type") == "oneshot" && other.value("RemainAfterExit") != "yes";
  const auto stopped_by = related_units(other, {"PartOf", "BindsTo", "Requires", "Requisite", "StopPropagatedFrom"});
  return other.value("LoadState") == "loaded" && !runs_to_end && other.value("StopWhenUnneeded") != "yes" &&
         std::ranges::find_first_of(stopped_by, members) == stopped_by.end();
}

/// Sets UnitSet::attached. A WantedBy= in the other unit's file appears as Wants= of the member.
Status find_attached_units(const ShowUnit& show, const std::vector<UnitProperties>& members, UnitSet& set) {
  Names started;
  for (const auto& member : members)
    add_units(started, related_units(member, {"Wants", "Upholds", "Requires", "BindsTo"}));
  for (const auto& name : started) {
    if (is_listed(set.members, name) || is_listed(set.unmanaged, name)) continue;
    const auto shown = show(name);
    if (!shown) return pass(shown.error());
    if (outlives_members(UnitProperties(*shown), set.members)) set.attached.push_back(name);
  }
  return {};
}

/// Docker's daemon runs the container outside the unit's control group. After a crash of the client, systemd skips
/// ExecStop= and runs only ExecStopPost=. A restart policy starts the container at boot, despite the guard.
bool can_leave_container(const UnitProperties& unit) {
  const bool has_stop_command =
      !unit.commands("ExecStopPost").empty() || (unit.value("Type") == "oneshot" && !unit.commands("ExecStop").empty());
  return std::ranges::any_of(unit.commands("ExecStart"), [&](const auto& command) {
    auto line = join(command.arguments, " ");
    std::ranges::replace(line, '=', ' ');
    const bool restarts =
        line.find("--restart ") != std::string::npos && line.find("--restart no") == std::string::npos;
    return command.program.substr(command.program.rfind('/') + 1) == "docker" && (restarts || !has_stop_command);
  });
}

}  // namespace

Result<UnitSet> find_unit_set(const ShowUnit& show, const std::string& unit, const Names& stored) {
  const auto main = show(unit);
  if (!main) return pass(main.error());
  std::vector members{UnitProperties(*main)};
  // A refused stop would get the node fenced.
  for (const auto* setting : {"RefuseManualStart", "RefuseManualStop"})
    if (members.front().value(setting) == "yes") return fail(msg::service_update::refuses_control(unit, setting));
  UnitSet set{{members.front().value("Id")}};
  for (std::size_t next = 0; next < members.size(); ++next) {
    const auto member = members[next];
    if (can_leave_container(member)) return fail(msg::service_update::container_not_stopped(member.value("Id")));
    auto candidates = related_units(member, {"TriggeredBy", "ConsistsOf", "BoundBy"});
    add_units(candidates, stored);
    for (const auto& name : candidates) {
      if (is_listed(set.members, name) || !model::can_be_member(name)) continue;
      const auto shown = show(name);
      if (!shown) return pass(shown.error());
      if (!belongs_to_member(UnitProperties(*shown), member, is_listed(stored, name))) continue;
      if (members.size() == max_members) return fail(msg::unit_guard::too_many_members(unit, max_members));
      members.emplace_back(*shown);
      set.members.push_back(name);
    }
    add_units(set.unmanaged, related_units(member, {"Requires", "BindsTo"}));
    if (const auto mode = member.value("KillMode"); mode == "process" || mode == "none")
      set.leave_processes.push_back(member.value("Id"));
  }
  std::erase_if(set.unmanaged, [](const auto& name) { return !name.ends_with(".service"); });
  if (const auto found = find_attached_units(show, members, set); !found) return pass(found.error());
  derive_timeouts(members, set);
  merge_unit_sets(set, {});
  return set;
}

void merge_unit_sets(UnitSet& set, const UnitSet& other) {
  add_units(set.members, other.members);
  // A fixed order keeps a repeated command from changing the configuration.
  if (!set.members.empty()) std::sort(set.members.begin() + 1, set.members.end());
  add_units(set.unmanaged, other.unmanaged);
  std::erase_if(set.unmanaged, [&](const auto& name) { return is_listed(set.members, name); });
  add_units(set.attached, other.attached);
  std::erase_if(set.attached, [&](const auto& name) { return is_listed(set.members, name); });
  add_units(set.leave_processes, other.leave_processes);
  set.start_timeout = std::max(set.start_timeout, other.start_timeout);
  set.stop_timeout = std::max(set.stop_timeout, other.stop_timeout);
}

}  // namespace relevo::cli::service
