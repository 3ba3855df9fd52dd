// A node of `relevo run` has only virtual IPs. It has no relevo-hostd, so it cannot get the facts of another host.
#include <algorithm>
#include <array>

#include "common/message/codes/cloud.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/run_advice.hpp"
#include "resmgr/doctor/areas.hpp"

namespace relevo::doctor {
namespace {

/// The checks that use the facts of the host.
constexpr std::array<std::string_view, 9> local_run_checks{"hosts.daemons", "hosts.disk",        "hosts.stalls",
                                                           "network.ports", "network.icmp",      "network.interfaces",
                                                           "network.dhcp",  "takeover.validate", "takeover.interface"};
/// The checks that use the CIB.
constexpr std::array<std::string_view, 10> cluster_run_checks{
    "cluster.nodes",      "cluster.resources",     "cluster.failures",     "cluster.checks",
    "cluster.warnings",   "fencing.two-node",      "configuration.verify", "configuration.node-loss",
    "configuration.bans", "configuration.timeouts"};

}  // namespace

bool applies_to_run(std::string_view id) {
  return std::ranges::count(local_run_checks, id) != 0 || std::ranges::count(cluster_run_checks, id) != 0;
}

void judge_run_paths(const Hosts& hosts, Findings& out) {
  namespace text = msg::doctor;
  for (const auto& [name, host] : hosts)
    for (std::size_t number = 0; number < host.links.size(); ++number)
      for (const auto& [peer, path] : host.links[number].paths) {
        // The check cluster.nodes reports a node that no link reaches.
        if (!host.peers.contains(peer) || !host.peers.at(peer).is_running) continue;
        const auto port = host.links[number].port;
        if (path.udp == Probe::failed)
          out.push_back(
              {"network.ports", Grade::fail, name, "", text::udp_blocked(number, peer, port), text::fix_udp(port)});
        if (path.icmp == Probe::failed)
          out.push_back({"network.icmp", Grade::warn, name, "", text::icmp_blocked(peer, number), text::fix_icmp()});
      }
}

void adapt_to_run(Finding& finding) {
  namespace text = msg::doctor;
  namespace advice = msg::run_advice;
  auto& remedy = finding.remedy;
  if (finding.grade == Grade::pass && std::ranges::count(local_run_checks, finding.id) != 0)
    finding.evidence = advice::checked_locally();
  else if (remedy.is(text::fix_offline))
    remedy = advice::fix_offline(finding.host);
  else if (remedy.is_any_of({text::fix_stopped, text::fix_daemon, text::fix_config}))
    remedy = advice::fix_stopped();
  else if (remedy.is_any_of({text::fix_stalls, msg::cloud::fix_timers}))
    remedy = advice::fix_timers();
  else if (remedy.is(text::fix_add_arbiter))
    remedy = advice::fix_two_nodes();
  else if (remedy.is(text::fix_interface))
    remedy = advice::fix_file();
}

}  // namespace relevo::doctor
