// Converts the type of a `systemd:` resource to the name of its unit. Source: systemd.unit(5).
#pragma once

#include <string>
#include <string_view>

namespace relevo::model {

/// Completes a name as systemctl does: `nginx` becomes `nginx.service`, `data.mount` stays, and a character that unit
/// names cannot contain is escaped as `\xNN`.
[[nodiscard]] std::string full_unit_name(std::string_view name);

}  // namespace relevo::model
