// Tests for adding, changing and removing a node in cluster.conf. An edit may change only the node's own lines and the
// settings that depend on the number of nodes.
#include <catch2/catch.hpp>

#include "common/config/cluster_config.hpp"
#include "common/config/edit/node_list.hpp"
#include "tests/unit/common/config/edit/sample.hpp"
#include "tests/unit/common/config/files.hpp"

using namespace relevo;
using namespace relevo::config;
using config_test::two_node_text;

TEST_CASE("node list: a new node gets the lowest free ID, and removing it restores the original text",
          "[config_edit]") {
  const auto text = two_node_text("udp");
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

TEST_CASE("node list: a duplicate name, an unknown name and removal of the last node are rejected", "[config_edit]") {
  const auto text = two_node_text("udp");
  CHECK_FALSE(add_node(text, "a", {"10.0.0.9"}));
  CHECK_FALSE(remove_node(text, "x"));
  const auto one = remove_node(text, "a");
  REQUIRE(one);
  CHECK_FALSE(remove_node(*one, "b"));
  CHECK_FALSE(add_node("totem {\n}\n", "a", {"10.0.0.9"}));
}

TEST_CASE("node list: two_node is not added to a cluster with a quorum device", "[config_edit]") {
  auto three = add_node(two_node_text("udp"), "d", {"10.0.0.3"});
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

TEST_CASE("node list: setting the votes of a node changes only one line", "[config_edit]") {
  const std::string text =
      "nodelist {\n  # quorum_votes: 9\n  node {\n    nodeid: 1\n  }\n  node {\n    quorum_votes: 2\n    nodeid: 21\n  "
      "}\n}\n";
  CHECK(set_node_votes(text, NodeId(1), 3).value() ==
        "nodelist {\n  # quorum_votes: 9\n  node {\n    nodeid: 1\n    quorum_votes: 3\n  }\n  node {\n    "
        "quorum_votes: 2\n    nodeid: 21\n  }\n}\n");
  CHECK(set_node_votes(text, NodeId(21), 0).value() ==
        "nodelist {\n  # quorum_votes: 9\n  node {\n    nodeid: 1\n  }\n  node {\n    quorum_votes: 0\n    nodeid: "
        "21\n  }\n}\n");
  CHECK(set_node_votes(text, NodeId(2), 1).error().kind == ErrorKind::not_found);
  const auto edited = set_node_votes(config_test::file_text("", 3), NodeId(2), 5).value();
  CHECK(parse_cluster_config(edited, "test").value().nodes[1].votes == 5);
}

TEST_CASE("node list: two_node is also removed from a quorum section before the nodelist", "[config_edit]") {
  const std::string nodes = "nodelist {\n  node {\n    name: a\n    nodeid: 1\n  }\n  # standby\n";
  const std::string second = "  node {\n    # rack 2 {\n    name: b\n    nodeid: 2\n  }\n";
  CHECK(remove_node("quorum {\n  two_node: 1\n}\n" + nodes + second + "}\n", "b").value() ==
        "quorum {\n}\n" + nodes + "}\n");
}
