// Runs the program of `crm_mon --external-agent` for new operation results and fencing results.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "cli/compat/pacemaker/crm_mon/options.hpp"

namespace relevo::cli::crm_mon {

/// Finds new results by comparing each status with the previous one.
class ExternalAgent {
 public:
  /// `options` must outlive this object.
  explicit ExternalAgent(const Options& options) : options_(options) {}

  /// Runs the agent once for each new result, oldest first. The results in the first status are not new.
  /// Does nothing without --external-agent. An agent that runs for more than 30 seconds is killed.
  void report_new_results(const status::ClusterView& cluster);

 private:
  void run(const std::map<std::string, std::string>& variables) const;

  const Options& options_;
  std::optional<std::set<std::string>> known_;  ///< the keys of the results in the previous status
};

}  // namespace relevo::cli::crm_mon
