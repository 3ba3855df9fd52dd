// Tests the question when the arbiter last heard a node, with a real client and a real server.
#include <catch2/catch.hpp>
#include <tuple>

#include "membership/arbiter/client.hpp"
#include "membership/arbiter/server.hpp"

namespace relevo::arbiter {
namespace {

constexpr NodeId asking_node{1}, other_node{2};

/// Node 1 is connected to an arbiter of the given protocol version.
struct AskingNode {
  explicit AskingNode(std::uint16_t version = protocol) {
    server.add_cluster("c", {}, now);
    server.on_connection(1, {}, "");
    std::ignore = client.start(now);
    const auto hello = std::get<SendFrame>(client.on_connected({}, now).actions.at(0));
    auto welcome = std::get<Welcome>(decode(server.on_frame(1, hello.bytes, now).frames.at(0).bytes).value());
    welcome.version = version;
    std::ignore = client.on_frame(encode(welcome), now);
    REQUIRE(client.is_alive());
  }

  void connect_other_node(ConnectionId id) {
    Hello hello{2, "c", other_node, Incarnation{id}, {}, {}};
    hello.proof = prove({}, {}, Side::node, hello);
    server.on_connection(id, {}, "");
    std::ignore = server.on_frame(id, encode(hello), now);
  }

  void ping(ConnectionId id) { std::ignore = server.on_frame(id, encode(Ping{1}), now); }

  Bytes question() const { return std::get<SendFrame>(client.ask_last_heard(other_node, now).actions.at(0)).bytes; }

  std::optional<SignOfLife> answer(const Bytes& asked) {
    const auto frames = server.on_frame(1, asked, now).frames;
    return frames.empty() ? std::nullopt : client.on_frame(frames.at(0).bytes, now).sign;
  }

  Instant now{1h};
  Server server{1s};
  Client client{{"c", asking_node, Incarnation{1}, {}}};
};

}  // namespace

TEST_CASE("the arbiter tells when it last heard a node, and how long that connection had lasted") {
  AskingNode node;
  CHECK_FALSE(node.answer(node.question()));
  node.connect_other_node(2);
  node.now += 500ms;
  node.ping(2);
  node.now += 100ms;
  const auto sign = node.answer(node.question()).value();
  CHECK(sign.node == other_node);
  CHECK(sign.source == SignOfLife::Source::arbiter);
  CHECK(sign.age == 100ms);
  CHECK(sign.unbroken == 500ms);
  CHECK(sign.period == 400ms);

  node.connect_other_node(3);
  CHECK(node.answer(node.question()).value().unbroken == 0s);
  std::ignore = node.server.on_closed(3, node.now);
  CHECK_FALSE(node.answer(node.question()));
}

TEST_CASE("a ping that a stalled arbiter reads late is dated before the stall") {
  AskingNode node;
  node.connect_other_node(2);
  REQUIRE(node.answer(node.question()));
  node.now += 50ms;
  const auto held_up = node.question();
  node.now += 600ms;
  node.ping(2);
  CHECK(node.answer(held_up).value().age == 600ms);
  node.now += 50ms;
  CHECK(node.answer(node.question()).value().age == 650ms);
  node.ping(2);
  CHECK(node.answer(node.question()).value().age == 0s);
}

TEST_CASE("an arbiter of an earlier release is not asked when it last heard a node") {
  const AskingNode node(2);
  CHECK(node.client.ask_last_heard(other_node, node.now).actions.empty());
}

}  // namespace relevo::arbiter
