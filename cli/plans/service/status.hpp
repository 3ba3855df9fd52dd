// The status of the services, as `relevo service list` and the web UI show it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "cli/plans/service/configuration.hpp"
#include "resmgr/file_sync/reports.hpp"
#include "resmgr/procedure/observation.hpp"
#include "resmgr/takeover/local_data.hpp"
#include "resmgr/takeover/mirrors.hpp"

namespace relevo::cli::service {

/// The status of one service.
struct ServiceStatus {
  Service service;
  /// `running`; `degraded` if the unit runs with the address, but another resource or instance does not; `disabled` if
  /// the unit has target-role=Stopped; and otherwise `stopped`.
  std::string state;
  std::string node;                                 ///< the node that holds the address, or empty
  std::vector<std::string> unit_nodes;              ///< the nodes on which the unit runs
  std::string stopped_resource;                     ///< the first resource that does not run where it should, or empty
  std::optional<takeover::LocalData> local_data{};  ///< the data that does not move with the service
  /// The units on `node` that a package upgrade has stopped. The cluster counts them as running, and so does `state`.
  std::vector<std::string> waiting_units{};
  std::vector<file_sync::NodeRevision> revisions{};  ///< of the declared files
  std::optional<takeover::Mirror> mirror{};

  /// Returns the state for a person to read.
  [[nodiscard]] std::string state_text() const {
    return waiting_units.empty() ? state : "waiting for a package upgrade";
  }
};

/// Returns the status of one service.
[[nodiscard]] ServiceStatus status_of(const procedure::Observation& state, const Service& service);
/// Returns the status of all services.
[[nodiscard]] std::vector<ServiceStatus> list_services(const cib::Document& document, LocalTime now);

/// Returns one element of the output of `relevo service list --json`.
[[nodiscard]] nlohmann::json to_json(const ServiceStatus& status);
/// Returns the text output: one line for the service, followed by one for each option.
[[nodiscard]] std::vector<std::string> status_lines(const ServiceStatus& status);

}  // namespace relevo::cli::service
