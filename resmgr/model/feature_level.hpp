// The protocol level of the resource managers, from which a command learns what all members can read.
#pragma once

#include <cstdint>

namespace relevo::model {

/// The level of release 0.5. docs/internals/controller.md, "Two releases", lists what each level adds.
inline constexpr std::uint8_t level_of_0_5 = 6;

}  // namespace relevo::model
