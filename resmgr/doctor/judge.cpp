// The list of the checks, and the rule for a check that has found no problem.
#include "resmgr/doctor/judge.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/comparison.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/failing_check.hpp"
#include "common/message/codes/local_data.hpp"
#include "common/message/codes/reachability.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/run_advice.hpp"
#include "common/message/codes/witness_report.hpp"
#include "resmgr/doctor/areas.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::doctor {
namespace {

struct Check {
  std::string_view id;
  MessageCode<0> pass_evidence;
};

constexpr Check all_checks[] = {
    {"hosts.reachable", msg::doctor::pass_reachable},
    {"hosts.daemons", msg::doctor::pass_daemons},
    {"hosts.clock", msg::doctor::pass_clock},
    {"hosts.version", msg::doctor::pass_version},
    {"hosts.disk", msg::doctor::pass_disk},
    {"hosts.boot", msg::doctor::pass_boot},
    {"hosts.stalls", msg::doctor::pass_stalls},
    {"hosts.selinux", msg::doctor::pass_selinux},
    {"network.ports", msg::doctor::pass_ports},
    {"network.icmp", msg::doctor::pass_icmp},
    {"network.mtu", msg::doctor::pass_mtu},
    {"network.interfaces", msg::doctor::pass_interfaces},
    {"network.dhcp", msg::doctor::pass_dhcp},
    {"cluster.nodes", msg::doctor::pass_cluster_nodes},
    {"cluster.resources", msg::doctor::pass_cluster_resources},
    {"cluster.failures", msg::doctor::pass_cluster_failures},
    {"cluster.checks", msg::failing_check::pass},
    {"cluster.watchdog", msg::doctor::pass_cluster_watchdog},
    {"cluster.witness", msg::witness_report::pass},
    {"cluster.warnings", msg::doctor::pass_cluster_warnings},
    {"takeover.agent", msg::doctor::pass_agent},
    {"takeover.validate", msg::doctor::pass_validate},
    {"takeover.unit", msg::doctor::pass_unit},
    {"takeover.interface", msg::doctor::pass_interface},
    {"takeover.files", msg::doctor::pass_files},
    {"takeover.configuration", msg::doctor::pass_configuration},
    {"takeover.ports", msg::doctor::pass_service_ports},
    {"takeover.firewall", msg::reachability::pass_firewall},
    {"takeover.start", msg::readiness::pass_start},
    {"takeover.differences", msg::readiness::pass_differences},
    {"takeover.certificates", msg::comparison::pass_certificates},
    {"takeover.routes", msg::comparison::pass_routes},
    {"takeover.owners", msg::comparison::pass_owners},
    {"takeover.data", msg::local_data::pass},
    {"storage.tools", msg::doctor::pass_tools},
    {"storage.drbd", msg::doctor::pass_drbd},
    {"storage.fstab", msg::doctor::pass_fstab},
    {"storage.lvm", msg::doctor::pass_lvm},
    {"storage.dlm", msg::doctor::pass_dlm_hosts},
    {"fencing.device", msg::doctor::pass_device},
    {"fencing.two-node", msg::doctor::pass_two_node},
    {"fencing.storage", msg::doctor::pass_storage},
    {"configuration.verify", msg::doctor::pass_verify},
    {"configuration.node-loss", msg::doctor::pass_node_loss},
    {"configuration.bans", msg::doctor::pass_bans},
    {"configuration.monitor", msg::doctor::pass_monitor},
    {"configuration.timeouts", msg::doctor::pass_timeouts},
    {"configuration.dlm", msg::doctor::pass_dlm_configuration},
};

/// Returns the evidence of a PASS, which names the resources that the check could not examine.
UserMessage evidence_of_pass(const Hosts& hosts, const Check& check) {
  constexpr std::size_t max_names = 5;
  auto omitted = resources_not_checked(hosts, check.id);
  if (omitted.empty()) return check.pass_evidence();
  const auto others = omitted.size() - std::min(omitted.size(), max_names);
  omitted.resize(omitted.size() - others);
  const auto names = join(omitted, ", ");
  return msg::doctor::partly_checked(check.pass_evidence(),
                                     others == 0 ? verbatim(names) : msg::doctor::and_others(names, others));
}

Finding finding_without_problems(const Input& input, const Check& check) {
  const bool needs_cib = !is_selected(check.id, "hosts") && !is_selected(check.id, "network");
  const bool needs_hosts = !needs_cib || is_selected(check.id, "takeover") || is_selected(check.id, "storage") ||
                           check.id == "cluster.witness";
  const bool needs_status =
      is_selected(check.id, "cluster") || check.id == "configuration.node-loss" || check.id == "configuration.timeouts";
  std::vector<std::string> silent;
  for (const auto& [name, host] : input.hosts)
    if (!host.error.empty()) silent.push_back(name);
  const std::string id(check.id);
  if (id == "cluster.witness" && !(input.config && input.config->quorum.device.witness))
    return {id, Grade::pass, "", "", msg::witness_report::absent(), {}};
  if (needs_hosts && !silent.empty())
    return {id, Grade::warn, "", "", msg::doctor::not_checked_on(join(silent, ", ")), msg::doctor::fix_not_checked()};
  if (!input.cib && !input.config && (needs_cib || id == "hosts.daemons" || id == "hosts.boot"))
    return {id, Grade::pass, "", "", msg::doctor::no_cluster(), {}};
  if ((needs_cib && !input.cib) || (needs_status && !input.is_live))
    return {id, Grade::warn, "", "", msg::doctor::needs_running_cluster(), msg::doctor::fix_stopped()};
  const bool needs_peer = id == "hosts.clock" || id == "hosts.version" || id == "network.ports" ||
                          id == "network.icmp" || id == "network.mtu";
  return {id,
          Grade::pass,
          "",
          "",
          needs_peer && input.hosts.size() == 1 ? msg::doctor::single_host() : evidence_of_pass(input.hosts, check),
          {}};
}

}  // namespace

