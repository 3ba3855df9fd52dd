// Compares the layout before and after a change of cluster.conf.
#include "cli/session/fencing_layout.hpp"

#include "common/config/fencing_section.hpp"
#include "common/sbd/io/config_file.hpp"
#include "common/watchdog/timing.hpp"

namespace relevo::cli::session {

Status check_fencing_layout(const config::ClusterConfig& config, std::size_t disks) {
  auto quorum = config.quorum;
  const bool has_equal_pair = config.nodes.size() == 2 && config.nodes[0].votes == config.nodes[1].votes;
  if (has_equal_pair && !quorum.auto_tie_breaker && !quorum.device.configured) quorum.two_node = true;
  return watchdog::check_layout(quorum, disks);
}

Status check_fencing_change(const ConfigFile& file, const std::string& text) {
  const auto after = config::parse_cluster_config(text, file.path);
  if (!after) return pass(after.error());
  if (!file.root || !config::fencing_of(*after).watchdog) return {};
  const auto settings = sbd::read_config(*file.root);
  if (!settings) return pass(settings.error());
  const auto before = config::parse_cluster_config(file.text, file.path);
  if (before && !check_fencing_layout(*before, settings->devices.size())) return {};
  return check_fencing_layout(*after, settings->devices.size());
}

}  // namespace relevo::cli::session
