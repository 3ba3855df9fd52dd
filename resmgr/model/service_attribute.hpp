// The meta attribute that marks the resources of `relevo service add`.
#pragma once

namespace relevo::model {

/// Each resource that `relevo service add` has created has this meta attribute. Its value is the name of the service.
/// It affects the scheduler only through cib::is_service_member().
inline constexpr const char* service_attribute = "relevo-service";

}  // namespace relevo::model
