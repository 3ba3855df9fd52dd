// Computes the difference between two cluster states for live updates. In a large cluster, only a small part of the
// state changes at a time. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace relevo::cli::hostd::api {

/// Returns the top-level members of `after` that differ from `before`, with null for a removed member.
///
/// In a changed list, a number refers to the element that had this index in the previous list. A state must therefore
/// not contain a top-level list of numbers.
[[nodiscard]] nlohmann::json diff_state(const nlohmann::json& before, const nlohmann::json& after);

}  // namespace relevo::cli::hostd::api
