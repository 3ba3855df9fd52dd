// `pcs resource bundle create`, `update` and `reset`.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: BUNDLE [container [TYPE] NAME=VALUE...] [network ...] [port-map ...]
/// [storage-map ...] [meta ...]
Status resource_bundle(Arguments arguments);

}  // namespace relevo::cli::pcs
