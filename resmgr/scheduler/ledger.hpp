// The score log ("ledger"). It records every contribution to a score with its cause, so that a placement can be
// explained. A score is exactly the sum of its contributions.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "resmgr/scheduler/facts.hpp"

namespace relevo::scheduler {

/// The cause of a contribution. `cause` and `other` refer to the fields of Contribution.
enum class ScoreCause : std::uint8_t {
  location,        ///< The location constraint `cause`.
  not_opened,      ///< The cluster is opt-in, and no location constraint enables this node.
  not_discovered,  ///< The resource has resource-discovery=exclusive on other nodes only.
  base_score,      ///< The `score` attribute of the node element.
  health,          ///< The health score of the node.
  stickiness,      ///< The instance is active on the node.
  failures,        ///< The fail count has reached migration-threshold, or an anonymous instance has on-fail=stop.
  cannot_run,      ///< A hard or fatal error, a failed stop, or a failure with on-fail=stop.
  ticket,          ///< The ticket of the ticket constraint `cause` is not granted, or is in standby.
  shutdown_lock,   ///< The instance is locked to another node.
  kind_of_node,    ///< The resource cannot run on this kind of node. See suits().
  leader,          ///< The placement of the primary `other`, through the colocation `cause` or a group or bundle.
  follower,        ///< The weighted preference of the dependent `other`, through the colocation `cause`.
  member,          ///< The score of `other`, which is a child of this resource or a later member of its group.
  whole,           ///< The score of the group, clone or bundle `other` that contains this resource.
  agent,           ///< The promotion score that the agent has set.
  no_agent_score,  ///< The agent has set no promotion score.
  not_promoted,    ///< A promote has just failed.
  stays,           ///< The instance must be left where it is. Place::outcome has the reason.
  no_place,        ///< The instance is not placed regardless of scores (Place::outcome), or the node is unavailable.
  occupied,        ///< Instances that were placed earlier have filled the node.
};

/// Selects the allocation score (`place`) or the promotion score (`promotion`).
enum class Question : std::uint8_t { place, promotion };

/// A sum of scores that does not depend on the order of its terms.
///
/// -INFINITY overrides everything else, and INFINITY overrides all finite terms. Finite terms are added exactly, and
/// only the result is limited to the valid range.
class Sum {
 public:
  constexpr void add(Score score) {
    if (score.is_minus_infinity())
      ++bans_;
    else if (score.is_plus_infinity())
      ++musts_;
    else
      plain_ += score.value;
  }
  constexpr void add(const Sum& other) {
    plain_ += other.plain_;
    bans_ += other.bans_;
    musts_ += other.musts_;
  }
  /// Subtracts a sum that was added before.
  constexpr void take(const Sum& other) {
    plain_ -= other.plain_;
    bans_ -= other.bans_;
    musts_ -= other.musts_;
  }
  [[nodiscard]] constexpr Score score() const {
    if (bans_ > 0) return Score(-Score::infinity);
    if (musts_ > 0) return Score(Score::infinity);
    return Score(static_cast<int>(std::clamp<std::int64_t>(plain_, -Score::infinity, Score::infinity)));
  }

 private:
  std::int64_t plain_ = 0;
  std::int32_t bans_ = 0, musts_ = 0;  ///< The numbers of -INFINITY and INFINITY terms.
};

/// One term of the score of a resource on a node.
struct Contribution {
  ResourceIndex resource;  ///< The resource whose score this is.
  NodeIndex node;
  Question question = Question::place;
  ScoreCause because = ScoreCause::location;
  Score score{};
  std::optional<std::uint32_t> copy{};   ///< The instance number, or empty for all instances.
  std::optional<ResourceIndex> other{};  ///< The resource that the term comes from. See ScoreCause.
  std::uint32_t cause = 0;               ///< The index of the constraint, in the table that `because` implies.
};

/// All contributions, sorted by resource, question and node. Contributions of 0 are omitted.
class Ledger {
 public:
  Ledger() = default;
  explicit Ledger(std::vector<Contribution> contributions);

  /// Returns the contributions to the score of one instance on one node.
  [[nodiscard]] std::vector<Contribution> contributions(ResourceIndex resource, std::uint32_t copy, NodeIndex node,
                                                        Question question = Question::place) const;
  /// Returns the sum of those contributions.
  [[nodiscard]] Score total(ResourceIndex resource, std::uint32_t copy, NodeIndex node,
                            Question question = Question::place) const;
  [[nodiscard]] std::span<const Contribution> all() const { return contributions_; }

 private:
  std::vector<Contribution> contributions_;
};

}  // namespace relevo::scheduler
