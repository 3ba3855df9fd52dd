// The commands that `crm corosync` shares with corosync-cfgtool and corosync-cmapctl.
// They print their output and errors in the format of those tools, and return 0 or 1. `root` is the value of --root.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "cli/supervisor/membership_query.hpp"

namespace relevo::cli::cluster_admin {

/// Connects to the membership daemon. On failure, prints the error of corosync-cfgtool and returns null.
[[nodiscard]] std::unique_ptr<RingDaemon> connect_as_cfgtool(const std::string& root);
/// Connects to the membership daemon. On failure, prints the error of corosync-cmapctl and returns null.
[[nodiscard]] std::unique_ptr<RingDaemon> connect_as_cmapctl(const std::string& root);

/// The parameters of show_links().
struct LinksRequest {
  bool brief = false;  ///< print one character for each node
  std::string link{};  ///< the number or address of a link; empty means all links
  std::string root{};
};

/// Prints the links of this node, and which nodes are connected on each.
int show_links(const LinksRequest& request);
/// Makes all nodes load the configuration file of this node.
int reload_corosync_conf(const std::string& root);

/// The parameters of show_cmap_keys().
struct CmapRequest {
  std::vector<std::string> keys{};
  bool statistics = false;  ///< read the statistics instead of the configuration
  bool quiet = false;       ///< print only the values
  std::string root{};
};

/// Prints the keys. Fails if one of them does not exist.
int show_cmap_keys(const CmapRequest& request);

}  // namespace relevo::cli::cluster_admin
