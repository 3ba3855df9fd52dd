// Resolves the link-layer addresses of silent hosts as soon as the network carries packets again.
#pragma once

#include <cstddef>
#include <set>

#include "common/io/loop.hpp"
#include "common/net/neighbors.hpp"

namespace relevo::membership {

/// A loss of the carrier empties the kernel's neighbor table, and the kernel repeats a request only once a second.
/// That second would add to each outage, and join short outages into one that gets a node fenced.
class NeighborResolver {
 public:
  /// The time between two requests on one interface. Switches with ARP inspection commonly disable a port that sends
  /// more than 15 ARP packets per second.
  static constexpr Duration interval = 125ms;

  explicit NeighborResolver(io::Loop& loop) : loop_(loop), timer_(loop) {}

  /// Includes a silent host in the next round. The caller repeats this for as long as the host is silent.
  void resolve(const net::Destination& destination);

 private:
  void start_round();

  io::Loop& loop_;
  io::Timer timer_;
  std::set<net::Destination> waiting_;
  std::size_t rounds_ = 0;
  bool is_busy_ = false;  ///< a round is running, or its interval has not ended
  bool has_logged_failure_ = false;
};

}  // namespace relevo::membership
