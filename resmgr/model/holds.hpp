// The facts outside the CIB that make the DC withhold actions. The scheduler takes them as input, and the resource
// manager publishes them in its snapshot, so that the commands compute the same plan as the DC.
#pragma once

#include <map>
#include <set>
#include <string>

#include "common/message/message.hpp"

namespace relevo::model {

/// Why a node cannot be fenced now.
struct FencingBlocker {
  UserMessage why;
  UserMessage advice{};  ///< A sentence that tells the administrator what to do. It can be empty.
  bool operator==(const FencingBlocker&) const = default;
};

/// The volatile holds. They exist only in the memory of the resource manager. Nodes are identified by name.
struct Holds {
  /// The lost nodes that have not been fenced and whose guard time has not expired. They are not fenced yet, and
  /// resources that may be active on them do not start elsewhere.
  std::set<std::string> guarded_nodes{};
  /// The nodes that cannot be fenced now.
  std::map<std::string, FencingBlocker> fencing_blockers{};
  /// The nodes with a pending fence. Nothing is started or promoted on them.
  std::set<std::string> nodes_being_fenced{};
  /// The resources whose start or promotion the nodes have just refused, because it would exceed an instance limit.
  std::set<std::string> refused_resources{};
  /// A node that the DC lost while the DC itself was paused or unreachable, or an empty string. That node may have
  /// taken over any resource.
  std::string lost_during_pause{};
  /// The absent nodes that may have had quorum until a moment ago. They may run any resource, whatever their history
  /// says.
  std::set<std::string> unobserved_nodes{};
  bool operator==(const Holds&) const = default;
};

}  // namespace relevo::model
