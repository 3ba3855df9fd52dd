// Sends a subscriber only the lines of the CIB that have changed since its previous event.
//
// A client asks for this with `"differences": true` in its `subscribe` request. An event then has `cib_changes` instead
// of `cib`. That array lists the parts of the new text: strings, and `[offset, length]` byte ranges of the previous
// text.
#pragma once

#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "resmgr/client/client.hpp"

namespace relevo::resmgr {

/// Returns the value of `cib_changes` that turns `before` into `after`.
[[nodiscard]] nlohmann::json cib_changes(std::string_view before, std::string_view after);

/// Reads an event with either `cib` or `cib_changes`. `previous_cib` is the CIB of the previous event.
/// Errors: invalid, if the changes do not fit that CIB, or if the result is larger than io::max_frame.
Result<Snapshot> snapshot_from_event(const nlohmann::json& event, std::string_view previous_cib);

}  // namespace relevo::resmgr
