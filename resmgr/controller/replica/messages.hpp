// The vocabulary of the group: what controllers say to each other in the agreed order. Bytes meet it only in the codec.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "resmgr/controller/replica/config_ancestry.hpp"
#include "resmgr/controller/replica/device_trust.hpp"
#include "resmgr/controller/replica/fences.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::controller {

/// The protocol level of this release. The members follow the rules of the lowest level among them.
/// docs/internals/controller.md, "Two releases", lists what each level adds.
inline constexpr std::uint8_t own_level = 6;
/// The level of the previous release. This release never synchronizes with a member of a lower level.
inline constexpr std::uint8_t oldest_level = 5;

/// A transient node attribute.
struct AttributeValue {
  std::string name, value;
  bool operator==(const AttributeValue&) const = default;
};

/// The rest of a member's report in a sync. It is sent just before each Hello.
/// Only `level` and `established` are read if the level is below `oldest_level`.
struct Details {
  std::uint8_t level = own_level;
  bool established = false;  ///< the sender has the right to act, and so the better word about the status
  bool has_copy = true;      ///< false: what its disk had is damaged, and it knows nothing
  /// Since its disk was empty it has been in sync with a majority: what had been acknowledged before is on it.
  bool proven = false;
  ConfigAncestry trail;  ///< of its configuration
  /// Of its own node; nothing when the process has just started and does not know them.
  std::optional<std::vector<AttributeValue>> attributes;
  std::string boot{};              ///< see Incarnation
  bool has_resources = false;      ///< managed resources are or may be active on the sender
  bool has_called_device = false;  ///< the sender's state has a dispatched fence, which must not be forgotten
  bool has_unknown_resources = false;  ///< the sender may run resources that its history does not show
  std::vector<AgedUnfencingCall> unfencing_calls{};  ///< those that the sender knows, on any node
  std::vector<DeviceVerdict> device_verdicts{};
};

/// Writes the calls in the format of Details and of the restart state.
void put_unfencing_calls(Writer& out, const std::vector<AgedUnfencingCall>& calls);
/// Reads what put_unfencing_calls() has written.
[[nodiscard]] std::vector<AgedUnfencingCall> get_unfencing_calls(Reader& in);

/// The `num_updates` in the Hello of a state with attribute changes that its epoch does not show.
inline constexpr std::uint64_t unranked_changes_mark = 0xffffffff;

/// "I am here, and this is what I have": sent by every member after a view with joiners.
struct Hello {
  std::string name;
  std::uint64_t instance = 0;  ///< see mark_instance()
  std::uint64_t lineage = 0;  ///< see docs/internals/controller.md, "Which CIB wins"
  cib::Version version;
  bool shutting_down = false;
  std::vector<executor::OperationResult> history;  ///< of this node's own executor, operations in flight as pending
  Details details{0,    false, true,
                  true, {},    {}};  ///< not part of its bytes: what the sender said just before, or of level 0
};

/// An instance number that tells whoever knows it that its owner sends Details. To level 0 it is any number.
[[nodiscard]] std::uint64_t mark_instance(std::uint64_t random);
[[nodiscard]] bool sends_details(std::uint64_t instance);

/// The last command of a node's process that was applied: a resent one is recognised.
struct LastCommand {
  std::uint64_t instance = 0;
  std::uint64_t id = 0;
  /// Earlier ones that were refused: the sender may not have heard it, and then a resent one is no repetition.
  std::vector<std::uint64_t> refused;
  bool operator==(const LastCommand&) const = default;
};

/// The whole replicated state, from the member that has the best one.
struct Image {
  std::string cib;
  std::uint64_t lineage = 0;
  bool established = false;
  std::vector<groups::Member> seniority;
  std::vector<NodeName> names;
  std::map<NodeId, LastCommand> commands;
  std::vector<NodeId> orphaned;  ///< hosts that left the ring after their resource manager had vanished
  Fences fences{};
  std::map<NodeId, Incarnation> incarnations{};
};

