// Checks that `relevo explain`, given the snapshot of the DC, reports the starts and promotions that the DC executes.
#include <algorithm>

#include "common/message/codes/explain.hpp"
#include "resmgr/explain/explain.hpp"
#include "resmgr/explain/text.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

namespace verdicts = msg::explain;

/// Returns whether the verdict of `relevo explain` contradicts what the DC does with the instance on its assigned node.
bool contradicts(const UserMessage& verdict, bool dc_starts, bool dc_promotes) {
  const auto says = [&](std::initializer_list<MessageId> codes) {
    return std::ranges::any_of(codes, [&](MessageId code) { return !verdict.find(code).empty(); });
  };
  const bool denies_start = says({verdicts::stays_stopped, verdicts::stays_stopped_blocked, verdicts::start_blocked});
  const bool denies_promotion = denies_start || says({verdicts::promotion_blocked, verdicts::change_without_promotion});
  if ((denies_start && dc_starts) || (denies_promotion && dc_promotes)) return true;
  if (says({verdicts::change_blocked})) return false;
  return (!dc_starts && says({verdicts::starts, verdicts::moves, verdicts::restarts, verdicts::recovers})) ||
         (!dc_promotes && says({verdicts::promotes, verdicts::repromotes}));
}

}  // namespace

/// Runs after each step in which the DC has planned.
void World::check_explanations(const Host& host, const std::vector<controller::Activation>& planned) {
  // Long runs check a sample, as check_plan() does.
  if (++plans_ % 16 != 0 && scenario_.duration >= 1h) return;
  const auto snapshot = host.process->controller.snapshot();
  // The snapshot shows an attribute that was written on this node before the DC can plan with it.
  if (snapshot.has_local_state) return;
  const auto document = cib::Document::parse(snapshot.cib);
  if (!document) return violation(Check::controller_bug, "cannot read the CIB: " + document.error().reason.text());
  const auto run = explain::run_scheduler(
      *document, forecast::Conditions::of_cluster({wall(), 0s}, snapshot.holds, nullptr, {}, {}));
  if (!run) return violation(Check::controller_bug, "cannot plan: " + run.error().reason.text());
  count("explained plans");
  for (const auto& placement : run->plan.placements) {
    const std::string& instance = run->plan.resources[placement.resource].instance;
    const auto dc_executes = [&](bool promotion) {
      return std::ranges::any_of(planned, [&](const controller::Activation& one) {
        return one.instance == instance && one.promotes == promotion &&
               (placement.to == scheduler::no_entry || one.node == run->plan.nodes[placement.to].name);
      });
    };
    const bool starts = dc_executes(false), promotes = dc_executes(true);
    const auto verdict = explain::describe_change(run->plan, placement);
    if (!contradicts(verdict, starts, promotes)) continue;
    log("the CIB of the plan:\n{}", snapshot.cib);
    return violation(Check::explain_differs,
                     fmt::format("explain says '{}: {}', but the DC {} plans start={}, promote={}", instance, verdict,
                                 host.name, starts, promotes));
  }
}

}  // namespace relevo::sim
