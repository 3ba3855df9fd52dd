// The part of the file of `relevo run` that becomes cluster.conf.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/plans/run/file.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::cli::run_file {

/// The nodes of a cluster, and how they reach each other.
struct Layout {
  std::string name, profile;
  std::uint16_t port = 0;
  std::map<std::string, std::vector<std::string>> nodes;  ///< the address on each link, by node name
  std::set<std::string> without_vote{};                   ///< the nodes that are about to join or leave
  bool has_other_settings = false;                        ///< a command has changed cluster.conf
  bool operator==(const Layout&) const = default;
};

[[nodiscard]] Layout layout_of(const File& file);
[[nodiscard]] Layout layout_of(const config::ClusterConfig& config);
/// Returns the text of cluster.conf. `uuid` is empty until the cluster has had quorum.
[[nodiscard]] std::string cluster_conf_text(const Layout& layout, const std::string& uuid, std::uint64_t version);

/// The lowest config_version of a cluster that has had quorum. A new node has a lower one, and adopts the cluster's
/// cluster.conf.
inline constexpr std::uint64_t agreed_config_version = 1'000'000;
/// Returns the config_version of a new node. It depends on the content, because one of two nodes must leave if their
/// cluster.conf differs under the same version.
[[nodiscard]] std::uint64_t first_config_version(const Layout& layout);

}  // namespace relevo::cli::run_file
