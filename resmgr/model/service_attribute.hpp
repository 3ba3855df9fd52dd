// The meta attribute that marks the resources of `relevo service add`.
#pragma once

namespace relevo::model {

/// Each resource that `relevo service add` has created has this meta attribute. Its value is the name of the service.
/// It affects the scheduler only through cib::is_service_member().
inline constexpr const char* service_attribute = "relevo-service";
/// The suffix of the ID of a set of meta attributes that exists only during an update of a service.
inline constexpr const char* temporary_set_suffix = "-during-update";

}  // namespace relevo::model
