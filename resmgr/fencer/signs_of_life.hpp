// Compares a power device's answer with the signs of life of its target (rule P10 in docs/internals/safety.md).
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "common/base/sign_of_life.hpp"

namespace relevo::fencer {

/// The answer of the power devices of one level.
struct PowerClaim {
  enum class Kind : std::uint8_t {
    is_off,        ///< the answer to `status`
    switched_off,  ///< the success of `off`
    rebooted,      ///< the success of `reboot`, or of `off` and `on`
  };
  Kind kind = Kind::is_off;
  Instant called_at, answered_at;
};

/// The result of the comparison.
struct Judgment {
  enum class Kind : std::uint8_t {
    holds,         ///< the node has fallen silent, or has rebooted
    undecided,     ///< the node was heard too recently to tell
    superseded,    ///< the node is running, but it may have booted after a true answer
    contradicted,  ///< the node has been running since before the call
  };
  Kind kind = Kind::holds;
  Instant due{};  ///< when an undecided claim holds, unless another sign arrives
};

/// The latest sign of each source for one node.
class SignsOfLife {
 public:
  /// Records a sign that arrives at `now`.
  void add(const SignOfLife& sign, Instant now);
  /// Judges the claim by the signs so far.
  [[nodiscard]] Judgment judge(const PowerClaim& claim, Instant now) const;
  /// Returns whether any source has heard the node at `time` or later, or just before it.
  [[nodiscard]] bool was_heard_since(Instant time) const;

 private:
  /// A time without echo replies.
  struct Gap {
    Instant began;
    Duration probed;  ///< less than its length if this node has paused
  };
  struct Series {
    Instant first, last;  ///< the node was heard without a gap between these
    Duration period;
    Duration unanswered{};     ///< how long the node has been probed since `last`
    std::optional<Gap> gap{};  ///< the one that ended at `first`
  };
  std::map<SignOfLife::Source, Series> sources_;
  std::optional<Instant> first_report_;  ///< a watch begins by reporting the signs from before it
};

}  // namespace relevo::fencer
