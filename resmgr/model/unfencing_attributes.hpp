// The transient node attributes that control unfencing.
#pragma once

#include <string_view>

namespace relevo::model {

/// Holds the time at which the node was last unfenced.
inline constexpr std::string_view unfenced_attribute = "#node-unfenced";

/// Marks a node that must ask the storage devices whether it still has access (rule P13 in docs/internals/safety.md).
inline constexpr std::string_view storage_doubt_attribute = "#storage-in-doubt";
/// The values of that attribute.
namespace storage_doubt {
/// The devices have not been asked yet. No unfencing may run, because the node's copies may be stale.
inline constexpr const char* unknown = "unknown";
/// The node has fenced a peer that keeps running, and may have done the same. No unfencing may run, because both nodes
/// would get the storage back.
inline constexpr const char* contested = "contested";
/// The node still had access after that fence, at its last query.
inline constexpr const char* won = "won";
/// As `won`, but the peer can restart, act alone, fence this node and run the resources. An `on` could undo that fence.
inline constexpr const char* provisional = "provisional";
/// The devices have failed to answer. The node's copies may be stale, so it is not unfenced while they run.
inline constexpr const char* unanswered = "unanswered";
}  // namespace storage_doubt

/// Holds the value of `unfenced_attribute` for an unfencing that a fence has undone without notice. The node's
/// resources must stop before it is unfenced again.
inline constexpr std::string_view revoked_unfencing_attribute = "#revoked-unfencing";

/// Marks a node whose last unfencing has failed.
inline constexpr std::string_view failed_unfencing_attribute = "#unfencing-failed";

/// Marks a node that may run resources which its history does not show. It is probed before it is unfenced (rules P6
/// and P8 in docs/internals/safety.md).
inline constexpr std::string_view unknown_resources_attribute = "#unknown-resources";

/// Lists the resources whose history a cleanup has erased on the node, although they may be active there. They must be
/// probed, and before the node is unfenced (rule P8). Spaces separate the IDs.
inline constexpr std::string_view erased_history_attribute = "#erased-history";

/// Lists the fence devices whose erased probes had reported that they provide unfencing.
inline constexpr std::string_view erased_unfencing_attribute = "#erased-unfencing";

}  // namespace relevo::model
