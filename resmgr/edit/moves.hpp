// Summarizes in one line which resources started, moved or stopped.
#pragma once

#include <map>
#include <string>

namespace relevo::edit {

/// Maps each active resource to its node. A clone instance has its number in the key: `web:0`.
using ResourceLocations = std::map<std::string, std::string>;

/// Returns a text such as `VIP moved from n1 to n2, web started on n2`, or an empty string if nothing differs.
/// It lists at most five differences and counts the rest.
[[nodiscard]] std::string moves_text(const ResourceLocations& before, const ResourceLocations& after);

}  // namespace relevo::edit
