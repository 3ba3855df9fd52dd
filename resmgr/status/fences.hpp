// The fencing history in the formats of crm_mon and stonith_admin. The formats follow the output of version 2.1.5.
#pragma once

#include <string>
#include <vector>

#include <pugixml.hpp>

#include "resmgr/client/client.hpp"

namespace relevo::status {

/// Formats an entry as a sentence:
/// `reboot of n2 by n1 for relevo-resmgrd@n1 failed at 2026-12-21 05:00:00Z (no answer)`.
/// `last` marks the entry as the most recent of its kind, for lists that omit the older ones.
[[nodiscard]] std::string fence_sentence(const resmgr::Fence& fence, bool last);
/// Formats an entry in detail:
/// `reboot of n2 failed (no answer): delegate=n1, client=relevo-resmgrd, origin=n1, completed='2026-12-21 05:00:00Z'`.
[[nodiscard]] std::string fence_record(const resmgr::Fence& fence, bool last = false);
/// Appends the entry to `parent` as a `fence_event` element.
void put_fence(pugi::xml_node parent, const resmgr::Fence& fence);

/// Returns whether the entry is a successful `off` or `reboot` action, or a manual confirmation.
[[nodiscard]] bool is_successful_fencing(const resmgr::Fence& fence);
/// Returns the newest entry for each combination of target, action and state. Omits failed fencing attempts if the
/// node was fenced successfully later. Both the input and the result have the newest entry first.
[[nodiscard]] std::vector<resmgr::Fence> newest_of_each(const std::vector<resmgr::Fence>& fences);

}  // namespace relevo::status
