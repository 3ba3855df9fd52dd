// plan/schedule.hpp has the rules. The node plans again before each trial, because a failover can come in between.
#include "cli/diagnosis/trial/scheduled.hpp"

#include <unistd.h>

#include <algorithm>

#include "cli/diagnosis/doctor/publication.hpp"
#include "cli/diagnosis/trial/plan/plan.hpp"
#include "cli/diagnosis/trial/plan/schedule.hpp"
#include "cli/diagnosis/trial/trial.hpp"
#include "cli/support/file_stamps.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/io/package_locks.hpp"
#include "resmgr/doctor/check_options.hpp"
#include "resmgr/model/trial_start.hpp"
#include "resmgr/takeover/dependencies.hpp"

namespace relevo::cli::trial {
namespace {

using doctor::Clock;
using relevo::doctor::ResourceCheck;

/// How long a due trial waits before the node looks again whether the package manager has ended.
constexpr std::int64_t recheck_seconds = 20;

/// The scheduled trials of this node.
struct Agenda {
  std::vector<std::pair<std::string, DueTimes>> subjects{};
  bool is_serving = false;  ///< a resource is active on the node
  bool is_known = false;
};

/// Returns the shortest interval among the resources of the subject, or 0.
std::chrono::seconds interval_of(const scheduler::ClusterState& cluster, const Subject& subject,
                                 const std::vector<ResourceCheck>& resources) {
  std::chrono::seconds shortest{};
  for (const auto index : subject.primitives) {
    const auto check = std::ranges::find(resources, cluster.resources[index].id, &ResourceCheck::id);
    if (check == resources.end()) continue;
    const auto interval = std::chrono::ceil<std::chrono::seconds>(trial_interval(*check));
    if (interval > 0s && (shortest == 0s || interval < shortest)) shortest = interval;
  }
  return shortest;
}

/// Returns the history of each resource for which the trial would record a result.
std::vector<PartHistory> histories_of(const Plan& plan, const std::vector<ResourceCheck>& resources,
                                      doctor::StoredStarts& starts) {
  std::vector<PartHistory> parts;
  for (const auto& one : resources)
    if (!one.is_active &&
        (plan.omitted.contains(one.id) || std::ranges::count(plan.order.steps, one.id, &Step::resource) != 0)) {
      const auto& stored = starts[one.id];
      parts.push_back({stored.evidence, stored.tried_at, stored.changed_at, stored.attempts});
    }
  return parts;
}

Agenda read_agenda(const io::Root& root) {
  const auto cib = doctor::read_local_cib(root);
  if (!cib.document || cib.node.empty()) return {};
  Agenda agenda{.is_known = true};
  // This runs after every event, and a large cluster often has no schedule at all.
  if (!cib.document->configuration().find_node([](const pugi::xml_node& one) {
        return std::string_view(one.attribute("name").value()) == model::trial_interval_attribute;
      }))
    return agenda;
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(*cib.document, now.at, now.utc_offset);
  const auto node = find_node(cluster, cib.node);
  if (!node) return agenda;
  agenda.is_serving = std::ranges::any_of(cluster.resources.indexes(), [&](scheduler::ResourceIndex one) {
    return takeover::is_service(cluster.resources[one]) && takeover::is_in_use_on(cluster, one, *node);
  });
  const auto resources = relevo::doctor::plan_resource_checks(cluster, *node);
  auto starts = doctor::read_starts(root, cib.node);
  for (const auto& subject : all_subjects(*cib.document, cluster)) {
    const auto interval = interval_of(cluster, subject, resources);
    if (interval == 0s) continue;
    if (const auto parts = histories_of(plan_trial(cluster, *node, subject, resources), resources, starts);
        !parts.empty())
      agenda.subjects.emplace_back(subject.name, due_times(parts, interval, now.at.seconds));
  }
  return agenda;
}

std::int64_t earliest(const DueTimes& due) { return std::min(due.periodic, due.renewal.value_or(INT64_MAX)); }

}  // namespace

void run_scheduled(const io::Root& root) {
  const auto deadline = Clock::now() + 4min;
  const auto lock = doctor::take_lock(root, "scheduled-trials", deadline);
  const auto horizon = io::local_now().at.seconds + quiet_period.count();
  std::set<std::string> tried;
  while (lock && Clock::now() < deadline) {
    auto agenda = read_agenda(root);
    auto& subjects = agenda.subjects;
    std::erase_if(subjects,
                  [&](const auto& one) { return tried.contains(one.first) || earliest(one.second) > horizon; });
    if (subjects.empty() || io::is_package_manager_running()) break;
    std::ranges::stable_sort(subjects, {}, [](const auto& one) { return earliest(one.second); });
    const auto now = io::local_now().at.seconds;
    if (const auto wait = earliest(subjects.front().second) - now; wait > 0) {
      pause_for(std::chrono::seconds(wait));
      continue;
    }
    // Clients of this node must not compete with several trials.
    const auto max_count = agenda.is_serving ? 1 : model::max_overlapping_trials;
    Request request{.resource = subjects.front().first, .purpose = Purpose::schedule};
    for (std::size_t i = 1; i < std::min(subjects.size(), max_count) && earliest(subjects[i].second) <= now; ++i)
      request.others.push_back(subjects[i].first);
    tried.insert(request.resource);
    tried.insert(request.others.begin(), request.others.end());
    (void)run_here(root, request);
  }
  announce_next_trial(root);
}

void announce_next_trial(const io::Root& root) {
  const auto agenda = read_agenda(root);
  if (!agenda.is_known) return;
  // The periodic checks find the end of an interval themselves.
  auto next = INT64_MAX;
  for (const auto& [name, due] : agenda.subjects) next = std::min(next, due.renewal.value_or(INT64_MAX));
  const auto path = next_trial_file(root);
  if (next == INT64_MAX) return (void)::unlink(path.c_str());
  if (const auto now = io::local_now().at.seconds; next <= now)
    next = io::is_package_manager_running() ? now + recheck_seconds : 0;
  (void)io::write_file_durably(path, std::to_string(next), 0600);
}

}  // namespace relevo::cli::trial
