// The metadata of the fence agents that need no installed program.
#pragma once

#include <string>
#include <string_view>

namespace relevo::metadata {

/// Returns the metadata of a type for which model::is_built_in_fence_agent() is true.
[[nodiscard]] std::string built_in_fence_metadata(std::string_view type);

}  // namespace relevo::metadata
