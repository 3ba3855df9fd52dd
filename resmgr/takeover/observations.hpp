// What a node publishes beside the results of its static checks: its starts, and other findings of `relevo doctor`.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "resmgr/takeover/checks.hpp"
#include "resmgr/takeover/data_paths.hpp"

namespace relevo::takeover {

/// What the latest start of a resource on a node has shown. Other nodes read these numbers, so they must not change.
enum class StartState : std::uint8_t {
  none = 0,
  started = 1,
  trial_passed = 2,
  outdated = 3,  ///< a start has succeeded, but the files of the resource have changed since
  start_failed = 4,
  trial_failed = 5,
};

/// Why a trial start has no result. These numbers must not change either.
enum class Obstacle : std::uint8_t {
  none = 0,
  no_isolation = 1,
  storage = 2,  ///< the resource uses storage that a trial must not touch
  limit = 3,
  agent = 4,  ///< the resource is neither a unit, a virtual IP nor a health check
  selinux = 5,
  cancelled = 6,
};

/// The starts of one resource on one node. resmgr/takeover/start_rules.hpp has the rules.
struct StartEvidence {
  StartState state = StartState::none;
  std::int64_t at = 0;  ///< when `state` was found, in seconds since 1970
  Obstacle obstacle = Obstacle::none;
  Checks covered = 0;                     ///< the inconclusive static checks that this start replaces
  bool has_passed = false;                ///< a trial has passed at some time
  bool has_passed_without_peers = false;  ///< one has passed although it tried in vain to reach another host
  bool has_failed = false;                ///< the latest trial with a result has failed
  bool sought_peers = false;              ///< that trial has tried to reach another host
  bool operator==(const StartEvidence&) const = default;
};

/// Ports that a firewall closes to the clients of a resource.
struct ClosedRange {
  std::string resource, protocol;  ///< the protocol is `TCP` or `UDP`
  std::uint64_t first = 0, last = 0;
  auto operator<=>(const ClosedRange&) const = default;
};

/// The observations of one node. A key is the result of record_key().
struct Observations {
  std::map<std::uint32_t, StartEvidence> starts;
  std::set<std::pair<std::uint32_t, std::string>> failed_queries;  ///< the key of a fence device, and its target
  std::map<std::string, std::string> storage_failures;             ///< the ID of the check, by resource
  std::set<ClosedRange> closed_ports;
  DataPaths data{};  ///< see resmgr/takeover/local_data.hpp
  bool operator==(const Observations&) const = default;
};

/// Returns words that earlier releases skip, with the findings first. Only the word of a finding has a colon.
[[nodiscard]] std::string encode_observations(const Observations& observations, std::size_t max_size);
/// Reads those words from the published results, and skips all others.
[[nodiscard]] Observations decode_observations(std::string_view text);

}  // namespace relevo::takeover
