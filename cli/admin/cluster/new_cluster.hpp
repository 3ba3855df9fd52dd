// Generates the configuration file of a new cluster.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace relevo::cli::cluster_admin {

/// Option names and their values.
using Pairs = std::vector<std::pair<std::string, std::string>>;

/// The settings of a new cluster. Options have the names that pcs uses.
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
  std::string uuid{};  ///< empty for a cluster without a UUID
};

/// Returns a random cluster UUID, as 32 hexadecimal digits.
[[nodiscard]] std::string generate_cluster_uuid();

/// Returns the link number for each entry of `cluster.links`. An entry without `linknumber` gets the lowest free one.
[[nodiscard]] std::vector<std::uint64_t> link_numbers(const NewCluster& cluster);

/// Returns the configuration file, in the layout that pcs writes. A node without addresses uses its name as its
/// address.
[[nodiscard]] std::string config_text(const NewCluster& cluster);

/// Converts the pcs name of a link option to its name in the file: `link_priority` becomes `knet_link_priority`.
[[nodiscard]] std::string link_option(const std::string& name);

}  // namespace relevo::cli::cluster_admin
