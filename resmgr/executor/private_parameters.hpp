// Reads from the metadata of a resource agent or fence agent which parameters hold secrets.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace relevo::executor {

/// Returns the names of the parameters with the attribute `private`. The result is empty if the text is not XML.
[[nodiscard]] std::set<std::string> read_private_parameters(std::string_view metadata);

}  // namespace relevo::executor
