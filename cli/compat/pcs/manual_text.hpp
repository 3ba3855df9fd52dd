// The text of the built-in pcs manual. Option parsing and completion also use its usage lines (see manual.hpp).
#pragma once

#include <string_view>

namespace relevo::cli::pcs {

/// Returns the entries for `resource`. A usage line starts in the first column, and its description follows indented.
/// Words in capitals are placeholders.
[[nodiscard]] std::string_view manual_of_resources();
/// Returns the entries for defaults, constraints, properties, nodes, tags, alerts, ACLs and `config`.
[[nodiscard]] std::string_view manual_of_configuration();
/// Returns the entries for `stonith`.
[[nodiscard]] std::string_view manual_of_fencing();
/// Returns the entries for all other commands, in the same format.
[[nodiscard]] std::string_view manual_of_other_commands();

}  // namespace relevo::cli::pcs
