// Tells for the instances of the present cluster where a forecast takes them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "resmgr/forecast/effects.hpp"

namespace relevo::forecast {

/// Returns the node to which each instance of `document` moves, or on which it starts, by the name of the instance.
/// Each plan numbers the instances of an anonymous clone anew, so the node that a change leaves selects the instance.
[[nodiscard]] std::map<std::string, std::string> destinations(const cib::Document& document, LocalTime now,
                                                              const std::vector<Change>& changes);

}  // namespace relevo::forecast
