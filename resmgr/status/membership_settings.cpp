// Reads the expected votes and the failure detection grace time from cluster.conf, or else from corosync.conf.
#include "resmgr/status/membership_settings.hpp"

#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "membership/quorum/basis.hpp"
#include "membership/quorum/configured.hpp"

namespace relevo::status {

std::string cluster_config_path(const io::Root& root) {
  return io::file_exists(root.cluster_conf()) ? root.cluster_conf() : root.corosync_conf();
}

Result<config::ClusterConfig> read_cluster_config(const io::Root& root) {
  const auto path = cluster_config_path(root);
  const auto text = io::read_file(path);
  return text ? config::parse_cluster_config(*text, path) : pass(text.error());
}

std::optional<explain::MembershipSettings> read_membership_settings(const io::Root& root) {
  const auto config = read_cluster_config(root);
  if (!config) return std::nullopt;
  return explain::MembershipSettings{quorum::configured_basis(quorum::options_from(*config)).expected,
                                     config->totem.failure_grace.total};
}

}  // namespace relevo::status
