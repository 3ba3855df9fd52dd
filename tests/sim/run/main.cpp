// Simulates histories of `relevo run`. Usage: relevo_sim_run [--trace] [--plant BUG] FIRST_SEED [LAST_SEED]
//
// With a planted bug, the exit status is 0 only if a check fails.
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "tests/sim/run/world.hpp"

int main(int argc, char** argv) {
  using relevo::sim::run::Bug;
  const std::map<std::string, Bug> bugs{{"no-beacons", Bug::no_beacons},
                                        {"reset-keeps-layout", Bug::reset_keeps_layout},
                                        {"votes-for-all", Bug::votes_for_all},
                                        {"taken-ignored", Bug::taken_ignored},
                                        {"start-without-probe", Bug::start_without_probe},
                                        {"rivals-anonymous", Bug::rivals_anonymous},
                                        {"record-lost", Bug::record_lost}};
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  std::vector<std::uint64_t> seeds;
  auto bug = Bug::none;
  bool is_traced = false, is_valid = true;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (arguments[i] == "--trace")
      is_traced = true;
    else if (arguments[i] == "--plant" && i + 1 < arguments.size() && bugs.contains(arguments[i + 1]))
      bug = bugs.at(arguments[++i]);
    else if (const auto seed = relevo::parse_uint(arguments[i]))
      seeds.push_back(*seed);
    else
      is_valid = false;
  }
  if (!is_valid || seeds.empty() || seeds.size() > 2) {
    fmt::print(stderr, "Usage: relevo_sim_run [--trace] [--plant BUG] FIRST_SEED [LAST_SEED]\n");
    return 2;
  }
  std::map<std::string, unsigned> counts;
  unsigned failures = 0;
  for (auto seed = seeds.front(); seed <= seeds.back(); ++seed) {
    const auto violation = relevo::sim::run::run_history(seed, bug, is_traced, counts);
    if (violation.empty()) continue;
    fmt::print("seed {}: {}\n", seed, violation);
    if (bug != Bug::none) return 0;
    ++failures;
  }
  for (const auto& [what, count] : counts) fmt::print("{:8} {}\n", count, what);
  fmt::print("{} of {} histories failed\n", failures, seeds.back() - seeds.front() + 1);
  return failures == 0 && bug == Bug::none ? 0 : 1;
}
