// A node's side: connects, proves itself, reports where the node is, and knows whether the arbiter's vote counts now.
// It does no I/O and counts no votes.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/base/note.hpp"
#include "common/base/sign_of_life.hpp"
#include "membership/arbiter/messages.hpp"
#include "membership/arbiter/proof.hpp"
#include "membership/quorum/device.hpp"

namespace relevo::arbiter {

struct ClientOptions {
  std::string cluster;
  NodeId node;
  Incarnation incarnation;
  Settings settings;
  Token token{};
  Duration longest_lease = 10s;  ///< `quorum.device.timeout`: a vote is never good for longer than that
  Duration connect_timeout = 5s;
};

struct Connect {};
struct SendFrame {
  Bytes bytes;
};
struct Disconnect {};
using ClientAction = std::variant<Connect, SendFrame, Disconnect>;

struct ClientOutput {
  std::vector<ClientAction> actions;  ///< in order
  Notes notes;
  std::optional<SignOfLife> sign{};  ///< the answer to Client::ask_last_heard()
};

class Client final : public quorum::Device {
 public:
  explicit Client(ClientOptions options) : options_(std::move(options)) {}
  /// This one goes on where `old` ends, which talked with the same arbiter: its vote stays good for the rest of the lease.
  void take_over(const Client& old);

  [[nodiscard]] ClientOutput start(Instant now);
  [[nodiscard]] ClientOutput on_connected(const Binding& binding, Instant now);
  [[nodiscard]] ClientOutput on_frame(BytesView bytes, Instant now);
  [[nodiscard]] ClientOutput on_lost(const UserMessage& why, Instant now);
  [[nodiscard]] ClientOutput on_tick(Instant now);
  /// The node is on this ring now; votes for another one are void from here on.
  [[nodiscard]] ClientOutput report(Report report, Instant now);
  /// The node has withdrawn the vote that the arbiter took back: all members of its ring know.
  [[nodiscard]] ClientOutput vote_withdrawn(Instant now);
  [[nodiscard]] std::optional<Instant> next_deadline() const override;

  /// The arbiter has proven itself and answers.
  [[nodiscard]] bool is_alive() const override { return state_ == State::up; }
  /// It has given its vote for `ring`, has not taken it back, and was heard of in time.
  [[nodiscard]] bool has_vote(const RingId& ring) const override { return good_ && yes_ && yes_->ring == ring; }
  /// Nobody else can have the vote: it was given for this ring, or for the one before and not refused since, and the lease is
  /// not over. The arbiter is told so, and waits for it to end.
  [[nodiscard]] bool keeps_vote() const override { return good_ && (yes_ || carried_); }
  /// Returns the tenure of the last vote if keeps_vote() is true, and otherwise 0.
  [[nodiscard]] std::uint64_t tenure() const override { return keeps_vote() ? tenure_ : 0; }
  /// It has refused the vote for `ring`.
  [[nodiscard]] bool is_refused(const RingId& ring) const override { return no_ && no_->ring == ring; }

  /// Asks when the arbiter last heard `node`. Does nothing without a connection, or if the arbiter is too old.
  [[nodiscard]] ClientOutput ask_last_heard(NodeId node, Instant now) const;

  /// Sends the next ping early, because the watchdog needs a recent answer.
  [[nodiscard]] ClientOutput ping_now(Instant now);
  /// Returns when the last answered ping was sent.
  [[nodiscard]] std::optional<Instant> last_vouch() const override { return answered_; }
  /// Returns the end of the lease. Requires keeps_vote().
  [[nodiscard]] Instant vote_expires() const override { return *good_until_; }
  /// Returns a time after which `node` has sent no ping that was answered while it kept the vote. Requires has_vote()
  /// for a ring without that node.
  [[nodiscard]] Instant silent_since(NodeId node) const override;

 private:
  enum class State { idle, connecting, proving, up };
  void begin(Instant now, ClientOutput& out);
  void end(const UserMessage& why, Instant now, ClientOutput& out);
  void on_welcome(const Welcome& welcome, Instant now, ClientOutput& out);
  void on_vote(const Vote& vote, ClientOutput& out);
  void send(const Message& message, ClientOutput& out) const;
  void send_report(ClientOutput& out);
  void ping(Instant now, ClientOutput& out);
  [[nodiscard]] Duration ping_interval() const;
  void on_last_heard(const LastHeard& answer, Instant now, ClientOutput& out);
  void look_at_lease(Instant now, ClientOutput& out);

  ClientOptions options_;
  State state_ = State::idle;
  Instant next_;  ///< idle: connect again; connecting and proving: give up; up: the next ping
  Duration wait_{};
  Hello hello_;
  Binding binding_{};
  std::uint16_t version_ = 0;                 ///< of the protocol on this connection
  std::optional<Duration> fastest_answer_;    ///< the shortest round trip of a LastHeard on this connection
  Instant stalled_from_{}, stalled_until_{};  ///< the last time in which those answers were held up
  Duration lease_{};
  std::optional<Instant> good_until_;  ///< of the vote, whatever becomes of the connection
  bool good_ = false;                  ///< it was not over at the last step
  std::uint64_t pings_ = 0;
  std::vector<std::pair<std::uint64_t, Instant>> unanswered_;
  std::optional<Report> report_;
  std::optional<Vote> yes_, no_;
  std::optional<Instant> answered_;
  Instant voted_{};  ///< when the last vote arrived
  std::map<NodeId, Instant> last_answered_;  ///< what the arbiter reported with that vote
  std::uint64_t tenure_ = 0;  ///< of the last yes
  bool carried_ = false;  ///< the last ring's vote was good when that ring broke up
  std::optional<std::uint64_t> to_acknowledge_;
  std::string last_refusal_;
};

}  // namespace relevo::arbiter
