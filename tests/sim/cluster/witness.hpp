// The witness of one simulated host: the real cores in its membership daemon, and what outlasts that daemon.
#pragma once

#include <optional>

#include "membership/quorum/quorum.hpp"
#include "membership/witness/client.hpp"
#include "tests/sim/witness/store.hpp"

namespace relevo::sim {

/// The real cores, and what one process of relevo-membershipd keeps around them.
struct WitnessDaemon {
  witness::Client client;
  quorum::Quorum quorum;
  std::optional<Instant> timer{};
  std::optional<RingId> voted_in{};  ///< the ring to which this node has last said that it has the vote
  std::optional<RingId> had_quorum_in{};
};

struct HostWitness {
  StorePath path;
  std::optional<witness::Hold> hold;  ///< the file in /run
  Instant hold_expires;
};

}  // namespace relevo::sim
