// User roles. Local commands, other hosts and the web UI use the same roles.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace relevo::cli::hostd {

/// In ascending order: each role includes the permissions of the roles before it. `none` has no access.
enum class Role : std::uint8_t { none, viewer, operating, admin };

[[nodiscard]] const char* role_name(Role role);
/// Parses a role name. Also accepts the pcs permissions `read`, `write` and `full`.
[[nodiscard]] std::optional<Role> role_from(const std::string& name);

}  // namespace relevo::cli::hostd
