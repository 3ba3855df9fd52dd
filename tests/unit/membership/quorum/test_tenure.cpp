// Tests the conditions that start and end the tenure of a lone node.
#include <catch2/catch.hpp>

#include "membership/quorum/tenure.hpp"

using namespace relevo;

TEST_CASE("one of two nodes has a tenure only while its peer cannot gain quorum by itself") {
  QuorumView view;
  view.members = {NodeId(1)};
  view.two_node = view.wait_for_all = true;
  CHECK(quorum::tenure(view, 5, 0, 0) != 0);
  SECTION("the peer is in the ring") { view.members.emplace_back(2); }
  SECTION("wait_for_all is off") { view.wait_for_all = false; }
  SECTION("the peer can win a tie") { view.auto_tie_breaker = true; }
  SECTION("the cluster is larger") { view.two_node = false; }
  CHECK(quorum::tenure(view, 5, 0, 0) == 0);
}

TEST_CASE("with an arbiter, a meeting, another grant and another arbiter each end the tenure") {
  QuorumView view;
  view.members = {NodeId(1)};
  view.device_configured = true;
  view.device_votes = 1;
  view.expected_votes = 3;
  const auto first = quorum::tenure(view, 5, 40, 9);
  CHECK(first != 0);
  CHECK(quorum::tenure(view, 6, 40, 9) != first);
  CHECK(quorum::tenure(view, 5, 40, 10) != first);
  CHECK(quorum::tenure(view, 5, 41, 9) != first);
  CHECK(quorum::tenure(view, 5, 40, 0) == 0);
}
