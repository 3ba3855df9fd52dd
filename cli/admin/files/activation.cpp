// A reload goes to systemd. A restart goes through the cluster, which would otherwise count it as a failure.
#include "cli/admin/files/activation.hpp"

#include <sys/stat.h>

#include <algorithm>

#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/admin/files/reload.hpp"
#include "cli/admin/resource/run_procedure.hpp"
#include "cli/diagnosis/trial/plan/plan.hpp"
#include "cli/diagnosis/trial/sandbox/starts.hpp"
#include "cli/plans/service/lifecycle.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/health/timing.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/file_sync.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/check_results/results.hpp"
#include "resmgr/doctor/unit_properties.hpp"
#include "resmgr/file_sync/declaration.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::cli::files {
namespace {

using relevo::doctor::UnitProperties;

UnitProperties show_unit(const std::string& name) {
  return UnitProperties(unit_guard::systemctl({"show"}, {name}).value_or(""));
}

Strings members_of(const service::ServiceUnit& unit) {
  return unit.members.empty() ? Strings{unit.name} : unit.members;
}

bool is_active(const UnitProperties& unit) {
  return unit.value("ActiveState") == "active" || unit.value("ActiveState") == "reloading";
}

std::chrono::nanoseconds time_since(const UnitProperties& unit, const char* timestamp) {
  return std::chrono::steady_clock::now().time_since_epoch() -
         std::chrono::microseconds(parse_int(unit.value(timestamp)).value_or(0));
}

bool has_unit_file(const Strings& changed) {
  return std::ranges::any_of(changed, [](const auto& path) { return path.starts_with("/etc/systemd/"); });
}

/// A running process keeps its environment through a reload.
bool has_new_environment(const service::ServiceUnit& unit, const Strings& changed) {
  for (const auto& member : members_of(unit))
    for (const auto& line : show_unit(member).lines("EnvironmentFiles"))
      if (service::is_listed(changed, line.substr(0, line.rfind(" (")))) return true;
  return false;
}

/// `is_held` means that a start which has not begun will wait for the installation.
bool is_reading_files(const UnitProperties& unit, bool is_held) {
  // systemd reports a unit of Type=simple as started before its program has read its files.
  constexpr auto reading_time = 2s;

  const auto state = unit.value("ActiveState");
  return state == "activating" || state == "reloading" || (!unit.value("Job").empty() && !is_held) ||
         (state == "active" && time_since(unit, "ActiveEnterTimestampMonotonic") < reading_time);
}

Status restart_units(const service::Service& service, const std::string& node, const std::string& first) {
  const auto invocation = show_unit(first).value("InvocationID");

  const service::ActionRequest request{service::Action::restart, service.definition.name, node};
  auto session = cluster_admin::open_cluster();
  const auto done =
      !session ? pass(session.error())
               : resource_admin::run_procedure(*session, *service::lifecycle(request, {}, service::Mode::apply),
                                               {.client = "service", .defers_signals = false});
  if (done) return {};
  const auto after = show_unit(first);
  const bool is_untouched = is_active(after) && after.value("InvocationID") == invocation;
  return fail(is_untouched ? ErrorKind::try_again : ErrorKind::failed, done.error().reason);
}

/// Returns a start of each health check that the cluster relies on here. It has another name, so that the state of the
/// real resource is untouched.
std::vector<trial::Step> health_checks_of(const service::Service& service, const std::string& node) {
  std::vector<trial::Step> steps;
  const auto session = cluster_admin::open_cluster();
  if (!session) return steps;
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session->document(), now.at, now.utc_offset);
  const auto results = check_results::read_results(cluster);
  const auto here = scheduler::find_node(cluster, node);
  for (std::size_t i = 0; here && i < service.check_ids.size(); ++i) {
    const auto& id = service.check_ids[i];
    const auto index = scheduler::find_resource(cluster, id);
    // A check that already fails on all nodes says nothing about the files.
    const auto is_useless = [&](const auto& one) { return one.resource == id && one.fails_everywhere(); };
    if (!index || !takeover::is_in_use_on(cluster, *index, *here) || std::ranges::any_of(results, is_useless)) continue;
    relevo::doctor::ResourceCheck check;
    std::tie(check.id, check.provider, check.type) = std::tuple(id + "-sync", "relevo", "healthcheck");
    auto& step = steps.emplace_back(trial::step_of(cluster, *index, *here, check));
    // The agent then tries for 2 s. With a longer wait, the cluster's own monitor would fail first.
    const auto timeout = health::service_timing(service.definition.checks[i]).timeout + 3s;
    step.parameters["CRM_meta_timeout"] = std::to_string(timeout / 1ms);
    step.timeout_ms = (timeout + 5s) / 1ms;
  }
  return steps;
}

