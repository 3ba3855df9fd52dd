// Measures for `relevo drill` how long a service does not answer.
#pragma once

#include <memory>
#include <string>

#include "cli/hostd/protocol/handlers.hpp"

namespace relevo::cli::hostd {

/// Runs one probe at a time. It has a thread of its own, because a busy event loop would lengthen the measured gap.
class DrillProbe {
 public:
  DrillProbe() = default;
  ~DrillProbe();
  DrillProbe(const DrillProbe&) = delete;
  DrillProbe& operator=(const DrillProbe&) = delete;

  /// A probe that is not read for a minute stops by itself.
  void add_handlers(Handlers& handlers);

 private:
  void start(const Probe& probe, const Respond<ProbeCounts>& respond);
  void read(bool stops, const Probe& probe, const Respond<ProbeCounts>& respond);

  struct Run;
  std::string id_;
  std::shared_ptr<Run> run_;  ///< shared with the thread
};

}  // namespace relevo::cli::hostd
