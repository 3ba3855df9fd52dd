// Tracks the link state of this host, to clean up virtual IP failures once the missing interface or network is back.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/replica/history.hpp"

namespace relevo::controller {

/// The link state: the interfaces with a carrier and the connected networks, each with the time at which it appeared.
class LinkState {
 public:
  /// Updates the link state. `present` contains interface names, and networks in the form `172.31.0.11/16`.
  void update(const std::set<std::string>& present, Instant now);
  /// Returns the cleanups for this node's failures whose link is back, and logs them.
  [[nodiscard]] std::vector<CleanupRequest> take_cleanups(const NodeView& node, Turn& turn);

 private:
  /// Returns whether take_recovered() should be called. This avoids reading the history in every step.
  [[nodiscard]] bool is_due(Instant now) const;
  /// Returns the resources whose failures can be cleaned up, because the link has been back for long enough.
  /// `alone` means that no other node is reachable. One of them may hold the address, so the wait is longer.
  [[nodiscard]] std::vector<std::string> take_recovered(const std::vector<LinkFailure>& failures, bool alone,
                                                        Instant now);
  /// Returns since when the interface, or a network that contains the address, has been present.
  [[nodiscard]] std::optional<Instant> since(const std::string& missing) const;

  std::map<std::string, Instant, std::less<>> since_;
  Instant next_check_;
  /// The last search that found no failure. An idle node with many resources repeats it only rarely.
  std::optional<std::pair<cib::Version, Instant>> empty_search_;
};

}  // namespace relevo::controller
