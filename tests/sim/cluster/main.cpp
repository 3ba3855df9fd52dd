// The command line of the cluster simulator.
#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <mutex>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "common/base/text.hpp"
#include "tests/sim/cluster/scenario_file.hpp"
#include "tests/sim/cluster/world.hpp"

namespace {

using namespace relevo;
using namespace relevo::sim;

constexpr int exit_usage = 2, exit_violation = 3, exit_nothing_proven = 4;

constexpr const char* usage = R"(Usage: relevo_sim_cluster [OPTION]... FIRST_SEED [LAST_SEED]
   or: relevo_sim_cluster [OPTION]... --scenario FILE
Simulate one cluster for each seed, inject faults, and check the cluster's safety.

  --fencing         Simulate clusters with fencing, services and a promotable clone.
                    The default is virtual IPs without fencing.
  --watchdog        Simulate such clusters with watchdog fencing and up to three SBD disks.
  --witness         Simulate two nodes with a witness: without fencing, with fence devices or with watchdogs.
  --takeovers       Simulate clusters with standby nodes, and with slow or dead power devices.
  --long            Run each cluster for one hour.
  --hours N         Run long clusters from FIRST_SEED on, until N hours are simulated.
  --promotions N    Start a promotable clone N times on three nodes, without faults.
  --forecasts       Let one event happen at a time, and compare the outcome with its forecast.
  --jobs N          Run N clusters at a time.
  --trace           Print every event.
  --ignore CHECKS   Count the violations of these checks and continue. Give names with commas, or "all".
  --first           Stop after the first cluster with a violation.
  --twice           Run each seed twice and compare the traces.
  --plant BUG       Plant a bug, and succeed only if the matching check detects it.
  --store FILE      Run one seed, and write its setup and its steps to a scenario file.
  --scenario FILE   Replay a scenario file instead of drawing a cluster from a seed.
)";

struct Plant {
  std::string_view name;
  PlantedBug bug;
  Check detected_by;
};

constexpr std::array plants{
    Plant{"no-guard-time", PlantedBug::no_guard_time, Check::active_twice},
    Plant{"guard-hears-nothing", PlantedBug::guard_hears_nothing, Check::active_twice},
    Plant{"no-grace", PlantedBug::no_grace, Check::needless_stop},
    Plant{"device-does-nothing", PlantedBug::device_does_nothing, Check::active_twice},
    Plant{"status-always-off", PlantedBug::status_always_off, Check::active_twice},
    Plant{"wrong-port", PlantedBug::wrong_port, Check::healthy_node_fenced},
    Plant{"repeated-call", PlantedBug::repeated_call, Check::double_fence},
    Plant{"endless-calls", PlantedBug::repeated_call, Check::fence_loop},
    Plant{"late-call", PlantedBug::late_call, Check::fence_without_quorum},
    Plant{"unfencing-does-nothing", PlantedBug::unfencing_does_nothing, Check::start_before_unfencing},
    Plant{"promoted-max-two", PlantedBug::promoted_max_two, Check::two_primaries},
    Plant{"disk-drops-writes", PlantedBug::disk_drops_writes, Check::lost_change},
    Plant{"monitor-misreports", PlantedBug::monitor_misreports, Check::false_failure},
    Plant{"results-dropped", PlantedBug::results_dropped, Check::not_settled},
    Plant{"holdings-ignored", PlantedBug::holdings_ignored, Check::active_twice},
    Plant{"early-watchdog", PlantedBug::early_watchdog, Check::healthy_node_reset},
    Plant{"updates-ignored", PlantedBug::updates_ignored, Check::no_recovery},
    Plant{"refusals-dropped", PlantedBug::refusals_dropped, Check::late_answer},
    Plant{"no-signs-of-life", PlantedBug::no_signs_of_life, Check::active_twice},
    Plant{"claims-overwrite", PlantedBug::claims_overwrite, Check::two_holders},
    Plant{"power-stays-off", PlantedBug::power_stays_off, Check::left_off},
};

struct Options {
  std::uint64_t first = 1, last = 1, hours = 0, promotions = 0, jobs = 1;
  bool fencing = false, watchdog = false, long_run = false, trace = false, twice = false, stops_early = false;
  bool forecasts = false, witness = false, takeovers = false;
  std::set<Check> ignored;
  const Plant* plant = nullptr;
  std::string store_file, scenario_file;
  std::optional<Scenario> stored;  ///< the content of `scenario_file`
};

bool parse_checks(const std::string& names, std::set<Check>& checks) {
  for (const auto& name : split(names, ',')) {
    if (name != "all" && std::ranges::find(check_names, name) == check_names.end()) return false;
    for (std::size_t i = 0; i < check_names.size(); ++i)
      if (name == "all" || name == check_names.at(i)) checks.insert(static_cast<Check>(i));
  }
  return true;
}

