// The timing, the encodings and the arbiter's part of watchdog fencing. tests/sim/watchdog tests the core.
#include <catch2/catch.hpp>
#include <span>
#include <tuple>

#include "common/message/codes/watchdog.hpp"
#include "common/watchdog/io/device.hpp"
#include "membership/arbiter/client.hpp"
#include "membership/arbiter/server.hpp"
#include "membership/watchdog/messages.hpp"
#include "membership/watchdog/records.hpp"

namespace relevo::watchdog {
namespace {

constexpr ClusterTimers standard{200ms, 400ms, 3s}, fast{4ms, 20ms, 20ms}, long_token{200ms, 27s, 30s};
constexpr NodeId one{1}, two{2};

/// Node 2 pings once and falls silent. Returns the messages that node 1 gets until it has the vote.
std::vector<arbiter::Message> messages_after_loss(std::uint16_t version) {
  arbiter::Server server(1s);
  Instant now(1h);
  std::vector<arbiter::Message> received;
  const auto take = [&](const arbiter::ServerOutput& output) {
    auto frames = output.frames;
    for (const auto& [cluster, number, bytes] : output.stores)
      for (const auto& frame : server.on_stored(cluster, number, now).frames) frames.push_back(frame);
    for (const auto& [connection, bytes] : frames)
      if (connection == 1) received.push_back(arbiter::decode(bytes).value());
  };
  server.add_cluster("c", {}, now);
  for (const auto node : {one, two}) {
    arbiter::Hello hello{version, "c", node, Incarnation{1}, {}, {}};
    hello.proof = arbiter::prove({}, {}, arbiter::Side::node, hello);
    server.on_connection(node.value, {}, "");
    for (const auto& message :
         std::vector<arbiter::Message>{hello, arbiter::Ping{1}, arbiter::Report{{one, 1}, {one, two}, {one, two}}})
      take(server.on_frame(node.value, arbiter::encode(message), now));
  }
  now += 1s;
  take(server.on_frame(1, arbiter::encode(arbiter::Report{{one, 2}, {one}, {one, two}}), now));
  now += 1s;
  take(server.on_tick(now));
  return received;
}

}  // namespace

TEST_CASE("the fence wait follows from the granted timeout") {
  CHECK(timing_of(standard, {3s, 2s}).fence_wait == 5830ms);
  CHECK(timing_of(standard, {3s, 3s}).fence_wait == 6600ms);
  CHECK(timing_of(standard, {5s, 4s}).fence_wait == 11s);
  CHECK(timing_of(fast, {1s, 1s}).fence_wait == 2600ms);
  CHECK(timing_of(fast, {2s, 1s}).fence_wait == 4600ms);
  CHECK(timing_of(fast, {3s, 3s}).fence_wait == 6600ms);
  CHECK(timing_of(standard, {3s, 3s, may_reset_late("iTCO_wdt")}).fence_wait == 13200ms);
  CHECK(timing_of(standard, {3s, 3s, may_reset_late("i6300ESB timer")}).fence_wait == 6600ms);
  CHECK(recommended_timeout(standard) == 3s);
  CHECK(recommended_timeout(fast) == 1s);
  CHECK(minimum_timeout(long_token) == 28s);
}

TEST_CASE("every timing covers the clock drift, and lets a new proof allow the next feed") {
  for (const auto& timers : {standard, fast, long_token}) {
    for (auto timeout = 1s; timeout < 300s; ++timeout) {
      const auto timing = timing_of(timers, {timeout, timeout - 1s});
      REQUIRE(timing.proof_lifetime * 11 <= timing.fence_wait * 10);
      REQUIRE(timing.proof_lifetime >= 2 * timeout - timing.feed_interval);
    }
  }
}

TEST_CASE("a packet decodes to itself, also with appended fields, and no prefix of it decodes") {
  const Stamp stamp{7, Instant(1h)};
  const NodeState node{
      two, Mode::armed, 6s, 3s, "iTCO_wdt", Grade::hardware, 3, 2, 700ms, msg::watchdog::disk_hangs("/dev/sdb")};
  const Promise promise{6s, 3, "slot"};
  for (const auto& message :
       std::vector<Message>{VouchRequest{stamp, 9, promise, "boot", node}, Vouch{stamp, 9, {one, 4}, true},
                            FenceQuery{stamp, two, FenceAction::off, "boot"}, SilenceReport{stamp, two, 9, 2s, promise},
                            IdleReport{stamp, "boot"}}) {
    auto bytes = encode_packet(message);
    for (std::size_t size = 0; size < bytes.size(); ++size) REQUIRE_FALSE(decode_packet(BytesView(bytes).first(size)));
    bytes.push_back(1);
    CHECK(decode_packet(bytes) == message);
  }
  const State state{true, WallTime{5}, {node}, SelfReset{WallTime{4}, msg::watchdog::proof_lost()}, 2};
  CHECK(decode_state(encode(state)).value() == state);
}

TEST_CASE("only well-formed commands are accepted") {
  const FenceRequest request{two, FenceAction::off, 10s, true};
  CHECK(parse_command(fence_command(request)) == Command(request));
  CHECK(parse_command(hold_command(Holdings::wanted)) == Command(Holdings::wanted));
  CHECK(parse_command(cancel_command(two)) == Command(CancelFence{two}));
  for (const auto* text :
       {"", "watchdog-hold all", "watchdog-cancel 4294967298", "watchdog-fence 2 off -1 true", "leave-node 2"})
    CHECK_FALSE(parse_command(text));
}

TEST_CASE("a damaged file is not read as a promise") {
  const Promises promises{{one, {6s, 1, "slot"}}, {two, {11s}}};
  const auto bytes = encode(promises);
  CHECK(decode_promises(bytes) == promises);
  for (std::size_t position = 0; position < bytes.size(); ++position) {
    auto damaged = bytes;
    ++damaged[position];
    REQUIRE_FALSE(decode_promises(damaged));
  }
}

TEST_CASE("a file of another kind is not accepted as a watchdog") {
  for (const auto* path : {"/dev/null", "/"})
    CHECK(inspect_device({}, path).error().reason.is(msg::watchdog::not_a_watchdog));
  CHECK(inspect_device({}, "/dev/null/missing").error().kind == ErrorKind::not_found);
}

TEST_CASE("the arbiter reports when it last answered a lost node, but not to a node of an earlier release") {
  CHECK(messages_after_loss(2).back() == arbiter::Message(arbiter::LastAnswered{two, 2s}));
  CHECK(std::get<arbiter::Vote>(messages_after_loss(1).back()).yes);
}

TEST_CASE("without that report, the silence of the arbiter counts from its vote") {
  const Instant start(1h), voted = start + 500ms;
  arbiter::Client client({"c", one, Incarnation{1}, {}});
  std::ignore = client.start(start);
  std::ignore = client.on_connected({}, start);
  std::ignore = client.report({{one, 2}, {one}, {one, two}}, start);
  const auto messages = messages_after_loss(arbiter::protocol);
  for (const auto& message : std::span(messages).first(messages.size() - 1))
    std::ignore = client.on_frame(arbiter::encode(message), voted);
  REQUIRE(client.has_vote({one, 2}));
  CHECK(client.silent_since(two) == voted);
  std::ignore = client.on_frame(arbiter::encode(messages.back()), voted);
  CHECK(client.silent_since(two) == voted - 2s);
}

}  // namespace relevo::watchdog
