// The input and the result of one isolated start. They pass between processes of one host as JSON.
#pragma once

#include <map>

#include "cli/hostd/protocol/codec.hpp"
#include "cli/plans/files/tree.hpp"
#include "resmgr/takeover/observations.hpp"

namespace relevo::takeover {

[[nodiscard]] inline nlohmann::json to_wire(Obstacle obstacle) { return static_cast<int>(obstacle); }
inline void from_wire(const nlohmann::json& in, Obstacle& obstacle) {
  obstacle = static_cast<Obstacle>(cli::hostd::decode<std::uint8_t>(in));
}

}  // namespace relevo::takeover

namespace relevo::cli::trial {

using takeover::Obstacle;
using Strings = std::vector<std::string>;

/// The start of one resource.
struct Step {
  std::string resource{};
  Strings units{};  ///< the members of a `systemd:` resource; empty for an OCF agent
  std::string provider{}, type{};
  std::map<std::string, std::string> parameters{};
  std::int64_t timeout_ms = 0;
  RELEVO_WIRE(resource, units, provider, type, parameters, timeout_ms)
};

/// What to start.
struct Order {
  std::vector<Step> steps{};
  Strings stopped_units{};  ///< a start of one of these on the host cancels the trial
  Strings mount_points{};   ///< of the cluster's file systems
  Strings host_entries{};   ///< further lines for /etc/hosts
  std::int64_t time_limit_ms = 0;
  std::uint64_t memory_limit = 0;    ///< in bytes, including the files that the trial writes
  std::size_t overlap = 1;           ///< how many trials share the limits of the node
  bool is_expected_to_fail = false;  ///< the previous trial has failed for want of another host
  files::Snapshot files{};           ///< these replace the files of the host in their scope
  RELEVO_WIRE(steps, stopped_units, mount_points, host_entries, time_limit_ms, memory_limit, overlap, files)
};

/// What has happened. The trial has passed if `reason` is empty.
struct Outcome {
  Obstacle obstacle = Obstacle::none;
  UserMessage reason{};
  std::string failed_resource{};
  bool sought_peers = false;  ///< a process has tried to reach another host
  Strings queried_names{};    ///< in DNS
  Strings journal{};
  std::map<std::string, Strings> loaded{};  ///< the programs and libraries, by resource
  RELEVO_WIRE(obstacle, reason, failed_resource, sought_peers, queried_names, journal, loaded)
};

/// Returns the limit on the processes and threads of a trial.
[[nodiscard]] inline std::size_t max_tasks(const Order& order) { return 2048 / order.overlap; }

}  // namespace relevo::cli::trial
