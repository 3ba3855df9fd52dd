// What the resource manager tells its membership daemon. Only the last two fields apply without a witness.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace relevo::witness {

/// The process group of the resource managers. A report counts only while its sender is a member.
inline constexpr const char* manager_group = "resmgr";

/// The state of a node's resource manager. It is sent again after each change.
struct ManagerReport {
  bool is_leaving = false;   ///< the node is shutting down
  bool has_fencing = false;  ///< fencing is enabled
  bool is_in_sync = false;   ///< both resource managers are in sync, and both disks work
  bool needs_vote = false;   ///< it must continue although the peer, which is in the ring, cannot store the CIB
  std::uint32_t active_resources = 0;
  /// The last WitnessView::sync_request since which this node has stored a CIB with all changes of both nodes.
  std::uint64_t confirmed_sync = 0;
  bool has_changed_alone = false;  ///< the configuration has changed since this node was last in a ring with its peer
  bool cannot_serve = false;       ///< the node runs no service and could start none
  bool peers_need_quorum = false;  ///< a node without quorum starts no resource
  bool operator==(const ManagerReport&) const = default;
};

/// Returns the report as a command for the membership socket.
[[nodiscard]] std::string to_command(const ManagerReport& report);
/// Returns nothing if `command` is not such a command.
[[nodiscard]] std::optional<ManagerReport> parse_manager_report(std::string_view command);

}  // namespace relevo::witness
