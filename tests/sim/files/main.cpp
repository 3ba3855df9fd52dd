// Runs seeded histories of `relevo service sync`. A single history is traced.
//
// usage: relevo_sim_files [--plant BUG] FIRST_SEED COUNT
// With a planted bug, the exit status is 0 only if a history detects it.
#include <fmt/format.h>

#include "common/base/text.hpp"
#include "tests/sim/files/world.hpp"

int main(int argc, char** argv) {
  using namespace relevo;
  const std::vector<std::string> args(argv + 1, argv + argc);
  const bool plants = args.size() == 4 && args[0] == "--plant";
  if (args.size() != 2 && !plants) {
    fmt::print(stderr, "usage: relevo_sim_files [--plant BUG] FIRST_SEED COUNT\n");
    return 2;
  }
  const auto first = parse_uint(args[args.size() - 2]).value_or(1), count = parse_uint(args.back()).value_or(1);
  int conflicts = 0, installations = 0;
  for (auto seed = first; seed < first + count; ++seed) {
    const auto verdict = sim_files::run_history(seed, plants ? args[1] : "", count == 1);
    if (!verdict.violation.empty()) {
      fmt::print("seed {}: {}\n", seed, verdict.violation);
      return plants ? 0 : 1;
    }
    conflicts += verdict.has_ended_in_conflict ? 1 : 0;
    installations += verdict.installations;
  }
  fmt::print("seeds {} to {}: {} installations, and {} histories ended in a reported conflict\n", first,
             first + count - 1, installations, conflicts);
  return plants ? 1 : 0;
}
