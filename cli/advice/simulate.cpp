// `relevo simulate`: applies simulated events to a copy of the CIB, and prints the resulting placement and actions.
#include <algorithm>
#include <iterator>

#include <nlohmann/json.hpp>

#include "cli/pacemaker/plan_text.hpp"  // must be first: it uses `advice::` for relevo::advice
//
#include "cli/advice/explain.hpp"
#include "cli/advice/input.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "resmgr/advice/settle.hpp"
#include "resmgr/advice/supposition.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::cli::advice {
namespace {

using nlohmann::json;
using relevo::advice::Position;
using relevo::advice::Round;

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

std::string table(const std::vector<Comparison>& rows) {
  std::size_t name = 8, before = 6;
  for (const auto& row : rows) {
    name = std::max(name, row.resource.size());
    before = std::max(before, row.before.size());
  }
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
std::vector<std::string> steps_of(const Round& round) {
  const relevo::advice::Enacted enacted{round.done, {}};
  auto lines = split(pacemaker::executed_text(round.plan, enacted), '\n');
  std::erase(lines, "");
  return lines;
}

/// Returns the summary of one transition, followed by its actions in order.
std::string round_text(const Round& round) {
  auto text = pacemaker::summary_text(round.plan);
  for (const auto& action : round.plan.actions)
    if (is_shutdown(action)) text += fmt::format("  * Shutdown   {}\n", round.plan.nodes[action.node].name);
  if (!text.empty()) text += "  in this order:\n";
  for (const auto& line : steps_of(round))
    if (!line.starts_with("  * Pseudo action:")) text += "  " + line + "\n";
  return text;
}

json data_of(const Round& round) {
  const auto& plan = round.plan;
  auto changes = json::array();
  const auto add = [&](std::string_view what, std::string_view subject, std::string_view details,
                       std::string_view why) {
    changes.push_back({{"what", what}, {"subject", subject}, {"details", details}, {"reason", why}});
  };
  for (const auto& action : plan.actions) {
    if (is_shutdown(action)) add("Shutdown", plan.nodes[action.node].name, "", "");
    if (action.runnable && (action.task == scheduler::Task::fence || action.task == scheduler::Task::unfence))
      add("Fence", plan.nodes[action.node].name, pacemaker::fence_action(plan, action), text_of(plan, action.because));
  }
  for (const auto& placement : plan.placements)
    if (placement.verdict != scheduler::Verdict::leave)
      add(word(placement.verdict), plan.resources[placement.resource].instance, details(plan, placement),
          pacemaker::reason_of(plan, placement));
  return {{"changes", std::move(changes)}, {"steps", steps_of(round)}};
}

/// Rejects an unknown or invalid cluster property. It would have no effect, but the output would list it as applied.
Status check_property(relevo::advice::Supposed what, const std::string& subject) {
  const auto equals = subject.find('=');
  if (what != relevo::advice::Supposed::property || equals == std::string::npos) return {};
  return model::check_option(subject.substr(0, equals), subject.substr(equals + 1));
}

void print(const std::vector<std::string>& supposed, const std::vector<Comparison>& rows,
           const relevo::advice::Settled& settled) {
  auto text = supposed.empty() ? std::string("As things are:\n") : "What if " + join(supposed, ", and ") + ":\n";
  text += table(rows) + "\n";
  for (std::size_t i = 0; i < settled.rounds.size(); ++i)
    text += (i == 0 ? "What the cluster would do:\n" : "And then:\n") + round_text(settled.rounds[i]) + "\n";
  if (settled.rounds.empty()) text += "The cluster would do nothing.\n";
  if (!settled.at_rest) text += "It would go on like this: the cluster does not come to rest.\n";
  print_line(text + "Nothing was changed: this was on paper.");
}

}  // namespace

int simulate(const std::vector<std::string>& args) {
  const auto words = relevo::advice::supposed_words();
  std::vector<std::vector<std::string>> wanted(words.size());
  InputOptions input;
  Options options("relevo simulate [--standby NODE] [--kill NODE] [--delete CONSTRAINT] ...",
                  "What if: what the cluster would do, and where everything would be. All suppositions hold together. "
                  "Nothing is changed.");
  for (std::size_t i = 0; i < words.size(); ++i)
    options.values(fmt::format("--{}", words[i].name), std::string(words[i].subject), std::string(words[i].help),
                   wanted[i]);
  input.declare(options);
  options.words(0, 0);
  if (const auto end = options.parse_or_end(args)) return *end;

  auto read = read_input(input);
  if (!read) return print_error(read.error());
  const auto before = relevo::advice::positions(read->document, read->now);
  std::vector<std::string> supposed;
  for (std::size_t i = 0; i < words.size(); ++i)
    for (const auto& subject : wanted[i]) {
      if (const auto fits = check_property(words[i].what, subject); !fits) return print_error(fits.error());
      auto done = relevo::advice::suppose(read->document, {words[i].what, subject}, read->now);
      if (!done) return print_error(done.error());
      supposed.push_back(std::move(*done));
    }
  const auto settled = relevo::advice::settle(read->document, read->now, read->is_saved);
  if (!settled) return print_error(settled.error());
  const auto rows = compare(before, relevo::advice::positions(settled->document, read->now));
  if (!input.json) {
    print(supposed, rows, *settled);
    return exit_ok;
  }
  auto resources = json::array(), transitions = json::array();
  for (const auto& row : rows)
    resources.push_back(
        {{"resource", row.resource}, {"before", row.before}, {"after", row.after}, {"changes", row.changes()}});
  for (const auto& round : settled->rounds) transitions.push_back(data_of(round));
  print_json({{"supposed", supposed},
              {"resources", std::move(resources)},
              {"rests", settled->at_rest},
              {"transitions", std::move(transitions)}});
  return exit_ok;
}

}  // namespace relevo::cli::advice
