// Everything the daemon must know before it starts: configuration, key, addresses. Refuses with words that help.
#pragma once

#include <string>

#include "common/config/cluster_config.hpp"
#include "common/io/root.hpp"
#include "common/log/log.hpp"
#include "membership/daemon/local_node.hpp"
#include "membership/seal/keyring.hpp"

namespace relevo::membership {

/// What the command line says.
struct CommandLine {
  std::string root;
  std::string config;     ///< empty = cluster.conf, else corosync.conf
  std::string node_name;  ///< empty = the host's own name
};

struct Setup {
  io::Root root;
  std::string config_path;
  std::string config_text;  ///< what `config` was read from
  config::ClusterConfig config;
  NodeId self;
  NodeAddresses addresses;
  std::vector<std::string> remembered;  ///< names that did not resolve: their addresses are those of an earlier run
  std::string key_path;
  seal::Keyring key;
  bool debug = false;  ///< log everything, whatever the logging section says
  /// Corosync's log files whose directories did not exist at the start. The daemon's own log directory is used instead.
  std::vector<std::string> redirected_logs{};
};

/// All of it. Errors: every one names its file and, where there is one, the command that mends it.
Result<Setup> prepare(const CommandLine& line);
/// What the logging section and the command line ask for, under the root.
[[nodiscard]] log::LogConfig log_config(const Setup& setup);
/// The shortest silence that takes a link of this cluster down: each may have a time-out of its own.
[[nodiscard]] Duration shortest_link_timeout(const config::TotemConfig& totem);

}  // namespace relevo::membership
