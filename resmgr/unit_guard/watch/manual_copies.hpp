// Decides when the cluster takes over a copy that an administrator has started with `relevo service override`.
#pragma once

#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::unit_guard {

/// Returns the resources that `node` must probe for its manual copy of `resource`: that one and the rest of its group.
///
/// The list is empty while the service is disabled or active anywhere, because the administrator has asked for the
/// copy. Otherwise the cluster wants to start the service, and must first learn where it runs.
[[nodiscard]] std::vector<std::string> probes_for_manual_copy(const cib::Document& document, LocalTime now,
                                                              const std::string& resource, const std::string& node);

}  // namespace relevo::unit_guard
