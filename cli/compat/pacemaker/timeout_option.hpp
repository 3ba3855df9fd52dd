// Opens the CIB for a tool that has the option --timeout.
#pragma once

#include <optional>

#include "cli/session/session.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::pacemaker {

/// Opens a session in which --timeout limits each request to the cluster. Without the option, or with 0, `fallback`
/// applies. Errors: invalid, for a value that is not a time; otherwise as for Session::open_for_tool().
Result<session::Session> open_with_timeout(const Arguments& arguments, std::optional<Duration> fallback = {});

}  // namespace relevo::cli::pacemaker
