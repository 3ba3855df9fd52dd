// Turns the results of the health checks into log notes, one for each change.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "common/base/note.hpp"
#include "resmgr/check_results/results.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::check_results {

/// Remembers which failures it has reported. A failure ends only when the check passes or is removed, so a restart of
/// the tracker and a repeated start of a service's check add no note.
class ChangeReporter {
 public:
  /// Returns false if update() would return nothing. This is much faster than reading the results.
  [[nodiscard]] bool needs_update(const cib::Document& document) const;
  /// Returns the notes about the checks of `local_node`, and about the checks that fail on every node.
  [[nodiscard]] Notes update(const CheckResults& results, const std::string& local_node);
  /// Returns the value that `kept_answers_attribute` must have on that node after update(), or nothing to delete it.
  [[nodiscard]] std::optional<std::string> kept_answers(const CheckResults& results,
                                                        const std::string& local_node) const;

 private:
  void report_local_changes(const CheckResults& results, const std::string& node, Notes& notes);
  void report_common_changes(const CheckResults& results, Notes& notes);

  std::set<std::string> failing_here_;                                ///< by check
  std::set<std::pair<std::string, std::string>> failing_everywhere_;  ///< by resource and check
};

}  // namespace relevo::check_results
