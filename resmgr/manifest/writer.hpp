// Converts an object into the YAML value that describes it.
#pragma once

#include "resmgr/manifest/format.hpp"
#include "resmgr/manifest/yaml.hpp"

namespace relevo::manifest {

/// `uniform` uses no short forms and names each operation, so that a setting has the same path in every version of an
/// object. It serves comparisons, and the reader does not accept it.
enum class Layout : std::uint8_t { compact, uniform };

/// Returns the value of an object. Anything that the keys cannot express is omitted, so an export must verify it.
[[nodiscard]] Value to_value(const Object& object, Layout layout);

}  // namespace relevo::manifest