std::string_view grade_name(Grade grade) {
  return grade == Grade::pass ? "PASS" : grade == Grade::warn ? "WARN" : "FAIL";
}

std::vector<std::string> check_ids() {
  std::vector<std::string> ids;
  for (const auto& check : all_checks) ids.emplace_back(check.id);
  return ids;
}

bool is_selected(std::string_view id, std::string_view only) {
  return only.empty() || only == id || only == id.substr(0, id.find('.'));
}

Findings judge(const Input& input, std::string_view only) {
  Findings problems;
  Hosts reporting;
  for (const auto& [name, host] : input.hosts) {
    if (host.error.empty())
      reporting.emplace(name, host);
    else
      problems.push_back({"hosts.reachable", Grade::fail, name, "", host.error,
                          remedy_for_unreachable(input.hosts, name, host.error)});
  }
  judge_hosts(reporting, problems);
  judge_network(reporting, problems);
  if (input.is_run_node) judge_run_paths(reporting, problems);
  judge_witness(input, problems);
  judge_takeover(reporting, problems);
  judge_starts(reporting, input.now.at, problems);
  if (input.cib) {
    const auto cluster = scheduler::read_cluster_state(*input.cib, input.now.at, input.now.utc_offset);
    accept_manual_start(cluster, problems);
    judge_trial_schedules(reporting, cluster, problems);
    judge_data(reporting, cluster, problems);
    judge_comparison(reporting, cluster, problems);
    judge_storage(reporting, cluster, problems);
    judge_fencing(input, cluster, problems);
    judge_configuration(input, cluster, problems);
    judge_dlm(input, cluster, problems);
    if (input.is_live) judge_health_checks(cluster, problems);
    if (input.is_live) judge_cluster(input, cluster, problems);
  }
  // `relevo run` has no fencing, so that warning would have no remedy.
  if (input.is_run_node)
    std::erase_if(problems, [](const Finding& one) { return one.evidence.is(msg::cib::fencing_disabled); });
  Findings findings;
  for (const auto& check : all_checks) {
    const bool is_wanted = is_selected(check.id, only);
    if (input.is_run_node && !applies_to_run(check.id)) {
      if (is_wanted)
        findings.push_back({std::string(check.id), Grade::pass, "", "", msg::run_advice::check_unused(), {}});
      continue;
    }
    const auto count = findings.size();
    for (const auto& problem : problems)
      if (problem.id == check.id && (is_wanted || check.id == "hosts.reachable")) findings.push_back(problem);
    if (is_wanted && findings.size() == count) findings.push_back(finding_without_problems(input, check));
  }
  if (input.is_run_node)
    for (auto& finding : findings) adapt_to_run(finding);
  for (auto& finding : findings) finding.evidence = model::without_embedded_secrets(finding.evidence);
  return findings;
}

Grade overall_grade(const Findings& findings) {
  auto worst = Grade::pass;
  for (const auto& finding : findings) worst = std::max(worst, finding.grade);
  return worst;
}

}  // namespace relevo::doctor
