// Converts parsed options to the fields of a request.
#pragma once

#include <optional>
#include <string>

#include "cli/compat/tool/declared_tool.hpp"
#include "cli/support/options.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {

/// Returns the value of an option, which may be empty, or nothing if the option was not given.
[[nodiscard]] inline std::optional<std::string> option_value(const Arguments& arguments, const std::string& name) {
  return arguments.has(name) ? std::optional(arguments.value(name)) : std::nullopt;
}

/// The --wait option of attrd_updater and crm_attribute.
inline constexpr Option attribute_wait_option{"-W, --wait UNTIL",
                                              "Accept no, local or cluster; each waits until the change is applied"};

/// Checks the value of that option. Errors: invalid.
inline Status check_attribute_wait(const Arguments& arguments) {
  const auto until = arguments.value("wait", "no");
  if (until == "no" || until == "local" || until == "cluster") return {};
  return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_choice("--wait", until, "no, local, cluster"));
}

/// Returns the CIB section for a value of --lifetime or --type: `status` for `reboot`, and `nodes` for `forever`.
[[nodiscard]] inline std::string section_of(std::string_view word) {
  const auto name = to_lower(word);
  if (name == "reboot") return "status";
  return name == "forever" ? "nodes" : name;
}

}  // namespace relevo::cli::pacemaker
