// Evidence that a host is running. The membership daemon gathers it, and the resource manager compares it with the
// answers of the fence devices.
#pragma once

#include <cstdint>

#include "common/base/time.hpp"
#include "common/base/view.hpp"

namespace relevo {

/// Reports that one source has received a response or a packet from a node.
struct SignOfLife {
  /// `probe` reports only that a probe was sent. Clients count these reports to measure how long a node is silent.
  enum class Source : std::uint8_t { ping, link, arbiter, probe };
  NodeId node;
  Source source = Source::ping;
  Duration age{};       ///< how long ago the source heard the node
  Duration unbroken{};  ///< how long before that it had been hearing the node without a gap that a reboot could fill
  Duration period{};    ///< a running node gives its next sign to this source within this time
};

}  // namespace relevo
