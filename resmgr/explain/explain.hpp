// Explains the placement of a resource: each node's score, each contribution with its constraint, and the deciding
// factor. The results are structured values, from which `relevo explain` builds its output (docs/guide/explain.md).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/explain/remedy.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/model/holds.hpp"
#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::explain {

/// One contribution to a node's score.
struct Reason {
  std::string_view cause;  ///< a stable category, such as `colocation` or `stickiness`
  scheduler::Score score;
  std::string constraint;  ///< the ID of the constraint, if a constraint is the cause
  std::string subject;     ///< the constraint, ticket or other resource that the contribution refers to
  UserMessage message;     ///< for example `colocation web-with-db with db, which is on n1`
};

/// The score of one node for the resource.
struct NodeExplanation {
  std::string node;
  scheduler::Score score;
  std::vector<Reason> reasons;
  UserMessage unusable;  ///< why the node can run no resources, such as `is in standby`; otherwise empty
  bool chosen = false, runs_here = false;
  /// The changes that would move the resource to this node. Empty for the chosen node, and if no search was made.
  std::optional<Remedy> remedy{};
};

/// The explanation for one primitive or one clone instance.
struct Explanation {
  scheduler::InstanceIndex instance;
  std::string resource;          ///< the display name: `web`, `web:0`
  UserMessage verdict;           ///< the planned change: `it stays on n1`, `it moves from n1 to n2`
  UserMessage decided_by;        ///< the deciding factor: `the only node that can run it`
  UserMessage decision_details;  ///< the same with node and scores: `n1: the highest score (150; next: n2 with 0)`
  std::string_view role = "Stopped", next_role = "Stopped";
  scheduler::Outcome outcome = scheduler::Outcome::undecided;
  std::vector<UserMessage> failures;  ///< with the exit reason: `monitor on n1 said: not running (7): process died`
  std::vector<UserMessage> blocked_actions;     ///< blocked actions: `web_start_0 on n1: unrunnable db start`
  UserMessage hold_remedy;                      ///< how to end the hold that blocks the actions; it can be empty
  std::optional<scheduler::Score> promotion{};  ///< the promotion score on the chosen node
  std::vector<Reason> promotion_reasons;
  std::vector<NodeExplanation> nodes;  ///< the chosen node first, then usable nodes by descending score
};

/// The scheduler's input and results, computed once for all explanations. The document must outlive this object.
struct SchedulerRun {
  const cib::Document& document;
  forecast::Conditions conditions;
  scheduler::ClusterState cluster;
  scheduler::PlacementResult placement;
  scheduler::Plan plan;
};
/// Reads the CIB and computes the placement and the plan.
Result<SchedulerRun> run_scheduler(const cib::Document& document, const forecast::Conditions& conditions);

/// Returns an explanation for each instance of each primitive in `resource`, without remedies. `resource` may also name
/// one clone instance. Fails with not_found if there is no such resource.
Result<std::vector<Explanation>> explain(const SchedulerRun& scheduler_run, std::string_view resource);
/// Explains only the scores, without a plan. `verdict` and `blocked_actions` stay empty.
[[nodiscard]] std::vector<Explanation> explain(const scheduler::ClusterState& cluster,
                                               const scheduler::PlacementResult& placement,
                                               scheduler::ResourceIndex resource);

/// Adds a remedy for each node that was not chosen, or only for `node`. In a large cluster, the number of searches is
/// limited, and the remaining nodes get none.
void add_remedies(const SchedulerRun& scheduler_run, std::vector<Explanation>& explanations,
                  std::string_view node = {});

/// Returns the text that `relevo explain` prints. If `node` is set, the other nodes are omitted.
[[nodiscard]] std::string text_of(const Explanation& explanation, std::string_view node = {});

}  // namespace relevo::explain
