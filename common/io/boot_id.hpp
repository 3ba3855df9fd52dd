// Identifies one boot of this host.
#pragma once

#include <string>

namespace relevo::io {

/// Returns a text that stays the same until this host or container boots again. Empty if /proc cannot tell.
[[nodiscard]] std::string boot_id();

}  // namespace relevo::io
