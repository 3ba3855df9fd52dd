// Makes the running cluster reload cluster.conf.
#pragma once

#include <string>

namespace relevo::cli::cluster_admin {

/// Proposes the local cluster.conf to the cluster. Either all members apply it, or none does. Prints the result, as
/// JSON if `as_json` is set, and returns the exit code. `root` is the value of --root, or empty.
int reload_config(const std::string& root, bool as_json);

}  // namespace relevo::cli::cluster_admin
