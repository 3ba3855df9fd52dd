// Parses the arguments of `pcs cluster setup`, and generates the cluster configuration from them. Pure.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::hosts {

using Pairs = std::vector<std::pair<std::string, std::string>>;

/// The arguments of `pcs cluster setup`. Options have the names that pcs uses.
struct NewCluster {
  struct Node {
    std::string name;
    std::vector<std::string> addresses;
  };
  std::string name;
  std::vector<Node> nodes;
  std::string transport = "knet";
  Pairs options;  ///< the transport options
  std::vector<Pairs> links;
  Pairs compression, crypto, totem, quorum;
};

/// Parses the arguments that are not command-line options. Errors: invalid, with the offending argument.
Result<NewCluster> read_setup(const std::vector<std::string>& words);
/// Returns the configuration file, in the layout that pcs writes. A node without addresses uses its name as its
/// address.
[[nodiscard]] std::string config_text(const NewCluster& cluster);

/// Converts the pcs name of a link option to its name in the file: `link_priority` becomes `knet_link_priority`.
[[nodiscard]] std::string link_option(const std::string& name);
/// Errors: invalid, if the argument contains a line break or a brace, which could inject other options into the file.
Status check_value(const std::string& word);

}  // namespace relevo::cli::hosts
