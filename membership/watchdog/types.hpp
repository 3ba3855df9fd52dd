// The inputs and the output of the watchdog core.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "common/base/note.hpp"
#include "common/sbd/config.hpp"
#include "common/sbd/format.hpp"
#include "common/watchdog/state.hpp"
#include "common/watchdog/timing.hpp"
#include "membership/quorum/basis.hpp"

namespace relevo::watchdog {

/// A node's announcement that it has reset or holds nothing after `wait` without proof.
struct Promise {
  Duration wait{};          ///< zero if the node promises nothing
  std::uint8_t disks = 0;   ///< the number of disks that can also give it proof
  std::string slot_name{};  ///< its name on those disks, if that is not its node name
  [[nodiscard]] bool covers() const { return wait > Duration::zero(); }
  bool operator==(const Promise&) const = default;
};
/// The promises that a node has stored. Its own entry is the strongest one that another node may still rely on.
using Promises = std::map<NodeId, Promise>;

/// The settings with which a watchdog was armed. The daemon keeps them until a reboot, for its next process.
struct Arming {
  std::string device{};
  std::vector<std::string> disks{};
  std::string slot_name{};
  std::chrono::seconds wanted{};
  ClusterTimers timers{};
  bool operator==(const Arming&) const = default;
};

/// Input: the result of Output::arm. The time of the step must be read after the device was last fed.
struct Armed {
  Arming arming{};
  Granted granted{};
  std::string driver{};
  Grade grade = Grade::best_effort;
};
/// Input: Output::arm failed, and the watchdog will not reset the node.
struct ArmFailed {
  UserMessage reason{};
};

/// What is known after a feed. It lets the next process of the daemon continue the same schedule.
struct LastFeed {
  Instant earliest_expiry{};
  Instant latest_expiry{};
  Instant proof{};
  bool operator==(const LastFeed&) const = default;
};

/// What a core starts with.
struct Options {
  NodeId self{};
  std::uint64_t incarnation = 0;  ///< differs for each process
  std::string boot_id{};
  Promises promises{};             ///< the last Output::store
  std::optional<Armed> running{};  ///< set if an earlier process of this boot left the watchdog armed
  /// The last Output::last_feed of that process. It may be set only if the device has stayed open and unfed since.
  std::optional<LastFeed> last_feed{};
};

/// Input: the configuration. It is the first input, and is repeated after each change.
struct Settings {
  bool enabled = false;
  bool paused = false;
  ClusterTimers timers{};
  sbd::Config sbd{};
  UserMessage problem{};  ///< why the configuration cannot be used
};

/// What the local node knows about the arbiter's vote.
struct ArbiterView {
  std::uint64_t id = 0;  ///< as in quorum::Rule
  /// When the last answered ping was sent. It is empty unless this node keeps the vote.
  std::optional<Instant> vouched{};
  /// While this partition has the vote: for each node outside it, a time after which the arbiter has not vouched.
  std::map<NodeId, Instant> silent_since{};
  Instant vote_expires{};
  bool operator==(const ArbiterView&) const = default;
};

/// Input: the membership, after each change.
struct Membership {
  std::map<NodeId, std::uint32_t> votes{};  ///< of all configured nodes
  quorum::Bases bases{};                    ///< see quorum::configured_basis()
  RingId ring{};
  std::set<NodeId> members{};
  bool quorate = false;
  ArbiterView arbiter{};
  bool operator==(const Membership&) const = default;
};

/// Input and output: an authenticated packet from or to another node. It may be lost, delayed or reordered, but it
/// never arrives after a packet from a later process of its sender, or at a later process of its receiver.
struct Packet {
  NodeId peer{};
  Bytes body{};
};

/// Input: Output::feed has ended. The time of the step must be read after that.
struct Fed {
  UserMessage error{};
};
/// Input: Output::store has ended.
struct Stored {
  UserMessage error{};
};

/// Output: one access to a disk. Each disk has at most one job at a time.
struct DiskJob {
  enum class Kind : std::uint8_t {
    read,   ///< read the local node's mailbox
    clear,  ///< read it, and clear it if it still contains `message`
    write,  ///< read it, and write `message` to the mailbox of `target` unless the local node is being fenced
  };
  std::uint64_t id = 0;
  std::string path{};
  Kind kind = Kind::read;
  sbd::MessageType message = sbd::MessageType::clear;
  NodeId target{};
  std::string target_slot{};  ///< empty if the slot has the name of the node
  std::string own_slot{};     ///< likewise
};
/// Input: a DiskJob has ended.
struct DiskDone {
  std::uint64_t id = 0;
  sbd::Timeouts timeouts{};
  sbd::Mailbox mailbox{};  ///< of the local node, after the job
  UserMessage error{};
};

/// Input: the host has been suspended. Its clock has stood still for that time, and its watchdog may have too.
struct Resumed {
  Duration suspended{};
};

/// Input: the time of next_deadline() has come.
struct Tick {};

using Input = std::variant<Settings, Membership, Packet, Holdings, FenceRequest, CancelFence, Armed, ArmFailed, Fed,
                           Stored, DiskDone, Resumed, Tick>;

/// Output: the end of a FenceRequest.
struct FenceResult {
  NodeId target{};
  Status status{};
};

/// Output: the node must fence itself now. The watchdog is never fed again.
struct SelfFence {
  sbd::TimeoutAction action = sbd::TimeoutAction::reboot;
  UserMessage reason{};
};

/// What the shell does after a step. It uses the device in the order of the outputs. Other inputs may precede the
/// answer to `feed` or `arm`, and the core asks for no further use of the device until that answer.
struct Output {
  std::optional<LastFeed> last_feed{};  ///< keep for the next process, and discard before the device is next used
  std::optional<std::chrono::seconds> feed{};  ///< feed once with this timeout, and answer with Fed
  std::optional<Arming> arm{};                 ///< answer with Armed or ArmFailed
  bool disarm = false;                         ///< stop the watchdog, or feed it unconditionally if it cannot stop
  std::optional<SelfFence> self_fence{};
  std::vector<Packet> sends{};
  bool ping_arbiter = false;
  std::vector<DiskJob> disk_jobs{};
  std::optional<Promises> store{};  ///< write durably, and answer with Stored
  bool hold_confirmed = false;      ///< Holdings::wanted has become active, or Holdings::unmanaged has no promise left
  std::vector<FenceResult> fence_results{};
  Notes notes{};
};

}  // namespace relevo::watchdog
