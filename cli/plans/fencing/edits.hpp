// The changes that `relevo fencing setup` makes to the CIB.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "cli/plans/fencing/devices.hpp"
#include "common/base/time.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::cli::fencing_plan {

/// Returns the encrypted form of a device's password.
using Encrypt = std::function<Result<std::string>(pugi::xml_node device, const std::string& password)>;

/// The first change, which comes before fencing is enabled.
struct DeviceChange {
  Devices devices{};  ///< without a type, the cluster keeps its devices
  Encrypt encrypt{};
  std::string preferred_node{};                ///< wins a fence race; empty if there is none to decide
  std::vector<std::string> obsolete_delays{};  ///< the devices that lose their delay
  std::vector<std::string> enabled{};          ///< the disabled devices that are enabled again
};

/// Creates or updates the devices, and delays the fencing of the preferred node.
/// A device of the setup that has no location constraint gets one that prefers the other nodes to its target.
[[nodiscard]] edit::EditResult add_devices(const edit::EditContext& context, const DeviceChange& change, WallTime now);

/// Returns the devices that have the setup's delay against a fence race.
[[nodiscard]] std::vector<std::string> delayed_devices(const cib::Document& document);

/// Returns the settings for a temporary copy of a device. Its target is not a node, so the cluster never fences with
/// it, and a later setup deletes a leftover copy as stale.
[[nodiscard]] Access trial_of(Access access);

/// Creates the temporary copies, through which other nodes can test new settings while the old ones stay in use.
[[nodiscard]] edit::EditResult add_trial_devices(const edit::EditContext& context, const DeviceChange& change);

/// Reverts add_trial_devices().
[[nodiscard]] edit::EditResult remove_trial_devices(const edit::EditContext& context, const Devices& devices);

/// Deletes the setup's devices and the fencing levels of nodes that have left the cluster.
[[nodiscard]] edit::EditResult remove_stale_devices(const edit::EditContext& context);

/// Enables fencing. With `has_watchdog`, it adds levels that use a node's watchdog after its devices have failed.
/// Fails if a node could not be fenced.
[[nodiscard]] edit::EditResult enable_fencing(const edit::EditContext& context, bool has_watchdog, WallTime now);

/// Reverts add_devices(). `before` is the CIB from before that change.
[[nodiscard]] edit::EditResult revert_devices(const edit::EditContext& context, const cib::Document& before,
                                              const Devices& devices);

/// Reverts enable_fencing().
[[nodiscard]] edit::EditResult revert_fencing(const edit::EditContext& context, const cib::Document& before);

/// Selects for each node with a device another node that may run it. The nodes take turns where they can.
/// Fails if a node could be fenced only by itself.
Result<std::map<std::string, std::string>> select_runners(const cib::Document& document, WallTime now);

/// Fails if the cluster would fence a node as soon as fencing is enabled, for example because a stop has failed there.
Status check_nothing_to_fence(const cib::Document& document, WallTime now);

/// Returns the resources that are active on the node, except fence devices.
[[nodiscard]] std::vector<std::string> resources_on(const cib::Document& document, const std::string& node,
                                                    WallTime now);

}  // namespace relevo::cli::fencing_plan
