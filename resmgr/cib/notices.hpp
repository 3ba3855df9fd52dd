// What a node has to tell whoever looks after the cluster. It stands among its transient attributes: so every tool on
// every node can show it, and it goes when the node does. Who writes it is not known here.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// Its value: why the node's disk does not take the configuration.
inline constexpr std::string_view disk_notice = "relevo-disk";
/// Its value: the file, beside the node's cib.xml, with the configuration that the node had while it was apart from the
/// others and that they did not take over.
inline constexpr std::string_view apart_notice = "relevo-apart";

/// Its value: which programs of alerts the node cannot run, and why.
inline constexpr std::string_view alert_notice = "relevo-alerts";

/// Set while the node's resource manager is in safe mode after repeated crashes. Its value is the cause.
inline constexpr std::string_view safe_mode_notice = "relevo-safe-mode";

/// Set by the DC while its plan repeats without progress. Its value names the action that is repeated.
inline constexpr std::string_view repeating_plan_notice = "relevo-repeating-plan";
/// Returns the warning about a repeated action, for the log and the status.
[[nodiscard]] std::string repeating_plan_text(std::string_view action);

/// Returns whether any node has set that notice.
[[nodiscard]] bool has_notice(const Document& cib, std::string_view notice);

/// A sentence for each, in the order of the nodes.
[[nodiscard]] std::vector<std::string> notices(const Document& cib);

}  // namespace relevo::cib