std::optional<Options> parse_options(const std::vector<std::string>& args) {
  Options options;
  const std::map<std::string, bool*> flags{{"--fencing", &options.fencing}, {"--watchdog", &options.watchdog},
                                           {"--long", &options.long_run},   {"--forecasts", &options.forecasts},
                                           {"--trace", &options.trace},     {"--first", &options.stops_early},
                                           {"--twice", &options.twice}, {"--witness", &options.witness},
                                           {"--takeovers", &options.takeovers}};
  const std::map<std::string, std::uint64_t*> numbers{
      {"--hours", &options.hours}, {"--promotions", &options.promotions}, {"--jobs", &options.jobs}};
  std::vector<std::uint64_t> seeds;
  for (std::size_t i = 0; i < args.size(); ++i) {
    const auto& arg = args[i];
    if (flags.contains(arg)) {
      *flags.at(arg) = true;
    } else if (const auto seed = parse_uint(arg)) {
      seeds.push_back(*seed);
    } else if (++i == args.size()) {
      return std::nullopt;
    } else if (const auto number = parse_uint(args[i]); number && *number > 0 && numbers.contains(arg)) {
      *numbers.at(arg) = *number;
    } else if (arg == "--store") {
      options.store_file = args[i];
    } else if (arg == "--scenario") {
      options.scenario_file = args[i];
    } else if (arg == "--plant") {
      options.plant = std::ranges::find(plants, args[i], &Plant::name);
      if (options.plant == plants.end()) return std::nullopt;
    } else if (arg != "--ignore" || !parse_checks(args[i], options.ignored)) {
      return std::nullopt;
    }
  }
  const bool runs_many = seeds.size() > 1 || options.hours > 0;
  if (!options.store_file.empty() && (runs_many || options.forecasts || options.twice || options.plant != nullptr))
    return std::nullopt;
  const bool has_other_kind = options.fencing || options.watchdog || options.forecasts || options.promotions > 0;
  if ((options.witness && has_other_kind) || (options.takeovers && (has_other_kind || options.witness)))
    return std::nullopt;
  if (!options.scenario_file.empty()) {
    const bool draws = !seeds.empty() || options.forecasts || options.fencing || options.watchdog || options.long_run ||
                       options.hours > 0 || options.promotions > 0 || options.witness || options.takeovers;
    return draws ? std::nullopt : std::optional(options);
  }
  if (seeds.empty() || seeds.size() > 2 || seeds.front() > seeds.back()) return std::nullopt;
  options.first = seeds.front();
  options.last = seeds.back();
  if (options.watchdog) options.fencing = true;
  if (options.hours > 0) options.long_run = true;
  return options;
}

Result<Scenario> load_scenario(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  auto scenario = parse_scenario(text.str());
  if (!scenario) return scenario;
  World world(*scenario);
  if (const auto* step = world.find_invalid_step())
    return fail(verbatim(fmt::format("the step '{}' names an unknown action or node", step->action)));
  return scenario;
}

Scenario scenario_of(const Options& options, std::uint64_t seed) {
  auto scenario = options.stored           ? *options.stored
                  : options.promotions > 0 ? promotion_scenario(seed, options.promotions)
                  : options.takeovers      ? takeover_scenario(seed, options.long_run)
                  : options.witness        ? witness_scenario(seed, options.long_run)
                  : options.watchdog       ? watchdog_scenario(seed, options.long_run)
                                           : draw_scenario(seed, options.fencing, options.long_run);
  if (options.forecasts) scenario = forecast_scenario(seed);
  scenario.trace = options.trace ? Trace::print : options.twice ? Trace::digest : Trace::off;
  scenario.ignored = options.ignored;
  return scenario;
}

std::string replay_command(const Options& options, std::uint64_t seed) {
  std::string command = "relevo_sim_cluster --trace";
  if (options.fencing) command += options.watchdog ? " --watchdog" : " --fencing";
  if (options.forecasts) command += " --forecasts";
  if (options.witness) command += " --witness";
  if (options.takeovers) command += " --takeovers";
  if (options.long_run) command += " --long";
  if (options.promotions > 0) command += fmt::format(" --promotions {}", options.promotions);
  for (const auto check : options.ignored) command += fmt::format(" --ignore {}", name_of(check));
  if (options.stored) return fmt::format("{} --scenario {}", command, options.scenario_file);
  return fmt::format("{} {}", command, seed);
}

struct Totals {
  std::uint64_t clusters = 0;
  Duration simulated{0};
  Counters counters;
  std::map<Check, std::uint64_t> violations;
  std::optional<std::uint64_t> first_failed_seed;

  void add(const Scenario& scenario, const Report& report) {
    ++clusters;
    simulated += report.simulated;
    for (const auto& [event, count] : report.counters) counters[event] += count;
    for (const auto& [check, count] : report.ignored) violations[check] += count;
    if (!report.violation) return;
    const auto& [check, at, message] = *report.violation;
    ++violations[check];
    first_failed_seed = std::min(first_failed_seed.value_or(scenario.seed), scenario.seed);
    fmt::print("seed {} at {} s: {}: {} ({})\n", scenario.seed, to_ms(at.time_since_epoch()) / 1000, name_of(check),
               message, describe(scenario));
    std::fflush(stdout);
  }
};

