// `pcs config checkpoint`: lists, shows, compares and restores earlier configurations.
// They are reconstructed from the history file that `relevo history` reads.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: none | view N | diff N N|live | restore N. N is the CIB epoch that a change produced.
Status checkpoint_command(Arguments arguments);

}  // namespace relevo::cli::pcs
