// Writes and parses scenario files.
#include "tests/sim/cluster/scenario_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <concepts>

#include "common/base/text.hpp"

namespace relevo::sim {
namespace {

/// In the order of `Fencing`.
constexpr std::array<std::string_view, 9> fencing_names{"disabled",     "shared-switch", "device-per-node",
                                                        "power-levels", "storage",       "storage-levels",
                                                        "watchdog",     "sbd-device",    "watchdog-levels"};

/// Calls `visit` with the name and the member of each setting.
void for_each_setting(Scenario& scenario, const auto& visit) {
  visit("seed", scenario.seed);
  visit("nodes", scenario.nodes);
  visit("arbiter", scenario.arbiter);
  visit("witness", scenario.witness);
  visit("late-claim", scenario.late_claim);
  visit("check-interval", scenario.check_interval);
  visit("fencing", scenario.fencing);
  visit("sbd-disks", scenario.sbd_disks);
  visit("shortest-watchdog-timeout", scenario.shortest_watchdog_timeout);
  visit("fence-action", scenario.fence_action);
  visit("delay-base", scenario.delay_base);
  visit("delay-max", scenario.delay_max);
  visit("fence-reaction", scenario.fence_reaction);
  visit("group", scenario.group);
  visit("clone-max", scenario.clone_max);
  visit("ranked-scores", scenario.ranked_scores);
  visit("administrator", scenario.administrator);
  visit("miswired-fallback", scenario.miswired_fallback);
  visit("checks-recovery", scenario.checks_recovery);
  visit("takeovers", scenario.takeovers);
  visit("slow-agent-percent", scenario.agents.slow);
  visit("failed-start-percent", scenario.agents.start_fails);
  visit("failed-stop-percent", scenario.agents.stop_fails);
  visit("wrong-result-percent", scenario.agents.wrong_result);
  visit("slow-device-percent", scenario.agents.device_slow);
  visit("failed-device-percent", scenario.agents.device_fails);
  visit("longest-boot", scenario.longest_boot);
  visit("duration", scenario.duration);
}

std::string format_value(const std::string& text) { return text; }
std::string format_value(std::integral auto value) { return fmt::to_string(value); }
std::string format_value(Fencing fencing) { return std::string(fencing_names.at(static_cast<std::size_t>(fencing))); }
/// The simulator draws whole microseconds.
std::string format_value(Duration time) {
  return time % 1s == 0s ? fmt::format("{}s", time / 1s) : fmt::format("{}.{:06}s", time / 1s, time % 1s / 1us);
}

bool parse_value(const std::string& text, std::string& value) {
  value = text;
  return true;
}

bool parse_value(const std::string& text, bool& value) {
  value = text == "true";
  return value || text == "false";
}

bool parse_value(const std::string& text, std::unsigned_integral auto& value) {
  const auto number = parse_uint(text);
  value = number.value_or(0);
  return number.has_value();
}

bool parse_value(const std::string& text, Fencing& value) {
  const auto* found = std::ranges::find(fencing_names, text);
  if (found == fencing_names.end()) return false;
  value = static_cast<Fencing>(found - fencing_names.begin());
  return true;
}

template <class Rep, class Period>
bool parse_value(const std::string& text, std::chrono::duration<Rep, Period>& value) {
  if (!text.ends_with('s')) return false;
  auto parts = split(text.substr(0, text.size() - 1), '.');
  if (parts.size() == 1) parts.emplace_back();
  if (parts.size() != 2 || parts[1].size() > 6) return false;
  parts[1].resize(6, '0');
  const auto microseconds = parse_uint(parts[0] + parts[1]);
  value = std::chrono::duration_cast<std::chrono::duration<Rep, Period>>(
      std::chrono::microseconds(microseconds.value_or(0)));
  return microseconds.has_value();
}

std::string format_step(const Step& step) {
  auto line = step.action + ":";
  if (step.node != 0) line += " node=" + format_value(step.node);
  if (step.count != 0) line += " count=" + format_value(step.count);
  if (step.time != 0s) line += " time=" + format_value(step.time);
  for (const auto& [name, choice] : step.choices)
    line += " " + name + "=" + std::visit([](auto value) { return format_value(value); }, choice);
  return fmt::format("{:<70} random={}\n", line, step.random);
}

bool parse_argument(const std::string& name, const std::string& text, Step& step) {
  if (name == "node") return parse_value(text, step.node);
  if (name == "count") return parse_value(text, step.count);
  if (name == "time") return parse_value(text, step.time);
  if (name == "random") return parse_value(text, step.random);
  auto& choice = step.choices.emplace_back(name, std::uint64_t{0}).second;
  if (text.ends_with('s')) choice = Duration{};
  return std::visit([&](auto& value) { return parse_value(text, value); }, choice);
}

bool parse_line(const std::string& line, Scenario& scenario) {
  if (const auto setting = words(line); setting.size() == 3 && setting[1] == "=") {
    bool is_valid = false;
    for_each_setting(scenario, [&](const char* name, auto& value) {
      if (setting[0] == name) is_valid = parse_value(setting[2], value);
    });
    return is_valid;
  }
  const auto parts = split(line, ':');
  if (parts.size() != 2) return false;
  auto& step = scenario.steps.emplace_back(Step{parts[0]});
  return std::ranges::all_of(words(parts[1]), [&](const std::string& word) {
    const auto pair = split(word, '=');
    return pair.size() == 2 && parse_argument(pair[0], pair[1], step);
  });
}

}  // namespace

std::string format_scenario(Scenario scenario, const std::vector<Step>& steps) {
  auto text = fmt::format("# {}\n", describe(scenario));
  for_each_setting(scenario, [&](const char* name, const auto& value) {
    if (const auto word = format_value(value); !word.empty()) text += fmt::format("{} = {}\n", name, word);
  });
  bool begins_episode = true;
  for (const auto& step : steps) {
    if (begins_episode) text += fmt::format("\n# At {} s\n", step.began.time_since_epoch() / 1s);
    text += format_step(step);
    begins_episode = step.action == "settle";
  }
  return text;
}

Result<Scenario> parse_scenario(const std::string& text) {
  Scenario scenario;
  for (const auto& line : split(text, '\n'))
    if (!trim(line).empty() && !line.starts_with('#') && !parse_line(line, scenario))
      return fail(verbatim("this line is not a valid setting or step: " + line));
  if (scenario.steps.empty()) return fail(verbatim("the file is missing or has no steps"));
  if (scenario.witness && (scenario.nodes != 2 || !scenario.arbiter))
    return fail(verbatim("a witness is the quorum device of two nodes. Set 'nodes = 2' and 'arbiter = true'"));
  return scenario;
}

}  // namespace relevo::sim
