// `pcs config`: prints the whole configuration.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Prints the whole configuration. The cluster name, the Corosync nodes and the quorum settings come from the file
/// given with --corosync_conf, or else from this node's cluster.conf or corosync.conf.
void print_config(const cib::Document& document, const Arguments& arguments);

}  // namespace relevo::cli::pcs
