// The rate of the address resolution requests on one interface.
#include <algorithm>
#include <catch2/catch.hpp>
#include <set>
#include <vector>

#include "common/net/neighbors.hpp"

using namespace relevo;
using namespace std::chrono_literals;

TEST_CASE("a node of five resolves all its peers in the first round after its carrier has returned") {
  CHECK(net::RequestPace().take(4, Instant{} + 1h) == std::vector<std::size_t>{0, 1, 2, 3});
}

TEST_CASE("a request that got no answer is repeated in the next round") {
  net::RequestPace pace;
  REQUIRE(pace.take(4, Instant{}).size() == 4);
  CHECK(pace.take(1, Instant{} + net::RequestPace::interval).size() == 1);
}

TEST_CASE("silent peers take turns, and no second has more than eleven requests") {
  const auto peers = GENERATE(range<std::size_t>(1, 17));
  net::RequestPace pace;
  std::vector<Instant> sent;
  std::set<std::size_t> solicited;
  for (Instant now{}; now < Instant{} + 3s; now += net::RequestPace::interval) {
    for (const auto index : pace.take(peers, now)) {
      sent.push_back(now);
      solicited.insert(index);
    }
    CHECK(std::ranges::count_if(sent, [now](Instant at) { return now - at < 1s; }) <= 11);
  }
  CHECK(solicited.size() == peers);
}
