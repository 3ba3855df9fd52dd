// Measures for `relevo drill` how long a service does not answer.
#pragma once

#include <memory>
#include <string>

#include "cli/hostd/core/reply.hpp"

namespace relevo::cli::hostd {

/// Runs one probe at a time. It has a thread of its own, because a busy event loop would lengthen the measured gap.
class DrillProbe {
 public:
  DrillProbe() = default;
  ~DrillProbe();
  DrillProbe(const DrillProbe&) = delete;
  DrillProbe& operator=(const DrillProbe&) = delete;

  /// Handles a request with an `id` and the `action` start, read or stop. A start also has a `target`.
  ///
  /// The reply has `successes`, and `gap_ms`, which is the longest time between two of them.
  /// A probe that is not read for a minute stops by itself.
  [[nodiscard]] Reply serve(const nlohmann::json& request);

 private:
  struct Run;
  std::string id_;
  std::shared_ptr<Run> run_;  ///< shared with the thread
};

}  // namespace relevo::cli::hostd
