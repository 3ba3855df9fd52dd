// Converts an entry of `said` to the form that clients of release 00b17e40 expect. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace relevo::cli::hostd::api {

/// Returns the entry with the legacy IDs and values at every depth, and with the same text.
/// Returns null if that release had no such message.
[[nodiscard]] nlohmann::json legacy_entry(const nlohmann::json& entry);

}  // namespace relevo::cli::hostd::api
