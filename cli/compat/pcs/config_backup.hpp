// `pcs config backup` and `restore`: save and restore this node's cluster.conf, cluster key and CIB in one archive.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: [FILE]. `.tar.bz2` is appended if it is missing. Without FILE, the archive goes to standard output.
Status config_backup(const Arguments& arguments);
/// Arguments: [FILE]. Without FILE, the archive is read from standard input.
/// If the cluster runs on this node, restores the CIB configuration on all nodes. Otherwise restores all local files.
Status config_restore(const Arguments& arguments);

}  // namespace relevo::cli::pcs
