// Tests for ConfigAncestry, which shows whether one configuration contains all changes of another.
#include <catch2/catch.hpp>

#include "resmgr/controller/replica/config_ancestry.hpp"

using namespace relevo;
using namespace relevo::controller;

namespace {
cib::Version version(std::uint64_t epoch) { return {0, epoch, 3}; }
}  // namespace

TEST_CASE("config ancestry: a configuration with later changes contains its ancestor, but not the reverse",
          "[controller]") {
  ConfigAncestry both;
  both.record_change(1, version(1), version(5));
  auto alone = both;
  alone.record_change(2, version(5), version(6));
  CHECK(alone.contains(both));
  CHECK_FALSE(both.contains(alone));
  auto longer = both;
  longer.record_change(1, version(5), version(6));
  CHECK(longer.contains(both));
  CHECK_FALSE(both.contains(longer));
}

TEST_CASE("config ancestry: neither of two diverged configurations contains the other, regardless of version",
          "[controller]") {
  ConfigAncestry both;
  both.record_change(1, version(1), version(5));
  auto a = both;
  auto b = both;
  a.record_change(2, version(5), version(30));
  b.record_change(3, version(5), version(6));
  CHECK_FALSE(a.contains(b));
  CHECK_FALSE(b.contains(a));
}

TEST_CASE("config ancestry: different rings and transitional configurations have different partition hashes",
          "[controller]") {
  const RingId ring{NodeId(1), 8};
  CHECK(partition_hash(ring, {NodeId(1)}) != partition_hash(ring, {NodeId(2)}));
  CHECK(partition_hash(ring, {}) != partition_hash({NodeId(2), 8}, {}));
  CHECK(partition_hash(ring, {}) == partition_hash(ring, {}));
}

TEST_CASE("config ancestry: changes before the first recorded step are assumed to be contained", "[controller]") {
  ConfigAncestry old;  // from a release without trails, or installed by an administrator
  ConfigAncestry young;
  young.record_change(9, version(40), version(41));
  CHECK(young.contains(old));
  CHECK(old.contains(young));
  ConfigAncestry ancient;
  ancient.record_change(3, version(10), version(12));
  CHECK(young.contains(ancient));
  ancient.record_change(4, version(12), version(50));
  CHECK_FALSE(young.contains(ancient));
}

TEST_CASE("config ancestry: the size is limited, the text form round-trips and invalid text is rejected",
          "[controller]") {
  ConfigAncestry trail;
  for (std::uint64_t i = 0; i < 500; ++i) trail.record_change(~i, version(i), version(i + 1));
  CHECK(trail.steps().size() == ConfigAncestry::max_steps);
  CHECK(trail.text().size() < 3900);
  const auto back = ConfigAncestry::parse(trail.text());
  REQUIRE(back.has_value());
  CHECK(*back == trail);
  CHECK(ConfigAncestry::parse("")->is_empty());
  for (const auto* bad : {"1", "0.1", "0.1 zz:0.2", "0.1 1:0", "0.1 12", "x.1 1:0.2"})
    CHECK_FALSE(ConfigAncestry::parse(bad).has_value());
}
