// Evidence that a host is running. The membership daemon gathers it, and the resource manager compares it with the
// answers of the fence devices.
#pragma once

#include <cstdint>

#include "common/base/time.hpp"
#include "common/base/view.hpp"

namespace relevo {

/// One source has heard a node.
struct SignOfLife {
  /// `probe` is no sign. It reports that the node was probed, so that a silence of one `period` has been observed.
  enum class Source : std::uint8_t { ping, link, arbiter, probe };
  NodeId node;
  Source source = Source::ping;
  Duration age{};       ///< how long ago the source heard the node
  Duration unbroken{};  ///< how long before that it had been hearing the node without a gap that a reboot could fill
  Duration period{};    ///< a running node gives its next sign to this source within this time
};

}  // namespace relevo
