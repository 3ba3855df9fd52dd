// The request with which `relevo report` collects the data of another host.
//
// The local relevo-hostd forwards the request to the host in "name". The member "step" selects what that host does:
//   clock  replies with {"time_ms"}
//   start  takes {"from_ms", "to_ms", "max_bytes"}, starts the collection, and replies with {"id"}
//   read   takes {"id"}, and replies with {"pending": true}, or with the next part of the data in {"text", "last"}
#pragma once

#include <chrono>
#include <cstddef>

namespace relevo::cli::hostd::protocol {

inline constexpr const char* report_request = "report";

/// A host that does not answer a request within this time is missing from the report.
inline constexpr std::chrono::seconds report_silence_limit{30};
/// The time that a host may take to collect its data.
inline constexpr std::chrono::minutes report_collection_limit{5};
inline constexpr std::size_t max_report_bytes = 500'000'000;

/// Returns the size limit of the encoded data. JSON needs up to six bytes for one byte.
constexpr std::size_t max_encoded_report(std::size_t max_bytes) { return 6 * max_bytes + 65536; }

}  // namespace relevo::cli::hostd::protocol
