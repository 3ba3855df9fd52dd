// Repeats the address resolution (ARP or neighbor discovery) for which the kernel is waiting.
#pragma once

#include <compare>
#include <cstddef>
#include <map>
#include <set>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::net {

/// A host to which this host sends packets.
struct Destination {
  Address local;  ///< the source address; family `none` lets the kernel choose
  Address remote;
  auto operator<=>(const Destination&) const = default;
};

/// Limits the requests on one interface. Switches with ARP inspection commonly disable a port that sends more than 15
/// ARP packets per second.
class RequestPace {
 public:
  /// The average time between two requests.
  static constexpr Duration interval = std::chrono::milliseconds(125);
  /// A node rejoins only when it reaches all members, so after a pause several requests go out together.
  static constexpr int max_burst = 4;

  /// Returns the indexes of the next hops to solicit now, out of `count`. They take turns.
  [[nodiscard]] std::vector<std::size_t> take(std::size_t count, Instant now);

 private:
  std::size_t turn_ = 0;
  Instant paid_until_{};  ///< the time by which the requests so far would have been sent one by one
};

/// Solicits the next hops of `destinations` whose neighbor entries are INCOMPLETE or FAILED. The kernel takes the reply
/// as the answer to its own request, which it repeats only once a second.
///
/// `paces` has an entry for each interface index, and the caller keeps it between the calls. A destination without a
/// route is skipped. The call may block, and fails with `permission` without CAP_NET_RAW.
Status solicit_unresolved(const std::set<Destination>& destinations, std::map<int, RequestPace>& paces, Instant now);

}  // namespace relevo::net
