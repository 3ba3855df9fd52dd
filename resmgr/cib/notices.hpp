// The warnings that a node publishes for the administrator. Each is a transient node attribute, so the tools on every
// node can show it, and it disappears when the node leaves.
#pragma once

#include <string_view>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// Set while the node cannot write the configuration to its disk. Its value is the error.
inline constexpr std::string_view disk_notice = "relevo-disk";
/// Set when the node's configuration was discarded after a split. Its value names the file, next to the node's cib.xml,
/// in which that configuration was saved.
inline constexpr std::string_view discarded_configuration_notice = "relevo-apart";

/// Set while the node cannot run an alert agent. Its value names the alerts and the reasons.
inline constexpr std::string_view alert_notice = "relevo-alerts";

/// Set while the node's resource manager is in safe mode after repeated crashes. Its value is the cause.
inline constexpr std::string_view safe_mode_notice = "relevo-safe-mode";

/// Set by the DC while its plan repeats without progress. Its value names the action that is repeated.
inline constexpr std::string_view repeating_plan_notice = "relevo-repeating-plan";

/// Set by one of two nodes that may have cut each other off from the storage. Its value names the other node.
inline constexpr std::string_view storage_lost_notice = "relevo-storage-lost";

/// Set by a node whose fence devices have failed to tell whether it still has access to the storage.
inline constexpr std::string_view storage_unknown_notice = "relevo-storage-unknown";

/// Set while the node could not use the witness. Its value is the cause.
inline constexpr std::string_view witness_notice = "relevo-witness";

/// Set for a fenced node while the cluster fails to switch it on again. Its value is the cause.
inline constexpr std::string_view power_on_notice = "relevo-power-on-failed";

/// Set for a node that was absent when fencing was enabled. Its configuration may let it start resources alone.
inline constexpr std::string_view missed_fencing_notice = "relevo-missed-fencing";

/// Returns whether any node has set that notice.
[[nodiscard]] bool has_notice(const Document& cib, std::string_view notice);

/// Returns one message for each notice that is set, in the order of the nodes.
[[nodiscard]] std::vector<UserMessage> notices(const Document& cib);

}  // namespace relevo::cib
