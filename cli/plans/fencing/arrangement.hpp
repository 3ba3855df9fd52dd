// Decides which ways of fencing are safe for a cluster, and which one to recommend.
#pragma once

#include <string>
#include <vector>

#include "cli/plans/fencing/devices.hpp"
#include "cli/plans/fencing/existing.hpp"
#include "cli/plans/fencing/hosts.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::cli::fencing_plan {

/// The hosts, and what the cluster already has.
struct Situation {
  config::ClusterConfig config{};
  Hosts hosts{};
  std::vector<std::string> devices{};  ///< the IDs of the fence devices that work without a watchdog
  bool uses_watchdog = false;
  bool has_disk = false;        ///< watchdog fencing uses a shared disk
  bool ignores_quorum = false;  ///< no-quorum-policy=ignore
  ExistingDevices existing{};   ///< with their passwords in plain text
  std::vector<std::string> nodes_without_device{};
};

/// What the setup adds to a cluster. The default keeps what the cluster has.
struct Arrangement {
  const DeviceType* device = nullptr;
  bool watchdog = false;  ///< as the only method, or as the fallback of the devices
  bool softdog = false;   ///< load softdog on the hosts that have no watchdog
  bool disk = false;
  bool arbiter = false;
  bool witness = false;

  /// Returns whether the setup adds a quorum device.
  [[nodiscard]] bool adds_vote() const { return arbiter || witness; }
  bool operator==(const Arrangement&) const = default;
};

/// An arrangement that the user can select.
struct Offer {
  Arrangement arrangement;
  std::string reason{};  ///< why the findings favor it; empty if they do not
};

/// Returns the safe arrangements. The first one is the recommendation, if it has a reason.
[[nodiscard]] std::vector<Offer> offers_for(const Situation& situation);

/// Fails unless the cluster would fence safely with the arrangement, and one node could take over from the other.
Status check_arrangement(const Situation& situation, const Arrangement& arrangement);

/// Returns whether both nodes would keep quorum in a split, and would therefore fence each other.
[[nodiscard]] bool has_fence_race(const Situation& situation, const Arrangement& arrangement);

/// Returns the failures that the arrangement does not recover from.
[[nodiscard]] std::vector<UserMessage> limits_of(const Situation& situation, const Arrangement& arrangement);

/// Describes an arrangement in one sentence.
[[nodiscard]] std::string describe(const Situation& situation, const Arrangement& arrangement);

}  // namespace relevo::cli::fencing_plan
