// The facts about the cluster from which the notifier decides, apart from the event history.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "resmgr/forecast/readiness.hpp"
#include "resmgr/notifier/state.hpp"

namespace relevo::notifier {

/// Why the failover of a service is not ready.
enum class Shortfall : std::uint8_t {
  none,
  inherited,  ///< the cause is another service, which is reported itself, or the verdict is `unknown`
  unproven,   ///< evidence is missing or outdated. The scheduled checks and trials normally restore it
  no_target,  ///< no other node may run the service, or the others would have no quorum
  defect,     ///< a check or a trial has found a fault
};

/// Classifies the verdict and the reason of one service.
[[nodiscard]] Shortfall shortfall_of(const forecast::Readiness& readiness);

/// One service that the administrator wants to run.
struct Service {
  Names nodes;           ///< where it runs, or is promoted if it has roles. It is down if there are none
  bool is_held = false;  ///< it is banned from a node, so the lack of a target is intended
};

/// The cluster at one moment, as the DC sees it.
struct Observation {
  std::int64_t now_ms = 0;
  std::string local_node;
  bool has_quorum = true;
  bool is_idle = true;
  bool is_updating = false;       ///< `relevo cluster update` is running
  bool has_planned_work = false;  ///< a node is in standby or in maintenance mode, or is shutting down
  Names online_nodes, offline_nodes;
  std::map<std::string, Service> services;
  Names configured;  ///< all services, including those that are disabled or unmanaged
  std::map<std::string, forecast::Readiness> readiness;  ///< of the active services
};

/// Fills in what the CIB shows. The caller sets `now_ms`, `local_node`, `has_quorum`, `is_idle` and `is_updating`.
[[nodiscard]] Observation observe(const cib::Document& document, const forecast::Conditions& conditions);

}  // namespace relevo::notifier
