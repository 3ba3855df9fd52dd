// Summarizes in one line which resources started, moved or stopped.
#pragma once

#include <set>
#include <string>
#include <utility>

namespace relevo::edit {

/// The active resources, each with a node. Only an instance of a globally unique clone has a number, as in `web:0`.
/// The instances of an anonymous clone are interchangeable, and their numbers change from one plan to the next.
using ResourceLocations = std::set<std::pair<std::string, std::string>>;

/// Returns a text such as `VIP moved from n1 to n2, web started on n2`, or an empty string if nothing differs.
/// It lists at most five differences and counts the rest.
[[nodiscard]] std::string moves_text(const ResourceLocations& before, const ResourceLocations& after);

}  // namespace relevo::edit
