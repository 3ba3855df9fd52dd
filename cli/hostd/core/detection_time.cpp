// Reads the timers from cluster.conf.
#include "cli/hostd/core/detection_time.hpp"

#include "cli/supervisor/preflight.hpp"

namespace relevo::cli::hostd {

Duration detection_time(const io::Root& root) {
  const auto config = supervisor::check_config(root);
  // The timeout runs from the last heartbeat, which on average was sent half an interval before the failure.
  return config ? config->totem.link_timeout - config->totem.heartbeat / 2 : Duration{};
}

}  // namespace relevo::cli::hostd
