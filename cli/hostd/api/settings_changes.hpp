// Converts the change requests for cluster properties, fencing levels and alerts to CIB operations. Pure.
#pragma once

#include <optional>

#include "cli/hostd/api/change_request.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::cli::hostd::api {

/// Returns the edit for a request, or nothing if the request is of another kind.
[[nodiscard]] std::optional<edit::EditResult> settings_change(const ChangeRequest& request,
                                                              const edit::EditContext& context);

/// Adds `level`, `target` and `devices` to a `level_delete` request, because pcs selects a level by these values.
/// Returns any other request unchanged.
[[nodiscard]] ChangeRequest with_level_members(ChangeRequest request, const cib::Document& document);

}  // namespace relevo::cli::hostd::api
