// The cloud providers that Relevo recognizes, and the timers with which a cluster survives a paused instance.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <string_view>

#include "common/config/cluster_config.hpp"

namespace relevo::config {

/// A cloud provider.
struct Cloud {
  std::string_view name;  ///< hosts exchange it; also the value of `fencing setup --device`
  std::string_view title;
  std::string_view via;                    ///< what must follow `vip add --via`; empty if ARP can move an address
  std::string_view instance_id_file{};     ///< the DMI file that has the provider's ID of the instance
  std::chrono::seconds fencing_token{30};  ///< `token` with fencing
};

/// `token` without fencing. A needless move does little harm, because the provider sends traffic to only one node.
inline constexpr std::chrono::seconds cloud_token{5};

/// Returns the provider with this name, or null.
[[nodiscard]] const Cloud* find_cloud(std::string_view name);
/// Returns the provider of a host, or null. `read_dmi` returns the trimmed content of a file in /sys/class/dmi/id.
[[nodiscard]] const Cloud* detect_cloud(const std::function<std::string(std::string_view file)>& read_dmi);

/// Returns whether the administrator has chosen the time after which a node is lost. `text` is the file of `config`.
[[nodiscard]] bool has_chosen_timers(const ClusterConfig& config, std::string_view text);
/// The comment that distinguishes `cloud_token` from the same value set by an administrator.
inline constexpr std::string_view cloud_token_comment = "# This cluster was created with the timers for a cloud.";

/// Returns how long a node can be silent before its resources are recovered.
[[nodiscard]] Duration tolerated_pause(const TotemConfig& totem, bool has_fencing);

}  // namespace relevo::config
