// The intervals at which relevo-hostd synchronizes its shared data and the event history with the other hosts.
#pragma once

#include "common/base/time.hpp"

namespace relevo::cli::hostd {

/// A host normally contacts the others only after a change, because each request needs a TLS handshake.
struct SyncIntervals {
  /// How often a host retries another one that did not answer, and looks for changes of its own history.
  Duration retry = std::chrono::seconds(20);
  /// How often it compares everything even without a change.
  Duration full = std::chrono::minutes(10);
};

}  // namespace relevo::cli::hostd
