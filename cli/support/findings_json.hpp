// Formats the result of a configuration check as JSON, for `crm_verify --output-as=json`.
#pragma once

#include <string>

#include "common/base/note.hpp"

namespace relevo::cli {

/// Returns an indented object with the exit code, its description and the findings. The text ends with a newline.
[[nodiscard]] std::string findings_json(int exit_code, const Notes& notes);

}  // namespace relevo::cli
