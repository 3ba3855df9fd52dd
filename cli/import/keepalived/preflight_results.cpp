// Adapts an import plan to the results of the preflight checks on the nodes, and creates the warnings about them.
// The functions are declared in preflight.hpp.
#include <algorithm>
#include <set>

#include "cli/import/keepalived/import_change.hpp"
#include "cli/import/keepalived/preflight.hpp"
#include "cli/import/keepalived/script_inspection.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

using Warnings = std::vector<Finding>;

/// Returns the message for a result code in a preflight report.
UserMessage problem_message(const std::string& result) {
  if (result == "missing") return msg::keepalived::program_missing();
  if (result == "barred") return msg::keepalived::program_not_executable();
  if (result == "no-user") return msg::keepalived::program_user_missing();
  return result == "slow" ? msg::keepalived::program_timed_out() : msg::keepalived::program_fails();
}

void warn(Warnings& new_findings, const SourceLocation& at, UserMessage message) {
  new_findings.push_back({Finding::Kind::warning, at, std::move(message)});
}

/// Replaces each interface that the node lacks by the interface that is on the subnet of the address, if there is one.
void replace_missing_interfaces(NodeFile& node_file, const PreflightReport& report, Warnings& new_findings) {
  for (const auto& [what, result] : report.problems) {
    if (!what.starts_with("nic:")) continue;
    // The entry is `nic:MISSING=REPLACEMENT.`. The final dot keeps the value non-empty if there is no replacement.
    const auto old = what.substr(4), other = result.substr(0, result.size() - 1);
    const auto replace = [&](std::string& name) {
      if (name == old && !other.empty()) name = other;
    };
    SourceLocation at{node_file.configuration.file, 0};
    for (auto& instance : node_file.configuration.instances) {
      if (instance.interface == old) at = instance.at;
      replace(instance.interface);
      for (auto& address : instance.addresses) replace(address.interface);
      for (auto& reference : instance.tracked)
        if (reference.check.kind == CheckKind::interface) replace(reference.check.name);
    }
    warn(new_findings, at,
         other.empty() ? msg::keepalived::interface_missing(node_file.name, old)
                       : msg::keepalived::interface_replaced(node_file.name, old, other));
  }
}

/// Warns if root runs a program that other users can modify, because those users could gain root privileges.
void warn_if_insecure(const NodeFile& node_file, const PreflightReport& report, const std::string& name,
                      const SourceLocation& at, Warnings& new_findings) {
  if (const auto path = report.problems.find("open:" + name); path != report.problems.end())
    warn(new_findings, at, msg::keepalived::program_writable(node_file.name, path->second));
}

/// Adds warnings for the notify scripts that cannot run on the node or that other users can modify.
void warn_about_scripts(const ImportPlan& plan, const NodeFile& node_file, const PreflightReport& report,
                        Warnings& new_findings) {
  const auto check_scripts = [&](const std::string& target, const std::vector<Notify>& scripts) {
    for (const auto& script : scripts) {
      const auto name = fmt::format("{}-{}", sanitize_id(target), script.event.empty() ? "any" : script.event);
      warn_if_insecure(node_file, report, name, script.at, new_findings);
      if (const auto problem = report.problems.find("script:" + name); problem != report.problems.end())
        warn(new_findings, script.at,
             msg::keepalived::program_problem(script.command, node_file.name, problem_message(problem->second)));
    }
  };
  for (const auto& service : plan.services)
    for (std::size_t i = 0; i < service.candidates.size(); ++i) {
      if (service.candidates[i].node_name != node_file.name) continue;
      if (service.groups[i] != nullptr) check_scripts(service.name, service.groups[i]->scripts);
      for (const auto* instance : service.instances[i])
        check_scripts(notify_name(service, i, *instance), instance->scripts);
    }
}

/// Returns the location of a check's definition in the first file that has one.
SourceLocation check_location(const std::vector<NodeFile>& node_files, const CheckId& id) {
  for (const auto& node_file : node_files)
    if (const auto found = node_file.configuration.checks.find(id); found != node_file.configuration.checks.end())
      return found->second.at;
  return {};
}

