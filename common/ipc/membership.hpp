// What is said on the local socket of relevo-membershipd: every request, every event, to bytes and back.
// No I/O: the frames are carried by common/io/unix_socket. Field order on the wire is the order in the structs.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/cut_off_rule.hpp"
#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/base/view.hpp"

namespace relevo::ipc {

/// Both sides must have the same; it stands first in the welcome.
constexpr std::uint16_t membership_protocol = 2;
/// Longest payload of one multicast.
constexpr std::size_t max_multicast = 1U << 20;
/// Longest name of a group. Source: cpg_join(3), 128 bytes.
constexpr std::size_t max_group_name = 128;
/// Longest order or name of a report.
constexpr std::size_t max_request_text = 4096;

/// The type of a frame. Requests go to the daemon, events to the client.
enum class MembershipFrame : std::uint16_t {
  join = 1,
  leave = 2,
  multicast = 3,
  ping = 4,
  report = 5,
  control = 6,
  flush = 7,
  welcome = 64,
  configuration = 65,
  quorum = 66,
  group_view = 67,
  group_message = 68,
  rejected = 69,
  pong = 70,
  answer = 71,
  flushed = 72,
  goodbye = 73,
  quorum_reason = 74,
  watchdog = 75,  ///< an encoded watchdog::State
  cmap = 76,      ///< the report `cmap` after a change, for clients that have asked for cmap_watch_report
  sign_of_life = 77,  ///< for clients that watch the node; see signs_of_life.hpp
};

// ---- requests -------------------------------------------------------------------------------------------------

/// join and leave.
struct GroupRequest {
  std::string group;
  bool operator==(const GroupRequest&) const = default;
};
struct MulticastRequest {
  std::string group;
  bool safe = false;
  std::uint64_t tag = 0;  ///< comes back in Rejected
  BytesView payload;      ///< lives as long as the frame
};
/// ping and flush (text empty), report (what), control (command). The number comes back in the pong, flushed or answer.
/// A flushed comes when every join, leave and multicast before the flush was taken or rejected.
/// A ping whose text is a heartbeat_text() asks for a watch in both directions; see there.
struct NumberedRequest {
  std::uint32_t number = 0;
  std::string text;
  bool operator==(const NumberedRequest&) const = default;
};

// ---- events ---------------------------------------------------------------------------------------------------

struct NodeEntry {
  NodeId id;
  std::string name;
  std::vector<std::string> addresses;
  std::uint32_t votes = 1;
  bool operator==(const NodeEntry&) const = default;
};
struct Welcome {
  NodeId local;
  std::uint32_t client = 0;
  std::string cluster_name;
  std::vector<NodeEntry> nodes;
  bool operator==(const Welcome&) const = default;
};
struct GroupMember {
  NodeId node;
  std::uint32_t client = 0;
  constexpr auto operator<=>(const GroupMember&) const = default;
};
struct GroupDeparture {
  GroupMember member;
  std::uint8_t reason = 0;  ///< the number of a groups::Reason, 0..4
  bool operator==(const GroupDeparture&) const = default;
};
struct GroupView {
  std::string group;
  RingId ring;
  std::vector<GroupMember> members;
  std::vector<GroupMember> joined;
  std::vector<GroupDeparture> left;
  std::uint8_t join_reason = 0;     ///< of all in `joined`: the number of a groups::Reason, 0..4
  std::vector<std::uint32_t> pids;  ///< of the members, as many as they
  bool operator==(const GroupView&) const = default;
};
struct GroupMessage {
  std::string group;
  GroupMember from;
  bool safe = false;
  BytesView payload;  ///< lives as long as the frame
};
/// A join, leave (tag 0) or multicast that was not taken: nothing was sent.
struct Rejected {
  std::string group;
  std::uint64_t tag = 0;
  Error error;
};
/// The typed reason of the quorum view in the next frame. The clients of earlier releases expect it in this
/// separate frame.
struct QuorumReason {
  std::string encoded;  ///< the result of encode_message()
  bool operator==(const QuorumReason&) const = default;
};
/// Why the daemon ends the connection: the last frame of it.
struct Goodbye {
  std::string reason;  ///< in English
  bool operator==(const Goodbye&) const = default;
};
/// To a report or control request.
struct Answer {
  std::uint32_t number = 0;
  Result<std::string> text;
};

// ---- signs of life ----------------------------------------------------------------------------------------------

/// The text of a ping, and of the pongs that answer it: whoever sends it speaks often enough from now on, and hangs
/// when nothing was heard of it for `longest`. The number of such frames is 0. A side that does not know
/// it leaves the text of its pong empty; then nobody is watched.
[[nodiscard]] std::string heartbeat_text(Duration longest);
/// What such a text says; nothing for any other.
[[nodiscard]] std::optional<Duration> parse_heartbeat_timeout(std::string_view text);
/// The text of a pong that follows the first sign: the daemon sees by itself whether its signs are read, so none has to
/// be given in return. Each of those would wake it up.
constexpr std::string_view reading_will_do = "reading-will-do";
/// The text of a pong which says that a running peer has lost this node. It precedes the resulting membership change.
constexpr std::string_view dropped_by_peer = "dropped-by-peer";
/// Between two signs of the daemon, at most.
constexpr Duration sign_interval = std::chrono::milliseconds(200);
/// A program's first ping may bring along the descriptor of a timer that wakes it up when a sign is missing. The daemon
/// moves that timer with each sign, and says only now and then what would wake up the program.
constexpr Duration told_interval = std::chrono::milliseconds(800);
/// When, after the last sign, the next one is missing: `longest` is what the daemon says of itself.
[[nodiscard]] constexpr Duration sign_missing(Duration longest) { return longest / 2; }

// ---- to bytes and back: a decoder gives a value or an error for any bytes ----------------------------------------

[[nodiscard]] Bytes encode(const GroupRequest& v);
[[nodiscard]] Bytes encode(const MulticastRequest& v);
[[nodiscard]] Bytes encode(const NumberedRequest& v);
[[nodiscard]] Bytes encode(const Welcome& v);
[[nodiscard]] Bytes encode(const Configuration& v);
[[nodiscard]] Bytes encode(const QuorumView& v);
[[nodiscard]] Bytes encode(const QuorumReason& v);
[[nodiscard]] Bytes encode(const GroupView& v);
[[nodiscard]] Bytes encode(const GroupMessage& v);
[[nodiscard]] Bytes encode(const Rejected& v);
[[nodiscard]] Bytes encode(const Answer& v);
[[nodiscard]] Bytes encode(const Goodbye& v);

Result<GroupRequest> decode_group_request(BytesView in);
Result<MulticastRequest> decode_multicast_request(BytesView in);
Result<NumberedRequest> decode_numbered_request(BytesView in);
Result<Welcome> decode_welcome(BytesView in);
Result<Configuration> decode_configuration(BytesView in);
/// Decodes a view that no QuorumReason preceded. Its typed reason is the verbatim text.
Result<QuorumView> decode_quorum_view(BytesView in);
/// `typed` is the frame that preceded the view. The typed reason is verbatim if `typed` is empty or not understood.
Result<QuorumView> decode_typed_quorum_view(BytesView in, const QuorumReason& typed);
/// Decodes only the start of a quorum view. An agent can call this without linking the message catalogue.
[[nodiscard]] std::optional<ClusterContact> decode_cluster_contact(BytesView in);
Result<QuorumReason> decode_quorum_reason(BytesView in);
Result<GroupView> decode_group_view(BytesView in);
Result<GroupMessage> decode_group_message(BytesView in);
Result<Rejected> decode_rejected(BytesView in);
Result<Answer> decode_answer(BytesView in);
Result<Goodbye> decode_goodbye(BytesView in);

}  // namespace relevo::ipc
