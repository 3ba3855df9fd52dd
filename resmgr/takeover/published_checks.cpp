// Compares the results of the target with those of the node on which the resource is active.
#include "resmgr/takeover/published_checks.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/doctor.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/takeover.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/takeover/dependencies.hpp"
#include "resmgr/takeover/start_rules.hpp"

namespace relevo::takeover {
namespace {

UserMessage names_of_checks(Checks checks) {
  namespace text = msg::doctor;
  constexpr std::pair<Checks, MessageCode<0>> names[] = {
      {check::installation, text::name_installation},   {check::unit_settings, text::name_unit_settings},
      {check::programs, text::name_programs},           {check::validation, text::name_validation},
      {check::interface, text::name_interface},         {check::files, text::name_files},
      {check::configuration, text::name_configuration}, {check::ports, text::name_ports},
      {check::trial_start, text::name_trial_start}};
  std::vector<UserMessage> selected;
  for (const auto& [flag, name] : names)
    if ((checks & flag) != 0) selected.push_back(name());
  return join_messages(selected, ", ");
}

/// Judges a target on which no check has failed.
Judgment judge_coverage(const Coverage& coverage, const StartEvidence& start, std::string_view node, WallTime now) {
  if (coverage.made == 0) return {Verdict::unchecked, msg::doctor::checked_by_earlier_release(node)};
  auto checks = names_of_checks(coverage.made);
  if (is_proven(start)) {
    const auto kind = start.state == StartState::started ? msg::readiness::started : msg::readiness::trial_passed;
    checks = join_messages({checks, kind(age_of(start, now.seconds))}, ", ");
  }
  const auto omitted = is_proven(start) ? coverage.omitted & ~check::trial_start : coverage.omitted;
  if (omitted != 0) checks = msg::doctor::partly_checked(checks, names_of_checks(omitted));
  if (coverage.is_inconclusive && (start.covered == 0 || (omitted & ~start.covered) != 0))
    return {Verdict::unchecked, msg::doctor::checks_inconclusive(node, checks)};
  return {Verdict::ready, msg::takeover::checks_passed(node, checks)};
}

/// Says why the node has no successful start, and which drill provides one.
UserMessage missing_start(const StartEvidence& start, const scheduler::Resource& resource, std::string_view node,
                          WallTime now) {
  namespace text = msg::readiness;
  auto cause =
      start.obstacle == Obstacle::none ? text::never_started(node) : text::not_tried(node, describe(start.obstacle));
  if (start.state == StartState::outdated) cause = text::outdated(node);
  if (start.state == StartState::start_failed) cause = text::start_failed(node, age_of(start, now.seconds));
  if (start.state == StartState::trial_failed) cause = text::trial_failed(node);
  const bool trial_helps = supports_trial(resource) && start.obstacle == Obstacle::none &&
                           (!start.has_failed || (start.state == StartState::start_failed && start.has_passed));
  return text::with_advice(cause, (trial_helps ? text::run_trial : text::run_drill)(resource.id));
}

/// Returns the service of an enabled unit or health check. An address has none, because services can share it.
std::string_view service_of(const scheduler::ClusterState& cluster, scheduler::ResourceIndex primitive) {
  const auto& resource = cluster.resources[primitive];
  if (!is_service(resource) || !supports_trial(resource) || resource.options.target_role == scheduler::Role::stopped ||
      model::is_address_agent(resource.agent_class, resource.provider, resource.type))
    return {};
  for (const auto& [name, value] : scheduler::meta_attributes(cluster, primitive))
    if (name == model::service_attribute) return value;
  return {};
}

bool shows_failure(const StartEvidence& start) { return start.state >= StartState::start_failed || start.has_failed; }

}  // namespace

using scheduler::NodeIndex;
using scheduler::ResourceIndex;

PublishedChecks::PublishedChecks(const scheduler::ClusterState& cluster) : cluster_(cluster) {
  for (const auto& node : cluster.nodes) {
    observations_.push_back(observations_of(node));
    records_.push_back(record_of(node));
    listeners_.push_back(listeners_of(node));
  }
}

std::optional<CheckResult> PublishedChecks::result_on(ResourceIndex primitive, NodeIndex node) const {
  const auto& record = records_[node.value];
  const auto found = record.empty() ? record.end() : record.find(record_key(cluster_, primitive, node));
  return found == record.end() ? std::nullopt : std::optional(found->second);
}

StartEvidence PublishedChecks::start_on(ResourceIndex primitive, NodeIndex node) const {
  const auto& starts = observations_[node.value].starts;
  const auto found = starts.empty() ? starts.end() : starts.find(record_key(cluster_, primitive, node));
  return found == starts.end() ? StartEvidence() : found->second;
}

bool PublishedChecks::has_trial_defect(ResourceIndex primitive, NodeIndex node) const {
  std::vector<StartEvidence> all;
  for (const auto other : cluster_.nodes.indexes()) all.push_back(start_on(primitive, other));
  return is_defect(all[node.value], all);
}

/// A port that the active node closes too may be closed on purpose.
bool PublishedChecks::closes_port(std::string_view resource, NodeIndex source, NodeIndex target) const {
  const auto& listeners = listeners_[source.value];
  // A node that runs the resource and publishes no start has an earlier release, which does not read its firewall.
  if (!listeners || observations_[source.value].starts.empty()) return false;
  return std::ranges::any_of(*listeners, [&](const Listener& one) {
    const auto is_closed_on = [&](NodeIndex node) {
      return std::ranges::any_of(observations_[node.value].closed_ports, [&](const ClosedRange& range) {
        return range.resource == resource && range.protocol == one.protocol && range.first <= one.port &&
               one.port <= range.last;
      });
    };
    return one.resource == resource && (one.scope == listener_scope::any || one.scope == listener_scope::virtual_ip) &&
           is_closed_on(target) && !is_closed_on(source);
  });
}

Judgment PublishedChecks::judge(ResourceIndex primitive, std::optional<NodeIndex> source, NodeIndex target) const {
  const auto name = cluster_.nodes[target].name;
  const auto& resource = cluster_.resources[primitive];
  const auto blocked = [&](std::string_view check) {
    return Judgment{Verdict::blocked, msg::takeover::check_failed(check, name)};
  };
  // A storage fault or a closed port also breaks the failover to an instance that is already running.
  const auto& storage = observations_[target.value].storage_failures;
  if (const auto found = storage.find(std::string(resource.id)); found != storage.end()) return blocked(found->second);
  const auto start = start_on(primitive, target);
  const bool is_active = is_in_use_on(cluster_, primitive, target);
  auto judgment = is_active ? Judgment{Verdict::ready, msg::takeover::already_active(name)}
                            : judge_checks(primitive, source, target, start);
  if (judgment.verdict == Verdict::blocked) return judgment;
  if (source && closes_port(resource.id, *source, target)) return blocked("takeover.firewall");
  if (is_active || is_proven(start)) return judgment;
  if (start.state == StartState::trial_failed && has_trial_defect(primitive, target)) return blocked("takeover.start");
  if (judgment.verdict == Verdict::unchecked && start == StartEvidence()) return judgment;
  return {.reason = missing_start(start, resource, name, cluster_.now),
          .has_failed_start = start.state == StartState::start_failed};
}

Judgment PublishedChecks::judge_with_service(ResourceIndex primitive, std::optional<NodeIndex> source,
                                             NodeIndex target) const {
  auto judgment = judge(primitive, source, target);
  const auto& starts = observations_[target.value].starts;
  if (judgment.verdict == Verdict::blocked || is_in_use_on(cluster_, primitive, target) ||
      std::ranges::none_of(starts, [](const auto& one) { return shows_failure(one.second); }))
    return judgment;
  const auto service = service_of(cluster_, primitive);
  if (service.empty()) return judgment;
  const auto own = start_on(primitive, target);
  for (const auto part : cluster_.resources.indexes()) {
    if (part == primitive || service_of(cluster_, part) != service) continue;
    const auto start = start_on(part, target);
    if (start.state >= StartState::start_failed) {
      // The part that has failed also has the better explanation.
      auto other = judge(part, source, target);
      if (other.verdict > judgment.verdict ||
          (other.verdict == judgment.verdict && own.state < StartState::start_failed))
        judgment = std::move(other);
    } else if (start.has_failed && own.state == StartState::trial_passed && judgment.verdict == Verdict::ready) {
      // Release 0.4.0 records a pass for the parts that have started before another one failed.
      judgment = {.reason = missing_start({.state = StartState::trial_failed, .has_failed = true},
                                          cluster_.resources[primitive], cluster_.nodes[target].name, cluster_.now)};
    }
  }
  return judgment;
}

Judgment PublishedChecks::judge_checks(ResourceIndex primitive, std::optional<NodeIndex> source, NodeIndex target,
                                       const StartEvidence& start) const {
  const auto name = cluster_.nodes[target].name;
  const auto result = result_on(primitive, target);
  if (!result) return {Verdict::unchecked, msg::takeover::not_checked(name)};
  const auto on_active = source ? result_on(primitive, *source) : std::nullopt;
  const auto blocked = [&](const char* check, bool start_fails) {
    return Judgment{Verdict::blocked, msg::takeover::check_failed(check, name), start_fails};
  };
  // The resource runs on the active node, so a check that fails there too does not prove that a start fails.
  const bool fails_on_active = on_active && on_active->problem == result->problem;
  switch (result->problem) {
    case Problem::agent:
      return blocked("takeover.agent", true);
    case Problem::unit:
      return blocked("takeover.unit", !result->coverage.is_inconclusive);
    case Problem::interface:
      return blocked("takeover.interface", true);
    case Problem::configuration:
      return blocked("takeover.configuration", !fails_on_active);
    case Problem::command:
      return blocked("takeover.configuration", false);
    case Problem::validation:
      if (!fails_on_active) return blocked("takeover.validate", true);
      break;
    case Problem::none:
      break;
  }
  // A file that the active node lacks too is evidently not needed.
  if (on_active && (result->missing_files & ~on_active->missing_files) != 0) return blocked("takeover.files", false);
  const auto ports =
      source ? check_ports(cluster_.resources[primitive].id, listeners_[source->value], listeners_[target.value])
             : PortCheck{};
  // Two programs can share a port with SO_REUSEPORT, and some services start without all of their ports.
  if (ports.conflict) return blocked("takeover.ports", false);
  if (result->problem == Problem::validation) return {Verdict::unchecked, msg::takeover::validation_inconclusive(name)};

  auto coverage = result->coverage;
  if (ports.is_conclusive) coverage.add(check::ports);
  if (!on_active && result->missing_files != 0) coverage.defer(check::files);
  return judge_coverage(coverage, start, name, cluster_.now);
}

}  // namespace relevo::takeover
