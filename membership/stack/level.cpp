// Computes the cluster's protocol level, and makes a node leave if it is too old to decode a message.
#include "membership/stack/level.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/stack/impl.hpp"
#include "membership/stack/sync_note.hpp"

namespace relevo::stack {

/// Sets the level to the lowest of all members. Every member does this at the same point in the total order, from the
/// same sync notes. Messages that depend on the level are sent only afterwards.
void Stack::Impl::compute_level(const groups::Synced& synced) {
  std::vector<std::string> older;
  level = own_level;
  for (const auto& [node, bytes] : synced.notes) {
    const auto node_level = decode_sync_note(bytes).level;
    level = std::min(level, node_level);
    if (node_level < own_level) older.push_back(fmt::format("{}", node));
  }
  if (!older.empty()) out.notes.push_back({Level::notice, msg::membership::older_release(join(older, ", "))});
}

/// Makes this node leave the cluster. All members must apply every ordered message. A node that cannot decode one
/// would have a different state from then on.
void Stack::Impl::leave_as_too_old(NodeId newer) {
  out.reload.emplace_back(MustLeave{msg::membership::release_too_old(newer), {}});
}

}  // namespace relevo::stack
