// The meta attribute that marks the resources of `relevo service add`.
#pragma once

namespace relevo::model {

/// Each resource that `relevo service add` has created has this meta attribute. Its value is the name of the service.
/// The scheduler ignores it.
inline constexpr const char* service_attribute = "relevo-service";

}  // namespace relevo::model