Totals run_clusters(const Options& options) {
  Totals totals;
  std::mutex mutex;
  auto next_seed = options.first;
  const auto work = [&] {
    std::unique_lock lock(mutex);
    while (options.hours > 0 ? totals.simulated < std::chrono::hours(options.hours) : next_seed <= options.last) {
      if (options.stops_early && totals.first_failed_seed) return;
      const auto scenario = scenario_of(options, next_seed++);
      lock.unlock();
      const auto report = World(scenario).run();
      lock.lock();
      totals.add(scenario, report);
    }
  };
  std::vector<std::thread> threads;
  for (std::uint64_t i = 1; i < options.jobs; ++i) threads.emplace_back(work);
  work();
  for (auto& thread : threads) thread.join();
  return totals;
}

int run_seeds(const Options& options) {
  auto totals = run_clusters(options);
  fmt::print("{} clusters, {:.1f} simulated hours\n", totals.clusters,
             std::chrono::duration<double, std::ratio<3600>>(totals.simulated).count());
  for (const auto& [event, count] : totals.counters) fmt::print("{:10} {}\n", count, event);
  for (const auto& [check, count] : totals.violations) fmt::print("{:10} VIOLATIONS of {}\n", count, name_of(check));
  if (totals.first_failed_seed) {
    fmt::print("To replay the first failed seed, run: {}\n", replay_command(options, *totals.first_failed_seed));
    return exit_violation;
  }
  if (totals.counters.contains(unforeseen_ties) &&
      totals.counters[unforeseen_ties] > 1 + totals.counters["forecasts"] / 400) {
    fmt::print("More than one in 400 {}.\n", unforeseen_ties);
    return exit_violation;
  }
  if (totals.violations.empty()) fmt::print("No violations.\n");
  // A range of seeds in which nothing happens proves nothing.
  const auto* essential = options.forecasts        ? "forecasts"
                          : options.promotions > 0 ? "promotions"
                          : options.takeovers      ? "required takeovers"
                          : options.witness        ? "won claims"
                          : options.fencing        ? "successful fences"
                                                   : "acknowledged changes";
  if (totals.clusters < 10 || totals.counters[essential] >= totals.clusters / 2) return 0;
  fmt::print("The run had too few {} to be meaningful.\n", essential);
  return exit_nothing_proven;
}

int run_planted(const Options& options) {
  const auto& plant = *options.plant;
  for (auto seed = options.first; seed <= options.last; ++seed) {
    auto scenario = scenario_of(options, seed);
    scenario.bug = plant.bug;
    parse_checks("all", scenario.ignored);
    scenario.ignored.erase(plant.detected_by);
    const auto violation = World(scenario).run().violation;
    if (!violation || violation->check != plant.detected_by) continue;
    // A seed that also fails without the planted bug proves nothing.
    scenario.bug = PlantedBug::none;
    if (World(scenario).run().violation) continue;
    fmt::print("seed {}: the check {} detected the planted bug: {}\n", seed, name_of(violation->check),
               violation->message);
    return 0;
  }
  fmt::print("The check {} did not detect the planted bug in seeds {} to {}.\n", name_of(plant.detected_by),
             options.first, options.last);
  return exit_nothing_proven;
}

int run_and_store(const Options& options) {
  const auto scenario = scenario_of(options, options.first);
  const auto report = World(scenario).run();
  Totals().add(scenario, report);  // prints the violation
  if (!(std::ofstream(options.store_file) << format_scenario(scenario, report.steps) << std::flush)) {
    fmt::print(stderr, "Cannot write {}. Check that its directory exists and is writable.\n", options.store_file);
    return exit_usage;
  }
  return report.violation ? exit_violation : 0;
}

int run_twice(const Options& options) {
  for (auto seed = options.first; seed <= options.last; ++seed) {
    const auto scenario = scenario_of(options, seed);
    if (World(scenario).run().trace_digest == World(scenario).run().trace_digest) continue;
    fmt::print("Seed {} gives two different traces.\n", seed);
    return exit_nothing_proven;
  }
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  auto options = parse_options({argv + 1, argv + argc});
  if (!options) {
    fmt::print(stderr, "{}\nChecks:", usage);
    for (const auto name : check_names) fmt::print(stderr, " {}", name);
    fmt::print(stderr, "\nBugs:");
    for (const auto& plant : plants) fmt::print(stderr, " {}", plant.name);
    fmt::print(stderr, "\n");
    return exit_usage;
  }
  if (!options->scenario_file.empty()) {
    const auto scenario = load_scenario(options->scenario_file);
    if (!scenario) {
      fmt::print(stderr, "Cannot replay {}: {}\n", options->scenario_file, scenario.error().message);
      return exit_usage;
    }
    options->stored = *scenario;
    options->first = options->last = scenario->seed;
  }
  if (!options->store_file.empty()) return run_and_store(*options);
  if (options->plant != nullptr) return run_planted(*options);
  return options->twice ? run_twice(*options) : run_seeds(*options);
}
