// The score log. It records every contribution to a score with its cause, so that a placement can be
// explained. A score is exactly the sum of its contributions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/input/score_sum.hpp"

namespace relevo::scheduler {

/// The cause of a contribution. `cause` and `other` refer to the fields of Contribution.
enum class ScoreCause : std::uint8_t {
  location,             ///< The location constraint `cause`.
  not_opted_in,         ///< The cluster is opt-in, and no location constraint enables this node.
  exclusive_discovery,  ///< The resource has resource-discovery=exclusive on other nodes only.
  base_score,           ///< The `score` attribute of the node element.
  health,               ///< The health score of the node.
  stickiness,           ///< The instance is active on the node.
  failures,             ///< The fail count has reached migration-threshold, or an anonymous instance has on-fail=stop.
  cannot_run,           ///< A hard or fatal error, a failed stop, or a failure with on-fail=stop.
  ticket,               ///< The ticket of the ticket constraint `cause` is not granted, or is in standby.
  shutdown_lock,        ///< The instance is locked to another node.
  node_kind,            ///< The resource cannot run on this kind of node. See can_run_on_node_kind().
  failed_unfencing,     ///< See is_passed_over().
  provider_route,       ///< The provider routes the address to the node. See provider_preferences().
  provider_access,      ///< The node reaches the provider of the address. See provider_preferences().
  taken,                ///< A host outside the partition holds the virtual IP.
  primary,              ///< The placement of the primary `other`, through the colocation `cause` or a group or bundle.
  dependent,            ///< The weighted preference of the dependent `other`, through the colocation `cause`.
  member,               ///< The score of `other`, which is a child of this resource or a later member of its group.
  parent,               ///< The score of the group, clone or bundle `other` that contains this resource.
  agent,                ///< The promotion score that the agent has set.
  no_agent_score,       ///< The agent has set no promotion score.
  promote_failed,       ///< A promote has just failed.
  held,                 ///< The instance must be left where it is. Assignment::outcome has the reason.
  unavailable,  ///< The instance is not placed regardless of scores (Assignment::outcome), or the node is unavailable.
  occupied,     ///< Instances that were placed earlier have filled the node.
};

/// Selects the allocation score (`allocation`) or the promotion score (`promotion`).
enum class ScoreKind : std::uint8_t { allocation, promotion };

/// One term of the score of a resource on a node.
struct Contribution {
  ResourceIndex resource;  ///< The resource whose score this is.
  NodeIndex node;
  ScoreKind kind = ScoreKind::allocation;
  ScoreCause because = ScoreCause::location;
  Score score{};
  std::optional<std::uint32_t> number{};  ///< The instance number, or empty for all instances.
  std::optional<ResourceIndex> other{};   ///< The resource that the term comes from. See ScoreCause.
  std::uint32_t cause = 0;                ///< The index of the constraint, in the table that `because` implies.
};

/// All contributions, sorted by resource, question and node. Contributions of 0 are omitted.
class ScoreLog {
 public:
  ScoreLog() = default;
  explicit ScoreLog(std::vector<Contribution> contributions);

  /// Returns the contributions to the score of one instance on one node.
  [[nodiscard]] std::vector<Contribution> contributions(ResourceIndex resource, std::uint32_t number, NodeIndex node,
                                                        ScoreKind kind = ScoreKind::allocation) const;
  /// Returns the sum of those contributions.
  [[nodiscard]] Score total(ResourceIndex resource, std::uint32_t number, NodeIndex node,
                            ScoreKind kind = ScoreKind::allocation) const;
  [[nodiscard]] std::span<const Contribution> all() const { return contributions_; }

 private:
  std::vector<Contribution> contributions_;
};

}  // namespace relevo::scheduler
