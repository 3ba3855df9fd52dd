// The change requests that `POST plan` and `POST apply` accept, with their roles and members.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "cli/hostd/protocol/role.hpp"

namespace relevo::cli::hostd::api {

/// One kind of change request.
struct ChangeType {
  std::string_view name;  ///< the value of `do`
  Role role;              ///< the minimum role for applying the change
  /// The members. `parameters` is an object of strings, and every other member is a string.
  std::vector<std::string_view> required, optional;
  /// The equivalent command. `{node}` stands for the member `node`. A part in brackets is omitted with its member.
  std::string_view command;
};
/// Returns all kinds of change requests.
[[nodiscard]] std::span<const ChangeType> change_types();
/// Returns the kind with this name, or null.
[[nodiscard]] const ChangeType* find_change_type(std::string_view name);

}  // namespace relevo::cli::hostd::api
