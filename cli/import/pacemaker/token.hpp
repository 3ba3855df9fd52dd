// Keeps Corosync's failure detection time when a cluster moves to Relevo.
//
// Without a `token`, Relevo takes over in less than a second. The services of a migrated cluster were set up for
// Corosync's default, so the migration writes that default into the file.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::migrate {

/// Returns the text with `token: 3000` in its totem section. A file that already sets `token`, or one of Relevo's
/// own timer settings, is returned unchanged. Corosync behaves the same with the result.
Result<std::string> with_explicit_token(const std::string& text, std::string_view file);

}  // namespace relevo::cli::migrate
