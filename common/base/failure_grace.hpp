// How long the resource manager tolerates a silent node. The membership daemon derives it from cluster.conf.
#pragma once

#include <chrono>

#include "common/base/time.hpp"

namespace relevo {

/// Virtual machines pause and switches reconverge for less than this.
inline constexpr Duration default_failure_grace = std::chrono::seconds(3);

/// The grace period, as the membership daemon reports it to the resource manager.
struct FailureGrace {
  /// How long a node must be silent before it is fenced, and before a minority stops its resources.
  Duration total = default_failure_grace;
  /// The part of `total` that may still be ahead when the membership layer reports the loss.
  Duration after_detection = default_failure_grace;
  /// `token` is set, so the grace also applies while fencing is off.
  bool without_fencing = false;
  bool operator==(const FailureGrace&) const = default;
};

}  // namespace relevo
