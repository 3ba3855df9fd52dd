// The one sentence for people: what is missing, and what to do when it will not come.
#include <algorithm>

#include "common/message/codes/quorum.hpp"
#include "common/message/codes/witness.hpp"
#include "membership/quorum/quorum.hpp"

namespace relevo::quorum {

UserMessage Quorum::reason() const {
  if (!options_.configured) return msg::quorum::quorate(msg::quorum::no_provider());
  if (view_.waiting_for_all) {
    return msg::quorum::not_quorate(msg::quorum::waiting_for_all(sum(members_), sum(options_.votes)));
  }
  if (view_.quorate && bases_.is_two_node())
    return msg::quorum::quorate(msg::quorum::votes_two_node(view_.total_votes, view_.expected_votes));
  const auto with_device = view_.witness ? msg::witness::votes : msg::quorum::votes_with_arbiter;
  const auto votes = view_.device_vote
                         ? with_device(view_.total_votes, view_.expected_votes, view_.quorum)
                         : msg::quorum::votes(view_.total_votes, view_.expected_votes, view_.quorum);
  if (!view_.quorate) return msg::quorum::not_quorate(join_messages({votes, lack()}, "; "));
  if (witness_obstacle_.is(msg::witness::held_by)) return msg::quorum::quorate(join_messages({votes, witness_obstacle_}, "; "));
  if (view_.total_votes >= view_.quorum) return msg::quorum::quorate(votes);
  return msg::quorum::quorate(join_messages({votes, msg::quorum::has_tie_breaker()}, "; "));
}

/// What could still make it quorate, where the numbers alone do not say it.
UserMessage Quorum::lack() const {
  if (view_.witness && !view_.device_vote) return witness_obstacle_;
  if (view_.in_doubt) return msg::quorum::arbiter_undecided();
  if (view_.device_pending) return msg::quorum::arbiter_pending();
  const auto verdict = judge(bases_, present());
  if (verdict == Verdict::minority_of_deciders) {
    return unsure_.empty() ? msg::quorum::minority_of_last_partition() : msg::quorum::new_nodes_not_counted();
  }
  // Another file does not change what was decided with it; only the operator knows that the others will not come.
  if (bases_.latest().version < options_.version && bases_.expected() > configured_votes(options_))
    return msg::quorum::votes_of_earlier_configuration(std::max(view_.total_votes, 1U));
  if (options_.device && !device_alive_) return msg::quorum::arbiter_unreachable();
  if (options_.device && device_refused_) return msg::quorum::arbiter_refused();
  return {};
}

}  // namespace relevo::quorum
