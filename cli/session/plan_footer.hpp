// The last line of the output of --plan.
#pragma once

#include <fmt/format.h>

#include <cstdlib>

namespace relevo::cli::session {

/// `relevo mon` sets this environment variable for the commands that it runs. It asks for confirmation below a plan,
/// where the footer would read like the result of that question.
inline constexpr const char* omit_plan_footer_variable = "RELEVO_OMIT_PLAN_FOOTER";

/// Reports that the command changed nothing, unless `omit_plan_footer_variable` is set.
inline void print_plan_footer() {
  if (std::getenv(omit_plan_footer_variable) == nullptr) fmt::print("Nothing was changed.\n");
}

}  // namespace relevo::cli::session
