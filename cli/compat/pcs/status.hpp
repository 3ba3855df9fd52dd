// `status [resources|nodes|...]`: what runs where, in the field's own layout.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// words after `status`: [resources|nodes|cluster|corosync|quorum|xml].
Status status_command(Arguments arguments);
/// words: [RESOURCE|TAG] [node=NODE].
Status status_resources(const Arguments& arguments, bool fence_devices = false);

}  // namespace relevo::cli::pcs
