// Compares the results of the target with those of the node on which the resource is active.
#include "resmgr/takeover/published_checks.hpp"

#include <utility>

#include "common/message/codes/doctor.hpp"
#include "common/message/codes/takeover.hpp"
#include "resmgr/takeover/dependencies.hpp"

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
Judgment judge_coverage(const Coverage& coverage, std::string_view node) {
  if (coverage.made == 0) return {Verdict::unchecked, msg::doctor::checked_by_earlier_release(node)};
  // The other checks pass on a node that has the agent or the unit, but not the software.
  constexpr Checks evidence = check::programs | check::validation | check::interface | check::configuration;
  auto checks = names_of_checks(coverage.made);
  if (coverage.omitted != 0) checks = msg::doctor::partly_checked(checks, names_of_checks(coverage.omitted));
  if ((coverage.made & evidence) == 0 || coverage.is_inconclusive)
    return {Verdict::unchecked, msg::doctor::checks_inconclusive(node, checks)};
  return {Verdict::ready, msg::takeover::checks_passed(node, checks)};
}

}  // namespace

using scheduler::NodeIndex;
using scheduler::ResourceIndex;

PublishedChecks::PublishedChecks(const scheduler::ClusterState& cluster) : cluster_(cluster) {
  for (const auto& node : cluster.nodes) {
    records_.push_back(record_of(node));
    listeners_.push_back(listeners_of(node));
  }
}

std::optional<CheckResult> PublishedChecks::result_on(ResourceIndex primitive, NodeIndex node) const {
  const auto& record = records_[node.value];
  const auto found = record.empty() ? record.end() : record.find(record_key(cluster_, primitive, node));
  return found == record.end() ? std::nullopt : std::optional(found->second);
}

Judgment PublishedChecks::judge(ResourceIndex primitive, std::optional<NodeIndex> source, NodeIndex target) const {
  const auto name = cluster_.nodes[target].name;
  if (is_in_use_on(cluster_, primitive, target)) return {Verdict::ready, msg::takeover::already_active(name)};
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
  return judge_coverage(coverage, name);
}

}  // namespace relevo::takeover