/// Returns the fail counts of the units and the health checks on the node, by resource.
std::map<std::string, model::Score> fail_counts(const service::Service& service, const std::string& node) {
  std::map<std::string, model::Score> counts;
  const auto session = cluster_admin::open_cluster();
  if (!session) return counts;
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session->document(), now.at, now.utc_offset);
  for (const auto& failures : cluster.fail_counts)
    if (const std::string id(cluster.resources[failures.resource].id);
        cluster.nodes[failures.node].name == node && failures.count > model::Score(0) &&
        (service.unit_with_id(id) != nullptr || service::is_listed(service.check_ids, id)))
      counts.emplace(id, failures.count);
  return counts;
}

Status run_health_check(const trial::Step& step) {
  const auto failure = trial::start_agent(step);
  (void)metadata::run({{"ocf", step.provider, step.type}, step.resource, "stop", step.parameters});
  if (failure.empty()) return {};
  return fail(msg::file_sync::check_failed(failure.is(msg::trial::agent_failed) ? failure.argument("cause") : failure));
}

}  // namespace

bool is_running_here(const service::Service& service) {
  return std::ranges::any_of(service.units, [](const auto& unit) { return is_active(show_unit(unit.name)); });
}

Status await_starts(const service::Service& service) {
  const auto is_quiet = [&] {
    const bool is_held = show_unit(file_sync::files_unit(service.definition.name)).value("ActiveState") == "activating";
    for (const auto& unit : service.units)
      for (const auto& member : members_of(unit))
        if (is_reading_files(show_unit(member), is_held)) return false;
    return true;
  };
  if (service.units.empty() || wait_until(is_quiet, 1min, 100ms)) return {};
  return fail(ErrorKind::try_again, msg::file_sync::start_in_progress(service.definition.name));
}

Status reload_unit_files(const Strings& changed) {
  return has_unit_file(changed) ? unit_guard::systemctl({"daemon-reload"}).map([](const auto&) {}) : Status();
}

bool has_read(const service::Service& service, const Tree& files) {
  std::chrono::nanoseconds latest{};
  for (const auto& [path, entry] : files)
    if (struct stat file{}; entry.kind != Entry::Kind::directory && ::lstat(path.c_str(), &file) == 0)
      latest =
          std::max(latest, std::chrono::seconds(file.st_ctim.tv_sec) + std::chrono::nanoseconds(file.st_ctim.tv_nsec));
  const auto age = std::chrono::system_clock::now().time_since_epoch() - latest;
  return std::ranges::all_of(service.units, [&](const auto& one) {
    const auto unit = show_unit(one.name);
    return !is_active(unit) || time_since(unit, "StateChangeTimestampMonotonic") <= age;
  });
}

Activation plan_activation(const service::Service& service, const Strings& changed, bool must_restart) {
  Activation activation{{}, must_restart || has_unit_file(changed)};
  for (const auto& unit : service.units) {
    const auto properties = show_unit(unit.name);
    // The cluster starts a stopped unit with the new files.
    if (!is_active(properties)) continue;
    activation.units.push_back(unit.name);
    activation.restarts |= properties.value("CanReload") != "yes" || has_new_environment(unit, changed);
  }
  return activation;
}

Status activate(const service::Service& service, const std::string& node, const Activation& activation) {
  // The units may have stopped since the caller has seen them.
  if (activation.units.empty())
    return fail(ErrorKind::try_again, msg::file_sync::moved_meanwhile(service.definition.name, node));
  // Afterward, the cluster may already have stopped a check that the new files have made fail.
  const auto checks = health_checks_of(service, node);
  const auto failures_before = fail_counts(service, node);

  if (auto restarted = activation.restarts ? restart_units(service, node, activation.units.front()) : Status();
      !restarted)
    return restarted;
  for (const auto& unit : activation.units)
    if (auto reloaded = activation.restarts ? Status() : reload_unit(unit); !reloaded) return reloaded;
  for (const auto& check : checks)
    if (auto healthy = run_health_check(check); !healthy) return healthy;
  // After a failover, another node has answered the checks.
  for (const auto& [id, count] : fail_counts(service, node))
    if (!failures_before.contains(id) || count > failures_before.at(id))
      return fail(msg::file_sync::failure_counted(id));
  for (const auto& unit : activation.units)
    if (!is_active(show_unit(unit))) return fail(msg::file_sync::unit_stopped(unit));
  return {};
}

void clear_failures(const service::Service& service, const std::string& node) {
  if (auto session = cluster_admin::open_cluster())
    for (const auto& [id, count] : fail_counts(service, node)) (void)session->client().cleanup(id, node, false);
}

}  // namespace relevo::cli::files
