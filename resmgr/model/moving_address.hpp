// The mark by which the DC tells a node that its virtual IP goes to another node.
#pragma once

namespace relevo::model {

/// A meta attribute of the `stop` of an address. With the value `true`, the stop resets the address's TCP connections.
inline constexpr const char* moving_address_attribute = "relevo_moving";

}  // namespace relevo::model
