// The parts of judge(). Each one appends the problems of one area.
#pragma once

#include "resmgr/doctor/judge.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::doctor {

void judge_hosts(const Hosts& hosts, Findings& out);
/// Turns the advice to start the cluster at boot into a note, if a failed database must not rejoin by itself.
void accept_manual_start(const scheduler::ClusterState& cluster, Findings& findings);
void judge_network(const Hosts& hosts, Findings& out);
/// Adds the problems of the paths to other nodes, which a node of `relevo run` cannot ask for their facts.
void judge_run_paths(const Hosts& hosts, Findings& out);
/// Returns whether a check applies to a node of `relevo run`.
[[nodiscard]] bool applies_to_run(std::string_view id);
/// Replaces the texts of a finding that assume the full installation.
void adapt_to_run(Finding& finding);
/// Returns the remedy for a relevo-hostd that cannot be reached. If `host` has not reported its firewall, the command
/// is for the firewall of another host.
[[nodiscard]] UserMessage remedy_for_unreachable(const Hosts& hosts, const std::string& host, const UserMessage& error);
void judge_takeover(const Hosts& hosts, Findings& out);
void judge_starts(const Hosts& hosts, WallTime now, Findings& out);
/// Adds a note for each service that could repeat its trial start, but has no schedule.
void judge_trial_schedules(const Hosts& hosts, const scheduler::ClusterState& cluster, Findings& out);
/// Returns the resources for which a host could not make the takeover check with this ID.
[[nodiscard]] std::vector<std::string> resources_not_checked(const Hosts& hosts, std::string_view id);
/// Must run after the other areas, because it omits the warnings of the status that they have reported.
void judge_cluster(const Input& input, const scheduler::ClusterState& cluster, Findings& out);
void judge_data(const Hosts& hosts, const scheduler::ClusterState& cluster, Findings& out);
void judge_comparison(const Hosts& hosts, const scheduler::ClusterState& cluster, Findings& out);
void judge_health_checks(const scheduler::ClusterState& cluster, Findings& out);
void judge_storage(const Hosts& hosts, const scheduler::ClusterState& cluster, Findings& out);
void judge_fencing(const Input& input, const scheduler::ClusterState& cluster, Findings& out);
void judge_configuration(const Input& input, const scheduler::ClusterState& cluster, Findings& out);
void judge_witness(const Input& input, Findings& out);
void judge_dlm(const Input& input, const scheduler::ClusterState& cluster, Findings& out);

}  // namespace relevo::doctor
