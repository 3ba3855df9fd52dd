// The messages with which an addition or an update describes its work.
#pragma once

#include "cli/plans/service/node_protocol.hpp"
#include "cli/plans/service/status.hpp"

namespace relevo::cli::service {

/// Collects the messages for the next step of a procedure.
struct Summary {
  std::vector<UserMessage> info, warnings;
  Names reported_data{};  ///< the paths that add_local_data() has reported

  /// Adds the warnings of the nodes, each with the name of its node.
  void add_node_warnings(const NodeReports& reports);
  /// Warns about the data that does not move. It skips the paths that an earlier call has reported.
  void add_local_data(const std::string& service, const std::vector<std::string>& paths);
  /// Adds the results of the trial starts.
  void add_trials(const NodeReports& reports);
  /// Describes the members and the timeouts of each unit, and names the required units that no resource manages.
  void add_units(const cib::Document& document, const Service& service, const UnitSets& sets);
  /// Warns if an update restarts the service, or moves it to `next_node`.
  void add_disruption(const ServiceStatus& current, const Definition& wanted, const std::string& next_node);
  /// Lists what an update has added and removed.
  void add_differences(const Definition& before, const Definition& after);
  /// Says where the service runs and answers. `bind_advice` is the result of nonlocal_bind_advice().
  void add_result(const ServiceStatus& status, const NodeReport& active, const UserMessage& bind_advice);
  /// Returns the blocked ports that a health check names, and those of a node on which all ports are blocked.
  /// The others only cause a warning, because a firewall may close them on purpose.
  [[nodiscard]] UserMessage judge_blocked_ports(const Definition& wanted, const NodeReport& active,
                                                const NodeReports& reports);
};

/// Returns a message for each owner of shared data whose numeric IDs differ between the nodes.
[[nodiscard]] std::vector<UserMessage> owner_differences(const NodeReports& reports);

}  // namespace relevo::cli::service
