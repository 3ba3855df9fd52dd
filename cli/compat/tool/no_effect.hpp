// Reports the options that a tool accepts only for compatibility. A tool with a table (declared_tool.hpp) needs no
// call.
#pragma once

#include <initializer_list>
#include <string>

#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/tool_option.hpp"

namespace relevo::cli::tool {

/// Prints a warning for each of these long options that was given.
inline void warn_of_no_effect(const Arguments& arguments, std::initializer_list<std::string> names) {
  for (const auto& name : names)
    if (arguments.has(name)) print_warning(msg::tool_option::no_effect("--" + name));
}

}  // namespace relevo::cli::tool
