// Checks that every decision of the scheduler can be explained. Each placement must follow from the scores, and each
// score must be the sum of its contributions. Each contribution and each action must name its cause.
//
//   check_reasons FOLDER [--names LIST]... [--arguments TSV]
//
// FOLDER is a directory of CIB files (NAME.xml). Each LIST is a file with one NAME per line. If no option is given, all
// CIBs are checked. TSV has tab-separated lines `NAME -t TIME`, which set the time as `crm_simulate -t` does.
// The exit status is 1 if a check fails or if no CIB was read.
#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/rules/date.hpp"
#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/scheduler/scheduler.hpp"

using namespace relevo;
using namespace relevo::scheduler;

namespace {

struct Tally {
  std::size_t scores = 0, places = 0, actions = 0;
  std::map<std::string, std::vector<std::string>> faults;  ///< the occurrences of each kind of fault
};

class Check {
 public:
  Check(std::string name, const cib::Document& document, WallTime now, Tally& tally)
      : name_(std::move(name)),
        facts_(read_cluster_state(document, now)),
        places_(place_resources(facts_)),
        tally_(tally) {}

  void run(const cib::Document& document, WallTime now) {
    for (std::uint32_t i = 0; i < facts_.instances.size(); ++i) {
      for (std::uint32_t n = 0; n < facts_.nodes.size(); ++n)
        for (const auto question : {ScoreKind::allocation, ScoreKind::promotion})
          check_score(facts_.instances[InstanceIndex(i)], NodeIndex(n), question);
      check_place(InstanceIndex(i));
    }
    const auto plan = scheduler::plan(document, now, {.holds = std::nullopt});
    if (!plan) return fault("no plan", plan.error().message);
    check_plan(*plan);
  }

 private:
  void fault(const std::string& kind, std::string_view where) {
    tally_.faults[kind].push_back(fmt::format("{}: {}", name_, where));
  }

  /// Recomputes a score and compares it with the scheduler's total. -INFINITY takes precedence over INFINITY, which
  /// takes precedence over the sum of the finite scores.
  void check_score(const Instance& instance, NodeIndex node, ScoreKind question) {
    std::int64_t plain = 0;
    bool banned = false, bound = false;
    const auto where = fmt::format("{} on {}", instance.name, facts_.nodes[node].name);
    for (const auto& one : places_.score_log.contributions(instance.resource, instance.number, node, question)) {
      banned = banned || one.score.is_minus_infinity();
      bound = bound || one.score.is_plus_infinity();
      plain += one.score.value;
      if (!names_its_cause(one)) fault(fmt::format("a contribution ({}) without its cause", int(one.because)), where);
    }
    const auto sum = banned  ? -Score::infinity
                     : bound ? Score::infinity
                             : int(std::clamp<std::int64_t>(plain, -Score::infinity, Score::infinity));
    const auto total = places_.score_log.total(instance.resource, instance.number, node, question);
    if (total.value != sum) fault("contributions that do not add up", where);
    ++tally_.scores;
  }

  [[nodiscard]] bool names_its_cause(const Contribution& one) const {
    switch (one.because) {
      case ScoreCause::location:
        return one.cause < facts_.locations.size();
      case ScoreCause::ticket:
        return one.cause < facts_.ticket_constraints.size();
      case ScoreCause::primary:
      case ScoreCause::dependent:
      case ScoreCause::member:
      case ScoreCause::parent:
        return one.other.has_value();
      default:
        return true;
    }
  }

  /// Checks that a placement follows from the scores. These may be the scores of the first group member or the clone.
  void check_place(InstanceIndex at) {
    const auto& place = places_.assignments[at];
    const auto& instance = facts_.instances[at];
    ++tally_.places;
    if (place.outcome == Outcome::best && place.assigned) {
      // A part of a bundle is placed with its replica.
      const bool is_part = facts_.resources[instance.resource].part != BundlePart::none;
      const auto resource = is_part ? instance.resource : place.chosen_by.value_or(instance.resource);
      const auto score = [&](NodeIndex node) { return places_.score_log.total(resource, instance.number, node); };
      if (score_alone(resource, instance.number, *place.assigned).value < 0)
        fault("a place with a negative score", instance.name);
      if (place.decided_by == Decision::none) fault("a place that nothing decided", instance.name);
      for (std::uint32_t n = 0; n < facts_.nodes.size(); ++n) {
        const bool is_other = NodeIndex(n) != *place.assigned && places_.nodes[NodeIndex(n)].available;
        if (is_other && !is_part && facts_.resources[instance.resource].clone.max == 1 &&
            place.decided_by != Decision::capacity && facts_.options.strategy == Strategy::plain &&
            score(NodeIndex(n)) > score(*place.assigned))
          fault("a place although another node has the higher score", instance.name);
      }
    }
    const bool has_cause = place.outcome != Outcome::primary_stopped && place.outcome != Outcome::member_stopped;
    if (!has_cause && !place.because_of) fault("stopped because of something that is not named", instance.name);
    if (place.outcome == Outcome::undecided && !place.assigned) fault("stopped for no reason", instance.name);
  }

