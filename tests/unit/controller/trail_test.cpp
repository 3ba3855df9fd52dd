// Tests for Trail, which shows whether one configuration contains all changes of another.
#include <catch2/catch.hpp>

#include "resmgr/controller/trail.hpp"

using namespace relevo;
using namespace relevo::controller;

namespace {
cib::Version version(std::uint64_t epoch) { return {0, epoch, 3}; }
}  // namespace

TEST_CASE("trail: who went on alone holds what the other one has, not the other way round", "[controller]") {
  Trail both;
  both.changed(1, version(1), version(5));
  auto alone = both;
  alone.changed(2, version(5), version(6));
  CHECK(alone.holds(both));
  CHECK_FALSE(both.holds(alone));
  auto longer = both;
  longer.changed(1, version(5), version(6));
  CHECK(longer.holds(both));
  CHECK_FALSE(both.holds(longer));
}

TEST_CASE("trail: two that both went on alone hold neither the other, whatever their versions", "[controller]") {
  Trail both;
  both.changed(1, version(1), version(5));
  auto a = both;
  auto b = both;
  a.changed(2, version(5), version(30));
  b.changed(3, version(5), version(6));
  CHECK_FALSE(a.holds(b));
  CHECK_FALSE(b.holds(a));
}

TEST_CASE("trail: parts of a breaking ring are places of their own", "[controller]") {
  const RingId ring{NodeId(1), 8};
  CHECK(place_of(ring, {NodeId(1)}) != place_of(ring, {NodeId(2)}));
  CHECK(place_of(ring, {}) != place_of({NodeId(2), 8}, {}));
  CHECK(place_of(ring, {}) == place_of(ring, {}));
}

TEST_CASE("trail: what lies before the first step is taken as known", "[controller]") {
  Trail old;  // from a release without trails, or installed by an administrator
  Trail young;
  young.changed(9, version(40), version(41));
  CHECK(young.holds(old));
  CHECK(old.holds(young));
  Trail ancient;
  ancient.changed(3, version(10), version(12));
  CHECK(young.holds(ancient));
  ancient.changed(4, version(12), version(50));
  CHECK_FALSE(young.holds(ancient));
}

TEST_CASE("trail: it stays short and comes back from its text", "[controller]") {
  Trail trail;
  for (std::uint64_t i = 0; i < 500; ++i) trail.changed(~i, version(i), version(i + 1));
  CHECK(trail.steps().size() == Trail::longest);
  CHECK(trail.text().size() < 3900);
  const auto back = Trail::parse(trail.text());
  REQUIRE(back.has_value());
  CHECK(*back == trail);
  CHECK(Trail::parse("")->is_empty());
  for (const auto* bad : {"1", "0.1", "0.1 zz:0.2", "0.1 1:0", "0.1 12", "x.1 1:0.2"})
    CHECK_FALSE(Trail::parse(bad).has_value());
}
