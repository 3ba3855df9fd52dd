// Decides from the published states of DRBD which copies of a mirrored disk are current.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/takeover/drbd_state.hpp"

namespace relevo::takeover {

/// The state of the copy on one node.
enum class CopyState : std::uint8_t {
  current,
  synchronizing,
  outdated,    ///< it is complete, but may lack the latest writes
  incomplete,  ///< its synchronization was interrupted
  failed,      ///< DRBD has detached the disk
  stopped,     ///< DRBD does not run on the node
  offline,
  unknown,  ///< no node reports it, as in release 0.4.0
};
/// Returns the name of the state in JSON and in metrics.
[[nodiscard]] const char* copy_state_name(CopyState state);

/// The copy on one node.
struct MirrorCopy {
  std::string node;
  CopyState state = CopyState::unknown;
  std::optional<DrbdState> drbd{};  ///< what the node has published
  bool is_expected = true;          ///< false if the node is in standby, or is leaving
  int percent = 0;                  ///< of its synchronization

  /// Returns the state in plain words, with the name of the node.
  [[nodiscard]] UserMessage text() const;
};

/// A resource of the agent ocf:linbit:drbd.
struct Mirror {
  std::string resource;   ///< the ID of the primitive
  std::string name{};     ///< in DRBD's configuration
  std::string service{};  ///< set if `relevo service --mirror` has created the resource
  std::vector<MirrorCopy> copies{};
  std::string constraint{};  ///< the ID of the constraint that DRBD's handler has placed, or empty
  bool is_disabled = false;

  /// Returns whether a node has published a state.
  [[nodiscard]] bool is_reported() const;
  /// Returns whether the copy on `node` is current and gets each write.
  [[nodiscard]] bool is_replicated_on(std::string_view node) const;
  /// Returns whether at least two copies are current and get each write.
  [[nodiscard]] bool is_redundant() const;
  /// Returns whether both nodes run DRBD, and one refuses to connect.
  [[nodiscard]] bool is_split() const;
  /// Returns the node whose copy the clients depend on while the mirror is not redundant, or an empty string.
  [[nodiscard]] std::string sole_current_node() const;
  /// Returns the states of all copies in one line.
  [[nodiscard]] UserMessage summary() const;
  /// Returns what is wrong and what to do, or an empty message.
  [[nodiscard]] UserMessage warning() const;
};

/// Returns whether the primitive has the agent ocf:linbit:drbd.
[[nodiscard]] bool is_drbd(const scheduler::Resource& resource);
/// Returns all mirrors, in the order of the configuration.
[[nodiscard]] std::vector<Mirror> mirrors(const scheduler::ClusterState& cluster);
/// Returns a warning for each service whose conversion to a mirror has not finished.
[[nodiscard]] std::vector<UserMessage> conversion_warnings(const scheduler::ClusterState& cluster);
/// Returns a mirror as the JSON of the status and of a service has it.
[[nodiscard]] nlohmann::json to_json(const Mirror& mirror);
/// Returns the value of the alert attribute of a node with these states. It is empty if they need no attention.
[[nodiscard]] std::string mirror_alert(const DrbdStates& states);

}  // namespace relevo::takeover
