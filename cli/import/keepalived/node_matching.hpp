// Determines to which cluster node each imported keepalived.conf belongs.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/services.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::keepalived {

/// A cluster node and its own IP addresses.
struct Host {
  std::string name;
  std::vector<std::string> addresses;
};

/// Matches each file to a host, and sets `name`, `node` and `address` of its NodeFile.
///
/// A name from the command line decides if there is one. Otherwise the criteria are, in order: a source address in
/// the file, the router_id, and the path. A single file that matches no host belongs to `this_host`.
/// If there are more files than hosts, an unknown name refers to a node that will join later.
/// Errors: invalid. The message shows a command line that names the nodes explicitly.
[[nodiscard]] Status match_files_to_nodes(std::vector<NodeFile>& node_files, const std::vector<Host>& hosts,
                                          const std::string& this_host);

}  // namespace relevo::cli::keepalived
