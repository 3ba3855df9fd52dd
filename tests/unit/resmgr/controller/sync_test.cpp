// The hello round: completeness, the choice of the best state, members that are left out.
#include <catch2/catch.hpp>

#include "resmgr/controller/sync/sync.hpp"

using namespace relevo;
using namespace relevo::controller;

namespace {
const groups::Member one{NodeId(1), 1};
const groups::Member two{NodeId(2), 1};
const groups::Member three{NodeId(3), 1};

Hello hello(std::uint64_t lineage, std::uint64_t epoch, std::uint64_t updates = 0) {
  Hello h;
  h.lineage = lineage;
  h.version = {0, epoch, updates};
  return h;
}

bool say(SyncRound& round, const groups::Member& from, Hello h) { return round.hear(from, h); }
}  // namespace

TEST_CASE("sync: the later lineage wins over the greater version", "[controller]") {
  SyncRound round;
  round.restart({one, two, three}, {});
  say(round, one, hello(4, 99));
  say(round, two, hello(8, 5));
  CHECK_FALSE(round.is_complete());
  say(round, three, hello(8, 6));
  CHECK(round.is_complete());
  CHECK(round.chosen() == three);
}

TEST_CASE("sync: among equals the lowest member is chosen", "[controller]") {
  SyncRound round;
  round.restart({one, two, three}, {});
  for (const auto& m : {three, two, one}) say(round, m, hello(4, 7, 1));
  CHECK(round.chosen() == one);
  say(round, two, hello(4, 7, 2));
  CHECK(round.chosen() == two);
}

TEST_CASE("sync: who departs is not waited for", "[controller]") {
  SyncRound round;
  round.restart({one, two}, {});
  say(round, one, hello(1, 1));
  round.depart(two);
  CHECK(round.is_complete());
}

TEST_CASE("sync: a silent member is left out, and its voice starts a new round", "[controller]") {
  SyncRound round;
  round.restart({one, two, three}, {});
  say(round, one, hello(1, 1));
  say(round, two, hello(1, 1));
  CHECK(round.laggards() == std::vector{three});
  round.give_up({{one, two, three}, {three}});
  CHECK(round.is_complete());
  CHECK(round.is_mute(three));
  CHECK_FALSE(say(round, three, hello(1, 1)));
}

TEST_CASE("sync: giving up on someone who has spoken meanwhile does nothing", "[controller]") {
  SyncRound round;
  round.restart({one, two}, {});
  say(round, one, hello(1, 1));
  say(round, two, hello(9, 1));
  round.give_up({{one, two}, {one}});
  CHECK_FALSE(round.is_mute(one));
  // All have spoken and the chosen one is silent: then it is the one to leave out.
  round.give_up({{one, two}, {two}});
  CHECK(round.chosen() == one);
  round.give_up({{one}, {one}});  // of another view
  CHECK_FALSE(round.is_mute(one));
}

TEST_CASE("sync: who lost its copy is never chosen, and when all did nobody is", "[controller]") {
  SyncRound round;
  round.restart({one, two}, {});
  auto blank = hello(9, 9);
  blank.details.has_copy = false;
  say(round, one, blank);
  CHECK_FALSE(round.chosen().has_value());
  say(round, two, hello(0, 0));
  CHECK(round.chosen() == two);
}

TEST_CASE("sync: of two with the same configuration the one that may act knows the status better", "[controller]") {
  SyncRound round;
  round.restart({one, two}, {});
  auto idle = hello(4, 7, 90);
  auto acting = hello(4, 7, 3);
  acting.details.established = true;
  say(round, one, idle);
  say(round, two, acting);
  CHECK(round.chosen() == two);
}

TEST_CASE("sync: a hello counts with the details said for the same round", "[controller]") {
  SyncRound round;
  round.restart({one}, {});
  auto h = hello(4, 7);
  h.instance = mark_instance(12345678901234567ULL);
  Details details;
  details.established = true;
  round.hear(one, details);
  round.restart({one, two}, {});  // between the two somebody joined
  CHECK(say(round, one, h));
  CHECK(round.hellos().empty());
  round.hear(one, details);
  CHECK(say(round, one, h));
  REQUIRE(round.hellos().contains(one));
  CHECK(round.hellos().at(one).details.established);
}
