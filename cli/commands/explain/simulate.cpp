// `relevo simulate`: applies simulated events to a copy of the CIB, and prints the resulting placement and actions.
#include <algorithm>
#include <iterator>
#include <utility>

#include <nlohmann/json.hpp>

#include "resmgr/status/pacemaker/plan_text.hpp"  // must be first: it uses `explain::` for relevo::explain
//
#include "cli/commands/explain/explain.hpp"
#include "cli/commands/explain/input.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/terminal_size.hpp"
#include "common/base/text.hpp"
#include "resmgr/edit/resource_address.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/simulated_event.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::explain {
namespace {

using forecast::Position;
using forecast::SimulatedTransition;
using nlohmann::json;

struct Comparison {
  std::string resource, before, after;
  [[nodiscard]] bool changes() const { return before != after; }
};

/// Returns a row for each resource in either list, in the order of `before`. A missing resource counts as stopped.
std::vector<Comparison> compare(const std::vector<Position>& before, const std::vector<Position>& after) {
  std::vector<Comparison> all;
  all.reserve(before.size());
  for (const auto& one : before) all.push_back({one.resource, one.state, "Stopped"});
  for (const auto& one : after) {
    auto known = std::find_if(all.begin(), all.end(), [&](const auto& row) { return row.resource == one.resource; });
    if (known == all.end()) known = all.insert(all.end(), {one.resource, "Stopped", {}});
    known->after = one.state;
  }
  return all;
}

/// Returns the contents of table() as a list, for a terminal in which the rows of the table would wrap.
std::string narrow_list(const std::vector<Comparison>& rows) {
  std::string text;
  for (const auto& row : rows)
    text += row.changes() ? fmt::format("* {}\n    before: {}\n    after:  {}\n", row.resource, row.before, row.after)
                          : fmt::format("  {}\n    stays:  {}\n", row.resource, row.before);
  return text;
}

std::string table(const std::vector<Comparison>& rows) {
  std::size_t name = 8, before = 6, after = 5;
  for (const auto& row : rows) {
    name = std::max(name, row.resource.size());
    before = std::max(before, row.before.size());
    after = std::max(after, row.after.size());
  }
  constexpr std::size_t gaps = 6;
  if (name + before + after + gaps > terminal_columns().value_or(SIZE_MAX)) return narrow_list(rows);
  auto text = fmt::format("  {:<{}}  {:<{}}  after\n", "resource", name, "before", before);
  for (const auto& row : rows)
    fmt::format_to(std::back_inserter(text), "{} {:<{}}  {:<{}}  {}\n", row.changes() ? '*' : ' ', row.resource, name,
                   row.before, before, row.after);
  return text;
}

bool is_shutdown(const scheduler::Action& action) {
  return action.runnable && action.task == scheduler::Task::shutdown;
}

/// Returns one line for each executed action, including pseudo-actions.
std::vector<std::string> steps_of(const SimulatedTransition& transition) {
  const forecast::SimulatedPlan simulated{transition.executed, {}};
  auto lines = split(status::pacemaker::executed_text(transition.plan, simulated), '\n');
  std::erase(lines, "");
  return lines;
}

/// Returns the summary of one transition, followed by its actions in order.
std::string transition_text(const SimulatedTransition& transition) {
  auto text = status::pacemaker::summary_text(transition.plan);
  for (const auto& action : transition.plan.actions)
    if (is_shutdown(action)) text += fmt::format("  * Shutdown   {}\n", transition.plan.nodes[action.node].name);
  if (!text.empty()) text += "  Actions, in order:\n";
  for (const auto& line : steps_of(transition))
    if (!line.starts_with("  * Pseudo action:")) text += "  " + line + "\n";
  return text;
}

json json_of(const SimulatedTransition& transition) {
  const auto& plan = transition.plan;
  auto changes = json::array();
  const auto add = [&](std::string_view kind, std::string_view subject, std::string_view details,
                       std::string_view why) {
    changes.push_back({{"what", kind}, {"subject", subject}, {"details", details}, {"reason", why}});
  };
  for (const auto& action : plan.actions) {
    if (is_shutdown(action)) add("Shutdown", plan.nodes[action.node].name, "", "");
    if (action.runnable && (action.task == scheduler::Task::fence || action.task == scheduler::Task::unfence))
      add("Fence", plan.nodes[action.node].name, status::pacemaker::fence_action(plan, action),
          text_of(plan, action.because));
  }
  for (const auto& placement : plan.placements)
    if (placement.verdict != scheduler::Verdict::leave)
      add(word(placement.verdict), plan.resources[placement.resource].instance, details(plan, placement),
          status::pacemaker::reason_of(plan, placement));
  return {{"changes", std::move(changes)}, {"steps", steps_of(transition)}};
}

json running_json(const forecast::Running& running) {
  auto all = json::object();
  for (const auto& [resource, nodes] : running)
    all[resource] = {{"active", nodes.active}, {"promoted", nodes.promoted}};
  return all;
}

/// Rejects an unknown or invalid cluster property. It would have no effect, but the output would list it as applied.
Status check_property(forecast::EventKind kind, const std::string& subject) {
  const auto equals = subject.find('=');
  if (kind != forecast::EventKind::property || equals == std::string::npos) return {};
  return model::check_option(subject.substr(0, equals), subject.substr(equals + 1));
}

/// Replaces an address at the start of an event's argument with the ID of its resource.
Result<std::string> with_resource_id(const cib::Document& document, const forecast::EventOption& option,
                                     const std::string& subject) {
  if (!option.subject.starts_with("RESOURCE")) return subject;
  auto end = std::min(subject.find_first_of("@="), subject.size());
  // In RESOURCE:NAME=VALUE, an IPv6 address has colons too.
  if (option.kind == forecast::EventKind::meta) end = std::min(subject.rfind(':', end), end);
  const auto id = edit::resolve_resource(document, subject.substr(0, end));
  return id ? Result<std::string>(*id + subject.substr(end)) : id;
}

void print(const std::vector<std::string>& descriptions, const std::vector<Comparison>& rows,
           const forecast::Forecast& simulation) {
  auto text =
      descriptions.empty() ? std::string("No simulated events:\n") : "What if " + join(descriptions, ", and ") + ":\n";
  text += table(rows) + "\n";
  const auto warnings = forecast::warnings_of(simulation);
  for (const auto& warning : warnings) text += fmt::format("Warning: {}\n", warning);
  if (!warnings.empty()) text += "\n";
  bool has_acted = false;
  for (const auto& transition : simulation.transitions)
    if (!transition.executed.empty())
      text += (std::exchange(has_acted, true) ? "Next transition:\n" : "The cluster would make these changes:\n") +
              transition_text(transition) + "\n";
  if (!has_acted) text += "The cluster would take no action.\n";
  if (!simulation.is_stable) text += "The cluster would not reach a stable state. Further transitions are not shown.\n";
  print_line(text + "This was a simulation. Nothing was changed.");
}

int simulate(const Arguments& args) {
  auto read = read_input(args);
  if (!read) return print_error(read.error());
  const auto before = forecast::positions(read->document, read->now);
  std::vector<forecast::SimulatedEvent> events;
  for (const auto& option : forecast::event_options())
    for (const auto& subject : args.values(std::string(option.name))) {
      if (const auto valid = check_property(option.kind, subject); !valid) return print_error(valid.error());
      const auto resolved = with_resource_id(read->document, option, subject);
      if (!resolved) return print_error(resolved.error());
      events.push_back({option.kind, *resolved});
    }
  const auto simulation = forecast::predict(read->document, read->conditions, events);
  if (!simulation) return print_error(simulation.error());
  const auto descriptions = texts_of(simulation->descriptions);
  const auto rows = compare(before, simulation->positions);
  if (!args.has("json")) {
    print(descriptions, rows, *simulation);
    return exit_ok;
  }
  auto resources = json::array(), transitions = json::array();
  for (const auto& row : rows)
    resources.push_back(
        {{"resource", row.resource}, {"before", row.before}, {"after", row.after}, {"changes", row.changes()}});
  for (const auto& transition : simulation->transitions)
    if (!transition.executed.empty()) transitions.push_back(json_of(transition));
  print_json({{"supposed", descriptions},
              {"resources", std::move(resources)},
              {"rests", simulation->is_stable},
              {"quorate", simulation->has_quorum},
              {"fenced", simulation->fenced},
              {"reset", simulation->reset},
              {"running", running_json(simulation->running)},
              {"open_promotions", simulation->open_promotions},
              {"open_rules", simulation->open_rules},
              {"open_placements", simulation->open_placements},
              {"warnings", texts_of(forecast::warnings_of(*simulation))},
              {"transitions", std::move(transitions)}});
  return exit_ok;
}

}  // namespace

Command simulate_command() {
  Usage usage("[--standby NODE] [--kill NODE] [--delete CONSTRAINT] ...", 0, 0,
              "Show what the cluster would do after the given events, without changing anything.\n"
              "You can repeat and combine the event options. All events are applied together.\n"
              "See 'Simulate a failure' (explain.md) in the manual.\n\n"
              "Examples:\n"
              "  relevo simulate --kill node1\n"
              "  relevo simulate --standby node1 --disable web");
  static std::set<std::string> synopses;  // An Option does not own its text.
  for (const auto& event : forecast::event_options())
    usage.options.push_back(
        repeatable_option(*synopses.insert(fmt::format("--{} {}", event.name, event.subject)).first, event.help));
  usage.options.insert(usage.options.end(), input_options.begin(), input_options.end());
  return {"simulate", "Show what the cluster would do after an event, such as a node failure", simulate,
          std::move(usage)};
}

}  // namespace relevo::cli::explain
