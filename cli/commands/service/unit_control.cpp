// Calls systemctl, which also handles the units that systemd generates from init scripts.
#include "cli/commands/service/unit_control.hpp"

#include <filesystem>

#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/service.hpp"
#include "resmgr/doctor/tool_search.hpp"
#include "resmgr/doctor/unit_properties.hpp"
#include "resmgr/metadata/services.hpp"

namespace relevo::cli::service_command {
namespace {

using relevo::doctor::UnitProperties;

/// Runs systemctl with one unit, and returns its output. relevo-hostd limits the time of the whole request.
Result<std::string> systemctl(std::vector<std::string> arguments, const std::string& unit) {
  const auto program = find_tool("systemctl");
  if (!program) return pass(program.error());
  const auto command = fmt::format("'systemctl {} {}'", join(arguments, " "), unit);
  arguments.insert(arguments.end(), {"--", unit});
  const auto result =
      io::run_and_wait({*program, arguments, {{"PATH", std::string(relevo::doctor::systemd_path)}, {"LC_ALL", "C"}}});
  if (!result.started) return fail(result.error);
  if (result.exit_code == 0) return result.out;
  const auto failure = msg::doctor::action_failed(command, result.exit_code);
  const auto reason = trim(std::string_view(result.err).substr(0, result.err.find('\n')));
  return fail(reason.empty() ? failure : msg::general::context(failure, reason));
}

Result<UnitProperties> properties_of(const std::string& unit) {
  return systemctl({"show"}, unit).map([](const std::string& shown) { return UnitProperties(shown); });
}

/// A unit that is starting, stopping or waiting for an automatic restart counts as running.
bool is_running(const UnitProperties& unit) {
  const auto state = unit.value("ActiveState");
  return state != "inactive" && state != "failed";
}

/// Uses the test of `relevo doctor`, so that the two commands agree.
bool starts_at_boot(const std::string& unit) {
  return !metadata::enabled_service_warning("systemd", service::short_unit_name(unit)).empty();
}

Status disable(const std::string& unit, const UnitProperties& before) {
  std::error_code ignored;
  const auto file = std::filesystem::canonical(before.value("FragmentPath"), ignored);
  if (const auto done = systemctl({"disable"}, unit); !done) return pass(done.error());
  // `disable` also deletes the link to a unit file that is outside the search path.
  if (!metadata::unit_metadata(unit))
    if (const auto linked = systemctl({"link"}, file.string()); !linked) return pass(linked.error());
  return starts_at_boot(unit) ? fail(msg::service::still_enabled(unit)) : Status{};
}

}  // namespace

Result<service::UnitState> unit_state(const std::string& unit) {
  return properties_of(unit).map(
      [&](const UnitProperties& shown) { return service::UnitState{starts_at_boot(unit), is_running(shown)}; });
}

std::vector<UserMessage> control_problems(const std::string& unit) {
  const auto shown = properties_of(unit);
  if (!shown) return {shown.error().reason};
  // Disabling a unit deletes its aliases.
  if (const auto primary = shown->value("Id"); primary != unit) return {msg::service::unit_is_alias(unit, primary)};
  std::vector<UserMessage> problems;
  for (const auto& trigger : shown->list("TriggeredBy"))
    if (const auto state = unit_state(trigger); state && (state->is_enabled || state->is_active))
      problems.push_back(msg::service::unit_is_triggered(trigger, unit));
  return problems;
}

Status prepare_unit(const std::string& unit, service::RunningCopy copy) {
  const auto before = properties_of(unit);
  if (!before) return pass(before.error());
  if (starts_at_boot(unit))
    if (auto disabled = disable(unit, *before); !disabled) return disabled;
  if (copy == service::RunningCopy::keep) return {};
  // A copy that cannot be reloaded is stopped, and the cluster then starts it.
  if (copy == service::RunningCopy::reload && before->value("ActiveState") == "active" &&
      systemctl({"try-reload-or-restart"}, unit))
    return {};
  if (is_running(*before))
    if (const auto stopped = systemctl({"stop"}, unit); !stopped) return pass(stopped.error());
  // This fails for a unit that systemd has unloaded, which has no failed state either.
  (void)systemctl({"reset-failed"}, unit);
  return {};
}

Status restore_unit(const std::string& unit, service::UnitState previous) {
  (void)systemctl({"reset-failed"}, unit);
  if (previous.is_enabled)
    if (const auto enabled = systemctl({"enable"}, unit); !enabled) return pass(enabled.error());
  if (previous.is_active)
    if (const auto started = systemctl({"start"}, unit); !started) return pass(started.error());
  return {};
}

}  // namespace relevo::cli::service_command