/// Returns the checks that are expected to pass, which excludes reversed checks. Interface checks are also excluded.
/// With `only_mandatory`, returns only the checks of weight 0, whose failure makes a node ineligible for the address.
std::set<CheckId> checks_expected_to_pass(const ImportPlan& plan, bool only_mandatory) {
  std::set<CheckId> out;
  for (const auto& service : plan.services)
    for (const auto& candidate : service.candidates)
      for (const auto& weighted : candidate.checks)
        if (!weighted.weight.reverse && weighted.check.kind != CheckKind::interface &&
            (!only_mandatory || weighted.weight.points == 0))
          out.insert(weighted.check);
  return out;
}

}  // namespace

bool has_broken_program(const PreflightReport& report) {
  return std::any_of(report.problems.begin(), report.problems.end(), [](const auto& problem) {
    return problem.second == "missing" || problem.second == "barred" || problem.second == "no-user";
  });
}

UserMessage forbidden_program(const ImportPlan& plan, const Reports& reports) {
  for (const auto& node_file : plan.node_files)
    if (const auto report = reports.find(node_of(plan, node_file.name));
        report != reports.end() && node_file.configuration.script_security)
      for (const auto& [what, path] : report->second.problems)
        if (what.starts_with("open:"))
          return msg::keepalived::program_forbidden(path, node_file.name,
                                                    to_string(*node_file.configuration.script_security));
  return {};
}

ImportPlan apply_preflight_results(ImportPlan plan, const Reports& reports, Warnings& new_findings) {
  const auto wanted = checks_expected_to_pass(plan, false), mandatory = checks_expected_to_pass(plan, true);
  std::map<CheckId, std::vector<std::string>> passing, failing;  // the nodes on which each check passes or fails
  for (const auto& node_file : plan.node_files) {
    const auto report = reports.find(node_of(plan, node_file.name));
    if (report == reports.end()) continue;
    for (const auto& [id, check] : node_file.configuration.checks) {
      const auto problem = report->second.problems.find("check:" + tracker_name(id));
      const bool passes = problem == report->second.problems.end();
      (passes ? passing : failing)[id].push_back(node_file.name);
      warn_if_insecure(node_file, report->second, tracker_name(id), check.at, new_findings);
      // A reversed or unused check may fail without a warning. A check that cannot run always gets one.
      if (!passes && (wanted.contains(id) || problem->second != "fails"))
        warn(new_findings, check.at,
             msg::keepalived::program_problem(id.name, node_file.name, problem_message(problem->second)));
    }
    warn_about_scripts(plan, node_file, report->second, new_findings);
    if (report->second.is_enabled_at_boot && !report->second.runs_keepalived)
      warn(new_findings, {node_file.configuration.file, 0}, msg::keepalived::enabled_at_boot(node_file.name));
  }
  for (const auto& [id, where] : passing)
    if (wanted.contains(id) && id.kind != CheckKind::file)
      new_findings.push_back({Finding::Kind::note, check_location(plan.node_files, id),
                              msg::keepalived::check_passed(id.name, join(where, ", "))});
  auto node_files = std::move(plan.node_files);
  for (auto& node_file : node_files) {
    const auto report = reports.find(node_file.node.empty() ? node_file.name : node_file.node);
    if (report != reports.end()) replace_missing_interfaces(node_file, report->second, new_findings);
    // A check of weight 0 that fails on all nodes would leave the address without an eligible node. Such a check is
    // ignored on each node until it has passed there once.
    for (auto& [id, check] : node_file.configuration.checks)
      check.ignores_initial_failures = mandatory.contains(id) && failing.contains(id) && !passing.contains(id);
  }
  for (const auto& [id, where] : failing)
    if (mandatory.contains(id) && !passing.contains(id))
      warn(new_findings, check_location(node_files, id), msg::keepalived::check_fails_on_all_nodes(id.name));
  // The services were derived from the configurations before these changes, so build the plan again.
  auto out = make_plan(std::move(node_files), plan.checks_decide, plan.had_fast_timers);
  out.findings.add(reported_script_findings(out, reports));
  out.join_commands = std::move(plan.join_commands);
  for (const auto& finding : new_findings) out.findings.add(finding.kind, finding.at, finding.message);
  return out;
}

}  // namespace relevo::cli::keepalived
