// A node that returns with a high ring number waits until every member has reserved that number on its disk.
#include <catch2/catch.hpp>

#include "tests/unit/membership/totem/pump.hpp"

using namespace relevo;

namespace {

constexpr std::uint64_t reserved = 2000, beyond_reservation = 5000;

/// A whole ring, in which the disk of node `stalled` takes no number beyond `reserved`.
struct StalledRing {
  StalledRing(std::uint32_t count, NodeId stalled) : nodes(count), last(count) {
    nodes.run_for(3s);
    REQUIRE(nodes.is_whole());
    nodes.put(stalled, totem::Reserved{reserved});
  }

  /// Reboots the last node, and counts the configurations from the moment it is reachable again.
  void reboot_last(std::uint64_t stored) {
    nodes.lose = [this](NodeId from, NodeId to, const wire::Packet&) { return from == last || to == last; };
    nodes.restart(last, stored);
    nodes.run_for(1s);
    nodes.lose = nullptr;
    nodes.reset();
    for (std::uint32_t node = 1; node < last.value; ++node) nodes.connect(NodeId(node), last);
  }

  pump::Pump nodes;
  NodeId last;
};

}  // namespace

TEST_CASE("ring numbers: a joining node waits for a member's disk, and the members keep their ring", "[totem]") {
  const auto count = GENERATE(2U, 3U, 5U);
  const NodeId stalled(GENERATE_COPY(1U, count - 1));
  StalledRing ring(count, stalled);
  ring.reboot_last(beyond_reservation);
  ring.nodes.run_for(30s);
  for (std::uint32_t node = 1; node < count; ++node) {
    CHECK(ring.nodes.installed(NodeId(node)) == 0);
    CHECK(ring.nodes.view(NodeId(node)).members.size() == count - 1);
  }
  ring.nodes.put(stalled, totem::Reserved{beyond_reservation + 1024});
  ring.nodes.run_for(1s);
  CHECK(ring.nodes.is_whole());
  CHECK(ring.nodes.view(stalled).ring.seq > beyond_reservation);
  CHECK(ring.nodes.broken().empty());
}

TEST_CASE("ring numbers: the loss of a member needs no write while another node waits to join", "[totem]") {
  const NodeId stalled(GENERATE(1U, 2U, 3U)), dead(4);
  StalledRing ring(5, stalled);
  ring.reboot_last(beyond_reservation);
  ring.nodes.run_for(2s);
  ring.nodes.lose = [&](NodeId from, NodeId to, const wire::Packet&) { return from == dead || to == dead; };
  for (const auto node : {1U, 2U, 3U, 5U}) ring.nodes.put(NodeId(node), totem::PeerDown{dead});
  ring.nodes.run_for(1s);
  for (const auto node : {1U, 2U, 3U}) {
    const auto view = ring.nodes.view(NodeId(node));
    CHECK(view.state == "operational");
    CHECK(view.members == std::vector{NodeId(1), NodeId(2), NodeId(3)});
    CHECK(view.ring.seq <= reserved);
  }
}

TEST_CASE("ring numbers: a node joins at once unless it would use up the numbers kept for failures", "[totem]") {
  StalledRing ring(3, NodeId(1));
  const bool leaves_headroom = GENERATE(true, false);
  ring.reboot_last(reserved - totem::ring_seq_headroom - (leaves_headroom ? 32 : 0));
  ring.nodes.run_for(2s);
  CHECK(ring.nodes.is_whole() == leaves_headroom);
}
