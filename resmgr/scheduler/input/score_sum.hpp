// Adds scores so that the result does not depend on the order of the terms.
#pragma once

#include <algorithm>
#include <cstdint>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// A sum of scores that does not depend on the order of its terms.
///
/// -INFINITY overrides everything else, and INFINITY overrides all finite terms. Finite terms are added exactly, and
/// only the result is limited to the valid range.
class ScoreSum {
 public:
  constexpr void add(Score score) {
    if (score.is_minus_infinity())
      ++bans_;
    else if (score.is_plus_infinity())
      ++infinities_;
    else
      finite_ += score.value;
  }
  constexpr void add(const ScoreSum& other) {
    finite_ += other.finite_;
    bans_ += other.bans_;
    infinities_ += other.infinities_;
  }
  /// Subtracts a sum that was added before.
  constexpr void subtract(const ScoreSum& other) {
    finite_ -= other.finite_;
    bans_ -= other.bans_;
    infinities_ -= other.infinities_;
  }
  [[nodiscard]] constexpr Score score() const {
    if (bans_ > 0) return Score(-Score::infinity);
    if (infinities_ > 0) return Score(Score::infinity);
    return Score(static_cast<int>(std::clamp<std::int64_t>(finite_, -Score::infinity, Score::infinity)));
  }

 private:
  std::int64_t finite_ = 0;
  std::int32_t bans_ = 0, infinities_ = 0;  ///< The numbers of -INFINITY and INFINITY terms.
};

}  // namespace relevo::scheduler