  /// Returns the score without the colocation preferences, which cannot ban a node. Of the colocation contributions,
  /// only -INFINITY from a primary resource is counted.
  [[nodiscard]] Score score_alone(ResourceIndex resource, std::uint32_t copy, NodeIndex node) const {
    ScoreSum sum;
    for (const auto& one : places_.score_log.contributions(resource, copy, node)) {
      const bool is_finite = !one.score.is_minus_infinity();
      if (one.because != ScoreCause::dependent && (one.because != ScoreCause::primary || !is_finite))
        sum.add(one.score);
    }
    return sum.score();
  }

  void check_reason(const Plan& plan, const Because& because, bool is_needed, const std::string& where) {
    const auto text = text_of(plan, because);
    if (text.empty() && is_needed) fault("no reason", where);
    if (text.find("another resource") != std::string::npos) fault("a reason that names nothing", where);
  }

  /// Checks that placements and actions have a reason. An ordinary start needs none. Neither do the tasks in `plain`,
  /// or an action that is already explained by the placement of its resource.
  void check_plan(const Plan& plan) {
    static const std::set<Task> plain = {Task::probe,  Task::monitor, Task::cancel,
                                         Task::notify, Task::forget,  Task::shutdown};
    std::map<std::uint32_t, Verdict> verdicts;
    for (const auto& placement : plan.placements) {
      verdicts[placement.resource] = placement.verdict;
      if (placement.verdict == Verdict::leave) continue;
      const bool is_wanted = placement.because.why == Why::wanted && !placement.blocked;
      check_reason(plan, placement.because, !is_wanted,
                   fmt::format("{} {}{}", word(placement.verdict), plan.resources[placement.resource].instance,
                               placement.blocked ? " (blocked)" : ""));
    }
    for (const auto& action : plan.actions) {
      if (action.task == Task::milestone) continue;
      ++tally_.actions;
      const auto verdict = verdicts.find(action.resource);
      const bool is_told = verdict != verdicts.end() && verdict->second != Verdict::leave;
      const bool is_wanted = action.because.why == Why::wanted && action.runnable;
      check_reason(plan, action.because, !is_wanted && !is_told && !plain.contains(action.task),
                   operation_key(plan, action));
    }
  }

  std::string name_;
  ClusterState facts_;
  PlacementResult places_;
  Tally& tally_;
};

/// Returns the time `wanted` if it is a valid date, otherwise the CIB's execution-date, otherwise a fixed time.
WallTime time_of(const cib::Document& document, const std::string& wanted) {
  if (const auto date = rules::parse_date(wanted); !wanted.empty() && date) return *date;
  return WallTime{parse_int(xml::attribute_or(document.root(), "execution-date")).value_or(1'700'000'000)};
}

std::vector<std::string> lines_of(const std::string& path) {
  const auto text = io::read_file(path);
  if (!text) fmt::print(stderr, "{}\n", text.error().message);
  return text ? split(*text, '\n') : std::vector<std::string>();
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  std::vector<std::string> names;
  std::map<std::string, std::string> times;
  for (std::size_t i = 1; i + 1 < words.size(); i += 2) {
    for (const auto& line : lines_of(words[i + 1])) {
      const auto fields = split(line, '\t');
      if (words[i] == "--names" && !line.empty()) names.push_back(line);
      if (words[i] == "--arguments" && fields.size() == 3 && fields[1] == "-t") times[fields[0]] = fields[2];
    }
  }
  std::error_code unreadable;
  if (words.size() == 1)
    for (const auto& entry : std::filesystem::directory_iterator(words[0], unreadable))
      if (entry.path().extension() == ".xml") names.push_back(entry.path().stem());
  Tally tally;
  std::size_t read = 0;
  for (const auto& name : names) {
    const auto text = io::read_file(fmt::format("{}/{}.xml", words[0], name));
    const auto document = text ? cib::Document::parse(*text) : pass(text.error());
    if (!document) {
      tally.faults["cannot be read"].push_back(document.error().message);
      continue;
    }
    ++read;
    const auto now = time_of(*document, times[name]);
    Check(name, *document, now, tally).run(*document, now);
  }
  for (const auto& [kind, where] : tally.faults) {
    fmt::print("{:5} {}\n", where.size(), kind);
    for (std::size_t i = 0; i < std::min<std::size_t>(where.size(), 5); ++i) fmt::print("        {}\n", where[i]);
  }
  fmt::print("{} clusters: {} scores, {} places, {} actions, {} kinds of faults\n", read, tally.scores, tally.places,
             tally.actions, tally.faults.size());
  return read == 0 || !tally.faults.empty() ? 1 : 0;
}
