// The names of the roles, as used in messages and in the shared data.
#include "cli/hostd/protocol/role.hpp"

#include <array>
#include <utility>

namespace relevo::cli::hostd {
namespace {
constexpr std::array<const char*, 4> role_names = {"nobody", "viewer", "operating", "admin"};
/// The permission names of pcs, accepted for compatibility with existing scripts.
constexpr std::array<std::pair<const char*, Role>, 3> pcs_names = {
    {{"read", Role::viewer}, {"write", Role::operating}, {"full", Role::admin}}};
}  // namespace

const char* role_name(Role role) { return role_names[static_cast<std::size_t>(role)]; }

std::optional<Role> role_from(const std::string& name) {
  for (std::size_t i = 0; i < role_names.size(); ++i)
    if (name == role_names[i]) return static_cast<Role>(i);
  for (const auto& [word, role] : pcs_names)
    if (name == word) return role;
  return std::nullopt;
}

}  // namespace relevo::cli::hostd
