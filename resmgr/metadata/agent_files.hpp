// Finds the file of an OCF agent on this host.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::metadata {

/// Returns the OCF root directories, in the order in which they are searched.
[[nodiscard]] std::vector<std::string> ocf_directories();

/// Returns the path of an OCF agent, or nothing if it is not installed.
[[nodiscard]] std::optional<std::string> find_ocf_agent(std::string_view provider, std::string_view type);

}  // namespace relevo::metadata
