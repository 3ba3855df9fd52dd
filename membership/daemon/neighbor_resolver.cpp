// Paces the rounds of address resolution, and runs them on a helper thread; see neighbor_resolver.hpp.
#include "membership/daemon/neighbor_resolver.hpp"

#include <memory>
#include <utility>

#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"

namespace relevo::membership {

void NeighborResolver::resolve(const net::Destination& destination) {
  waiting_.insert(destination);
  if (!is_busy_) start_round();
}

void NeighborResolver::start_round() {
  is_busy_ = !waiting_.empty();
  if (!is_busy_) return;
  const auto outcome = std::make_shared<Status>();
  // Netlink requests wait for the kernel's network lock, which a driver may hold for long when its carrier changes.
  // The other two helper threads may be waiting for the disk, or for a name server behind the same cable.
  loop_.offload(
      [outcome, destinations = std::exchange(waiting_, {}), paces = paces_, now = loop_.now()] {
        *outcome = net::solicit_unresolved(destinations, *paces, now);
      },
      [this, outcome, next = loop_.now() + interval] {
        // Other errors mean that the interface has just gone down again.
        if (!*outcome && outcome->error().kind == ErrorKind::permission && !std::exchange(has_logged_failure_, true))
          log::write(Level::info, msg::membership::slow_address_resolution(outcome->error().reason));
        timer_.at(next, [this] { start_round(); });
      },
      io::Loop::Helping::configuration);
}

}  // namespace relevo::membership
