// The requests with which `relevo doctor` reaches other hosts. docs/internals/doctor.md shows their sequence.
#pragma once

#include <cstddef>

namespace relevo::cli::hostd::protocol {

/// Runs all checks for a local user or the API: {"only"}. The reply is the output of `relevo doctor --json`.
inline constexpr const char* doctor_request = "doctor";
/// Forwards one of the next two requests to a host: {"name", "request", ...}.
inline constexpr const char* doctor_forward_request = "doctor-host";
/// The reply is {"time_ms", "running"}.
inline constexpr const char* doctor_clock_request = "doctor-clock";
/// Gathers the facts of one host: {"only", "record"}. The reply is {"text"}.
inline constexpr const char* doctor_facts_request = "doctor-facts";

/// The size limit of facts and findings. Escaped as a JSON string, they still fit in one message between hosts.
inline constexpr std::size_t max_doctor_output = 3U << 20;

}  // namespace relevo::cli::hostd::protocol