/// "These members keep the others waiting": they are left out of this round.
struct GiveUp {
  std::vector<groups::Member> members;  ///< of the view in which it was sent
  std::vector<groups::Member> mute;
};

/// A change that a client asked for. Safe delivery for changes of the CIB, agreed for the rest.
struct Command {
  std::uint64_t instance = 0;
  std::uint64_t id = 0;
  std::variant<cib::Change, CleanupRequest, AttributeRequest, FenceRequest, FenceCleanupRequest> what;
};

/// "My disk has the configuration of this version."
struct OnDisk {
  cib::Version version;  ///< num_updates 0
  std::string digest;    ///< of the text on disk
};

/// The leader fires an action: the node runs it, everyone records it as pending.
struct OpRequest {
  std::string node;
  WallTime at;
  executor::Operation operation;
};
struct OpResult {
  std::string node;
  executor::OperationResult result;
};
/// The node wants to hand its resources over and leave.
struct NodeShutdown {
  NodeId node;
  WallTime at;
};
/// The leader says that at `position` nothing is left to do.
struct Idle {
  std::uint64_t position = 0;
};
/// The leader waited long enough for a vanished process: its node counts as lost.
/// It also ends the proof that an absent node holds nothing, and applies `node-pending-timeout`.
struct NodeLost {
  NodeId node;
};
/// States differ: everyone says hello again.
struct Resync {};
/// The leader waited long enough for the resource managers of other hosts of the ring: who is in sync goes on without
/// them.
struct Proceed {
  RingId ring;
};
/// What the leader's whole state is at `position`: nobody's may be another.
struct Checksum {
  std::uint64_t position = 0;
  std::string digest;
};
/// The leader's plan wants a node fenced.
struct FencePlanned {
  FenceRequest request;
};
/// What came of a fence.
struct Fenced {
  std::uint64_t number = 0;  ///< of its entry
  bool success = false;
  std::string delegate, devices;  ///< the node that ran the last device, and the devices
  UserMessage reason;             ///< why it failed; after decode(), its English text is exactly the sender's
  WallTime at;
  bool cancelled = false;  ///< the target returned before any device had run
  /// Only watchdog fencing was used, so the target may have stopped its resources instead of resetting.
  bool self_fenced = false;
};
/// The fence devices report that a lost node is off (rule P1 in docs/internals/safety.md).
struct PoweredOff {
  NodeId node;
  RingId ring;                    ///< the devices were asked in this ring
  std::string origin;             ///< the node that asked
  std::string delegate, devices;  ///< as in Fenced
  WallTime at;
};

/// Asks the resource manager of a node for a NodeAnswer. Neither message changes the replicated state.
struct NodeQuery {
  NodeId target;
  std::uint64_t number = 0;
};
struct NodeAnswer {
  groups::Member sender_of_query;
  std::uint64_t number = 0;
};

/// Makes the members of an older release drop out, because they cannot decode it. Other members ignore it.
struct RefuseOlderMembers {};

/// A node's new verdicts on fence devices.
struct DeviceVerdicts {
  std::vector<DeviceVerdict> verdicts;
};

using Message = std::variant<Hello, Image, GiveUp, Command, OnDisk, OpRequest, OpResult, NodeShutdown, Idle, NodeLost,
                             Resync, Details, Proceed, Checksum, FencePlanned, Fenced, PoweredOff, SecretKeys,
                             NodeQuery, NodeAnswer, RefuseOlderMembers, DeviceVerdicts>;

[[nodiscard]] Bytes encode(const Message& message);
/// Total: any bytes give a message or an error. What a newer release has put behind the fields known here is ignored.
/// Errors: unsupported (a type that this release does not know), invalid.
Result<Message> decode(BytesView bytes);
/// Who does not know this type loses nothing: it travels so that older releases do not even see it (packets.hpp).
[[nodiscard]] bool is_optional(const Message& message);

}  // namespace relevo::controller
