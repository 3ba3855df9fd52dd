// Computes the cluster's protocol level, and makes a node leave if it is too old to decode a message, or too new
// for the other members.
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
    if (node_level < own_level && node_level >= oldest_supported_level) older.push_back(fmt::format("{}", node));
  }
  if (!older.empty()) out.notes.push_back({Level::notice, msg::membership::older_release(join(older, ", "))});
}

/// Makes this node leave and returns true, if it must not join this ring because of a member's release.
bool Stack::Impl::stay_out_of_old_cluster(const groups::Synced& synced) {
  std::vector<std::string> unsupported;
  bool is_established = false;
  for (const auto& [node, bytes] : synced.notes) {
    const auto note = decode_sync_note(bytes);
    if (note.level < oldest_supported_level) unsupported.push_back(fmt::format("{}", node));
    is_established = is_established || note.has_had_quorum;
  }
  if (unsupported.empty()) return false;
  // One old node that is started by mistake must not stop a cluster that has been upgraded.
  if (is_established)
    out.notes.push_back({Level::error, msg::membership::unsupported_release_joined(join(unsupported, ", "))});
  else
    out.reload.emplace_back(MustLeave{msg::membership::unsupported_release(join(unsupported, ", ")), {}});
  return !is_established;
}

/// Makes this node leave the cluster. All members must apply every ordered message. A node that cannot decode one
/// would have a different state from then on.
void Stack::Impl::leave_as_too_old(NodeId newer) {
  out.reload.emplace_back(MustLeave{msg::membership::release_too_old(newer), {}});
}

}  // namespace relevo::stack
