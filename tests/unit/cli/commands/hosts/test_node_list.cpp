// Tests for adding and removing a node in cluster.conf, and for the quorum check before a removal. An edit may change
// only the node's own lines and the settings that depend on the number of nodes.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/commands/hosts/new_cluster.hpp"
#include "cli/commands/hosts/node_list.hpp"
#include "cli/commands/hosts/quorum_loss.hpp"
#include "common/config/cluster_config.hpp"

using namespace relevo;
using namespace relevo::cli::hosts;

namespace {

std::string two_nodes() {
  const auto cluster = read_setup({"c", "a", "addr=10.0.0.1", "b", "addr=10.0.0.2", "transport", "udp"});
  REQUIRE(cluster);
  return "# kept\n" + config_text(*cluster);
}

}  // namespace

TEST_CASE("node list: who comes gets the lowest free id, and who goes leaves nothing", "[hosts]") {
  const auto text = two_nodes();
  const auto three = add_node(text, "d", {"10.0.0.3"});
  REQUIRE(three);
  const auto config = config::parse_cluster_config(*three, "test");
  REQUIRE(config);
  CHECK(config->nodes.size() == 3);
  CHECK(config->nodes[2].id == NodeId{3});
  CHECK_FALSE(config->quorum.two_node);
  const auto back = remove_node(*three, "d");
  REQUIRE(back);
  CHECK(*back == text);
  const auto one = remove_node(text, "a");
  REQUIRE(one);
  CHECK(one->find("two_node") == std::string::npos);
  const auto again = add_node(*one, "a", {"10.0.0.1"});
  REQUIRE(again);
  const auto both = config::parse_cluster_config(*again, "test");
  REQUIRE(both);
  CHECK(both->nodes.size() == 2);
  CHECK(both->quorum.two_node);
}

TEST_CASE("node list: a known name, an unknown one and the last node are refused", "[hosts]") {
  const auto text = two_nodes();
  CHECK_FALSE(add_node(text, "a", {"10.0.0.9"}));
  CHECK_FALSE(remove_node(text, "x"));
  const auto one = remove_node(text, "a");
  REQUIRE(one);
  CHECK_FALSE(remove_node(*one, "b"));
  CHECK_FALSE(add_node("totem {\n}\n", "a", {"10.0.0.9"}));
}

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

TEST_CASE("node list: two_node is not added to a cluster with a quorum device", "[hosts]") {
  auto three = add_node(two_nodes(), "d", {"10.0.0.3"});
  REQUIRE(three);
  const std::string quorum = "quorum {\n";
  const auto at = three->find(quorum);
  REQUIRE(at != std::string::npos);
  three->insert(at + quorum.size(), "device {\nmodel: net\nnet {\nhost: 10.0.0.9\n}\n}\n");
  const auto two = remove_node(*three, "d");
  REQUIRE(two);
  CHECK(two->find("two_node") == std::string::npos);
  CHECK(config::parse_cluster_config(*two, "test"));
}
