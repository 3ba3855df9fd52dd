// The checks `takeover.certificates`, `takeover.routes` and `takeover.owners`, and the notes of `takeover.firewall` and
// `takeover.differences`.
#include <algorithm>
#include <array>

#include "resmgr/doctor/areas.hpp"
#include "resmgr/doctor/host_comparison.hpp"
#include "resmgr/takeover/comparison_findings.hpp"

namespace relevo::doctor {
namespace {

/// Returns the ID of the check. It is empty for a missing answer, which other checks report with its cause.
std::string comparison_check(takeover::ComparisonTopic topic) {
  using enum takeover::ComparisonTopic;
  switch (topic) {
    case certificate:
      return "takeover.certificates";
    case route:
      return "takeover.routes";
    case owner:
      return "takeover.owners";
    case port:
      return "takeover.firewall";
    case files:
      return "takeover.differences";
    case no_answer:
      break;
  }
  return {};
}

/// Returns whether another check reports the file: a configuration file, or one in a parameter.
bool has_other_check(const Hosts& hosts, const std::string& host, const takeover::Difference& file) {
  return std::ranges::none_of(std::array{host, file.reference}, [&](const std::string& name) {
    if (!hosts.contains(name) || !hosts.at(name).resources.contains(file.resource)) return false;
    const auto& facts = hosts.at(name).resources.at(file.resource);
    // `files` has the name of each such parameter, and the path of each argument of a unit.
    const auto is_argument = [](const auto& one) { return one.first.starts_with('/'); };
    return facts.inventory.named_files.contains(file.subject) && std::ranges::all_of(facts.files, is_argument);
  });
}

}  // namespace

void judge_comparison(const Hosts& hosts, const scheduler::ClusterState& cluster, Findings& out) {
  for (const auto& host : hosts) {
    const auto& name = host.first;
    const auto node = scheduler::find_node(cluster, name);
    if (!node) continue;
    auto comparison = compare_host(hosts, cluster, *node);
    std::erase_if(comparison.differences, [&](const takeover::Difference& one) {
      return one.kind >= takeover::DifferenceKind::file_differs && has_other_check(hosts, name, one);
    });
    for (auto& one : takeover::comparison_findings(cluster, name, comparison)) {
      const auto facts = host.second.resources.find(one.resource);
      if (one.topic == takeover::ComparisonTopic::port && facts != host.second.resources.end() &&
          !facts->second.inventory.probe_port_remedy.empty())
        one.remedy = facts->second.inventory.probe_port_remedy;
      const bool is_note = !one.is_warning && !one.is_status_warning;
      if (const auto id = comparison_check(one.topic); !id.empty())
        out.push_back({id, is_note ? Grade::pass : Grade::warn, name, one.resource, one.evidence, one.remedy, is_note});
    }
  }
}

}  // namespace relevo::doctor
