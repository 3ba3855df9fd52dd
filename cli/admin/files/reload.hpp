// Reloads a unit, and waits until its program has read the files. `systemctl reload` often only sends a signal, and the
// program answers with its old configuration until it has loaded the new one, or permanently if it rejects that.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::files {

/// Fails if the reload fails, or if a program that replaces its worker processes for a reload keeps them.
Status reload_unit(const std::string& unit);

}  // namespace relevo::cli::files
