// Estimates how long the detection of a node failure takes.
#pragma once

#include "common/config/cluster_config.hpp"

namespace relevo::config {

/// The link timeout runs from the last heartbeat, which on average was sent half an interval before the failure.
[[nodiscard]] inline Duration detection_time(const TotemConfig& totem) {
  return totem.link_timeout - totem.heartbeat / 2;
}

}  // namespace relevo::config
