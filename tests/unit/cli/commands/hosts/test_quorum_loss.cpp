// Tests for the quorum check before a node is removed.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/commands/hosts/quorum_loss.hpp"

using relevo::cli::hosts::check_quorum_for_removal;

TEST_CASE("node removal: the remaining nodes must have quorum", "[hosts]") {
  // Two of three nodes are online.
  auto report = nlohmann::json::parse(R"({"quorum": {"quorate": true, "total_votes": 2, "quorum": 2},
    "members": [{"name": "a", "votes": 1}, {"name": "b", "votes": 1}]})");
  CHECK_FALSE(check_quorum_for_removal(report, "b"));
  CHECK(check_quorum_for_removal(report, "offline"));
  SECTION("two_node needs one vote") {
    report["quorum"]["quorum"] = 1;
    CHECK(check_quorum_for_removal(report, "b"));
  }
  SECTION("auto_tie_breaker can keep quorum with half of the votes") {
    report["quorum"]["auto_tie_breaker"] = true;
    CHECK(check_quorum_for_removal(report, "b"));
  }
  SECTION("a cluster without quorum cannot remove any node") {
    report["quorum"]["quorate"] = false;
    CHECK_FALSE(check_quorum_for_removal(report, "offline"));
  }
}
