// Resolves the link-layer addresses of silent hosts as soon as the network carries packets again.
#pragma once

#include <map>
#include <memory>
#include <set>

#include "common/io/loop.hpp"
#include "common/net/neighbors.hpp"

namespace relevo::membership {

/// A loss of the carrier empties the kernel's neighbor table, and the kernel repeats a request only once a second.
/// That second would add to each outage, and join short outages into one that gets a node fenced.
class NeighborResolver {
 public:
  /// The time between two rounds.
  static constexpr Duration interval = net::RequestPace::interval;

  explicit NeighborResolver(io::Loop& loop) : loop_(loop), timer_(loop) {}

  /// Includes a silent host in the next round. The caller repeats this for as long as the host is silent.
  void resolve(const net::Destination& destination);

 private:
  using Paces = std::map<int, net::RequestPace>;

  void start_round();

  io::Loop& loop_;
  io::Timer timer_;
  std::set<net::Destination> waiting_;
  /// Only the helper thread uses these, and it may outlast this object.
  std::shared_ptr<Paces> paces_ = std::make_shared<Paces>();
  bool is_busy_ = false;  ///< a round is running, or its interval has not ended
  bool has_logged_failure_ = false;
};

}  // namespace relevo::membership
