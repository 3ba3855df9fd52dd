// What waits while a ring number is being written, what does not, and the order in which the rest follows.
#include <catch2/catch.hpp>

#include "membership/stack/disk_gate.hpp"

using namespace relevo;
using namespace relevo::stack;

namespace {

ClientEvent quorum_event(bool quorate, bool in_doubt = false) {
  QuorumView view;
  view.quorate = quorate;
  view.in_doubt = in_doubt;
  return {true, {}, view};
}

Output with(ClientEvent event) {
  Output output;
  output.events.push_back(std::move(event));
  return output;
}

ArbiterAction frame(const arbiter::Message& message) { return arbiter::SendFrame{arbiter::encode(message)}; }

}  // namespace

TEST_CASE("disk gate: that quorum is lost is told at once, and all in its place once the number is written", "[stack]") {
  DiskGate gate;
  CHECK_FALSE(gate.is_busy());
  gate.close();
  CHECK(gate.keep(with(quorum_event(true))).events.empty());
  CHECK(gate.keep(with(quorum_event(false, true))).events.empty());
  CHECK(gate.keep(with(quorum_event(false))).events.size() == 1);
  CHECK_FALSE(gate.next());
  gate.open();
  REQUIRE(gate.is_busy());
  for (const bool quorate : {true, false, false}) {
    const auto output = gate.next();
    REQUIRE(output);
    CHECK(std::get<QuorumView>(output->events.at(0).body).quorate == quorate);
  }
  CHECK_FALSE(gate.next());
  CHECK_FALSE(gate.is_busy());
}

TEST_CASE("disk gate: of what goes to the arbiter only pings pass", "[stack]") {
  DiskGate gate;
  gate.close();
  Output output;
  output.arbiter = {frame(arbiter::VoteTaken{3}), frame(arbiter::Ping{7}), arbiter::Disconnect{}};
  const auto now = gate.keep(std::move(output));
  REQUIRE(now.arbiter.size() == 1);
  CHECK(arbiter::decode(std::get<arbiter::SendFrame>(now.arbiter[0]).bytes) == arbiter::Message(arbiter::Ping{7}));
  gate.open();
  CHECK(gate.next()->arbiter.size() == 2);
}

TEST_CASE("disk gate: one that needs another number comes first again when that is written", "[stack]") {
  DiskGate gate;
  gate.close();
  for (const bool quorate : {true, false}) (void)gate.keep(with(quorum_event(quorate)));
  gate.open();
  auto first = gate.next();
  REQUIRE(first);
  gate.close();
  gate.put_back(std::move(*first));
  CHECK_FALSE(gate.next());
  gate.open();
  CHECK(std::get<QuorumView>(gate.next()->events.at(0).body).quorate);
}
