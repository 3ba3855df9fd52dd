// Uses the nested systemd, and the same agents as the cluster.
#include "cli/diagnosis/trial/sandbox/starts.hpp"

#include <unistd.h>

#include <algorithm>

#include "cli/diagnosis/doctor/service_files.hpp"
#include "cli/diagnosis/trial/plan/findings.hpp"
#include "cli/diagnosis/trial/plan/journal_lines.hpp"
#include "cli/support/file_stamps.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::cli::trial {
namespace {

using unit_guard::systemctl;

relevo::doctor::UnitProperties properties_of(const std::string& unit) {
  return relevo::doctor::UnitProperties(systemctl({"show"}, {unit}).value_or("Id=" + unit));
}

UserMessage problem_of_units(const Step& step) {
  for (const auto& name : step.units) {
    const auto unit = properties_of(name);
    if (auto problem = unit_problem(unit, name == step.units.front()); !problem.empty()) return problem;
    // A plain resource lists no members, and postgresql.service stays active although its server has failed.
    for (const auto& part : unit.list("ConsistsOf"))
      if (const auto other = properties_of(part); other.value("ActiveState") == "failed")
        return unit_problem(other, false);
  }
  return {};
}

UserMessage start_units(const Step& step) {
  // A socket cannot start while its service is running.
  auto units = step.units;
  std::ranges::stable_partition(units, model::is_trigger_unit);
  for (const auto& name : units) {
    const auto unit = properties_of(name);
    if (const auto state = unit.value("LoadState"); state != "loaded") return msg::doctor::unit_not_loaded(name, state);
    if (name != step.units.front() &&
        (unit.value("InactiveExitTimestampMonotonic") != "0" || unit.value("RefuseManualStart") == "yes"))
      continue;
    const auto result = io::run_and_wait(
        {find_tool("systemctl").value_or(""), {"start", "--", name}, {}, std::chrono::milliseconds(step.timeout_ms)});
    if (result.timed_out) return msg::trial::start_timed_out(name);
    if (result.exit_code != 0) return msg::trial::start_failed(name);
  }
  return {};
}

bool is_any_process_busy() {
  return std::ranges::any_of(entries_of("/proc"), [](const auto& process) {
    if (parse_int(process.filename().string()).value_or(::getpid()) == ::getpid()) return false;
    const auto status = io::read_file(process / "status").value_or("");
    return status.find("State:\tR") != std::string::npos || status.find("State:\tD") != std::string::npos;
  });
}

/// systemd reports many units as started before their program has read its files. A busy host takes longer for that.
void wait_for_early_exits() {
  pause_for(3s);
  (void)wait_until([] { return !is_any_process_busy(); }, 15s, 100ms);
}

Strings journal_lines() {
  (void)io::run_and_wait({find_tool("journalctl").value_or(""), {"--sync"}, {}, 5s});
  const auto options = words("--directory=/run/log/journal --quiet --no-pager --no-hostname --lines=25");
  return shown_journal_lines(run_tool("journalctl", options).value_or(""));
}

Outcome failure_of(const Step& step, UserMessage reason) {
  return {.reason = std::move(reason), .failed_resource = step.resource, .journal = journal_lines()};
}

}  // namespace

UserMessage start_agent(const Step& step) {
  const auto result = metadata::run({.agent = {"ocf", step.provider, step.type},
                                     .resource = step.resource,
                                     .action = "start",
                                     .parameters = step.parameters,
                                     .timeout = std::chrono::milliseconds(step.timeout_ms),
                                     .reads_environment = false});
  if (!result) return result.error().reason;
  if (result->exit_code == 0) return {};
  for (const auto& line : split(result->err, '\n'))
    if (line.starts_with(executor::exit_reason_prefix))
      return msg::trial::agent_failed(step.resource, line.substr(executor::exit_reason_prefix.size()));
  return msg::trial::start_failed(step.resource);
}

Outcome start_resources(const Order& order) {
  const auto has_booted = [] {
    return io::file_exists("/run/systemd/private") && systemctl({"start"}, {"relevo-trial.target"});
  };
  if (!wait_until(has_booted, 60s, 50ms)) return {Obstacle::no_isolation, msg::trial::systemd_failed()};
  for (auto step = order.steps.begin(); step != order.steps.end(); ++step) {
    auto problem = step->units.empty() ? start_agent(*step) : start_units(*step);
    if (const auto next = step + 1;
        !step->units.empty() && (!problem.empty() || next == order.steps.end() || next->units.empty()))
      wait_for_early_exits();
    // A unit that has died is the cause of any later failure.
    for (auto earlier = order.steps.begin(); earlier != (problem.empty() ? step + 1 : step); ++earlier)
      if (auto cause = problem_of_units(*earlier); !cause.empty()) return failure_of(*earlier, std::move(cause));
    if (!problem.empty()) return failure_of(*step, std::move(problem));
  }
  Outcome passed;
  for (const auto& step : order.steps) {
    relevo::doctor::ResourceCheck resource;
    resource.standard = "systemd";
    resource.type = step.type;
    resource.parameters = step.parameters;
    if (!step.units.empty()) passed.loaded[step.resource] = doctor::loaded_programs(resource);
  }
  return passed;
}

}  // namespace relevo::cli::trial
