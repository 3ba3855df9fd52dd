// Reads the expected votes and the failure detection grace time from cluster.conf, or else from corosync.conf.
#include "resmgr/status/membership_settings.hpp"

#include <algorithm>

#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"

namespace relevo::status {

Result<config::ClusterConfig> read_cluster_config(const io::Root& root) {
  const auto path = io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
  const auto text = io::read_file(path);
  return text ? config::parse_cluster_config(*text, path) : pass(text.error());
}

std::optional<explain::MembershipSettings> read_membership_settings(const io::Root& root) {
  const auto config = read_cluster_config(root);
  if (!config) return std::nullopt;
  std::uint32_t votes = 0;
  for (const auto& node : config->nodes) votes += node.votes;
  // By default, a quorum device has one vote. With the lms algorithm, it has one fewer than all nodes together.
  if (const auto& device = config->quorum.device; device.configured)
    votes += device.votes.value_or(device.algorithm == "lms" ? std::max(votes, 1U) - 1 : 1);
  return explain::MembershipSettings{std::max(votes, config->quorum.expected_votes), config->totem.failure_grace.total};
}

}  // namespace relevo::status
