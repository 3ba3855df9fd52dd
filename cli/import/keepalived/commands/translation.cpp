// A command has the meaning of its probes if it passes when all of them pass, and fails when any one of them fails.
// The translation verifies that with one simulated run for each case, so it does not depend on the form of the script.
#include "cli/import/keepalived/commands/translation.hpp"

#include <algorithm>

namespace relevo::cli::keepalived {
namespace {

constexpr std::size_t max_probes = 8;

/// Returns the run in which all probes pass. It has no probes unless the command has their meaning.
SimulatedRun verified_run(const std::string& command, Scenario scenario, const ReadScript& read_script) {
  auto healthy = simulate_check(command, scenario, read_script);
  bool is_same = healthy.is_understood && healthy.passes && healthy.probes.size() <= max_probes;
  for (std::size_t i = 0; is_same && i < healthy.probes.size(); ++i) {
    const auto& probe = healthy.probes[i];
    const auto& statuses = probe.check.options.statuses;
    const bool expects_one_status = statuses.size() == 1 && statuses[0].first == statuses[0].last;
    for (const bool has_other_status : {false, true}) {
      if (has_other_status && !expects_one_status) continue;
      scenario.failing_probe = i;
      scenario.has_other_status = has_other_status;
      const auto failing = simulate_check(command, scenario, read_script);
      // A probe that runs only after a failure is a retry or an alternative.
      const auto has_same_target = [](const Probe& a, const Probe& b) {
        return health::with_default_options(a.check) == health::with_default_options(b.check);
      };
      is_same = is_same && failing.is_understood && !failing.passes &&
                std::ranges::mismatch(failing.probes, healthy.probes, has_same_target).in1 == failing.probes.end();
    }
  }
  if (!is_same) healthy.probes.clear();
  return healthy;
}

}  // namespace

Translation translate_check(const std::string& command, const Words& virtual_ips, const ReadScript& read_script) {
  const auto standby = verified_run(command, {virtual_ips, false}, read_script);
  const auto holder = verified_run(command, {virtual_ips, true}, read_script);
  const auto is_for_virtual_ip = [&](const Probe& probe) {
    return std::ranges::count(virtual_ips, probe.check.address) != 0;
  };
  const auto is_in = [](const std::vector<Probe>& probes, const health::Check& check) {
    return std::ranges::count(probes, check, &Probe::check) != 0;
  };
  Translation untranslated{.probes = {}, .finds_itself = standby.finds_itself};
  Translation out;
  // Every node runs a built-in check, so a probe of the virtual IP would test another node.
  for (const auto& probe : standby.probes) {
    if (is_for_virtual_ip(probe) || !is_in(holder.probes, probe.check)) return untranslated;
    if (!is_in(out.probes, probe.check)) out.probes.push_back(probe);
  }
  for (auto probe : holder.probes) {
    if (is_for_virtual_ip(probe)) {
      probe.check.address = health::loopback_address;
      out.omits_virtual_ip_request = true;
    }
    if (!is_in(out.probes, probe.check)) return untranslated;
  }
  return out.probes.empty() ? untranslated : out;
}

}  // namespace relevo::cli::keepalived
