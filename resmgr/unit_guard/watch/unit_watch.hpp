// Compares the units of this node with what the cluster expects. It decides what the status shows, and which resources
// may have a second copy. resmgr/daemon/unit_keeper collects the facts.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"

namespace relevo::unit_guard {

/// What is known about one main unit and its members on this node.
struct UnitFacts {
  bool is_running = false;   ///< a member is not stopped
  bool is_expected = false;  ///< the cluster counts the resource as active on this node
  bool has_permission = false, has_override = false;
  bool awaits_upgrade = false;
  bool has_guard_failed = false;
};

/// Reports a finding only after it has lasted, because systemd and the cluster learn of a change at different times.
class UnitWatch {
 public:
  struct Output {
    std::string notice;               ///< the value of cib::unit_notice; empty if there is nothing to report
    std::vector<std::string> copies;  ///< the units that run without the cluster's knowledge and without an override
    std::vector<std::string> manual_copies;  ///< the same with an override
    std::optional<Instant> due;              ///< when the next finding will have lasted long enough
  };
  /// Judges the facts by main unit.
  [[nodiscard]] Output step(const std::map<std::string, UnitFacts>& units, Instant now);

 private:
  std::map<std::string, Instant> since_;  ///< by the words of the notice
};

}  // namespace relevo::unit_guard
