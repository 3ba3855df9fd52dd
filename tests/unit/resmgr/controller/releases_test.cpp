// A member of a release before the previous one. See "Two releases" in docs/internals/controller.md.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

/// Sends the part of a sync that n2 would send if it ran an older release.
void announce_older_node(TestCluster& cluster, bool is_running_cluster) {
  const groups::Member older{NodeId(2), 99};
  const groups::Member current{NodeId(1), cluster.nodes[1].process};
  cluster.input(1, groups::GroupView{group_name, {NodeId(1), 4}, {current, older}, {older}, {}, {}, {}});
  Details details;
  details.level = oldest_level - 1;
  details.established = is_running_cluster;
  Hello hello;
  hello.name = "n2";
  hello.instance = mark_instance(1);
  for (const auto& message : {Message(details), Message(hello)})
    cluster.input(1, groups::GroupMessage{group_name, older, groups::Guarantee::agreed,
                                          to_pieces(encode(message), is_optional(message)).front()});
}

}  // namespace

TEST_CASE("a node that meets a running cluster of an older release stays out, fences no node, and says why") {
  TestCluster cluster(2);
  cluster.power_off(2);
  cluster.disconnect(2);
  cluster.restart_process(1);
  announce_older_node(cluster, /*is_running_cluster=*/true);
  cluster.events.clear();
  cluster.connect({{1}});
  cluster.pass(90s);
  CHECK_FALSE(cluster.nodes[1].core.is_synced());
  CHECK(cluster.nodes[1].core.snapshot().quorum_reason.text().find("n2 runs an older release") != std::string::npos);
  CHECK(cluster.count("reboot") + cluster.count("status") + cluster.count("start") == 0);

  cluster.boot(2);
  cluster.connect({{1, 2}});
  cluster.pass(90s);
  CHECK(cluster.nodes[1].core.is_synced());
}

TEST_CASE("a node of an older release that joins a running cluster does not stop its resources") {
  TestCluster cluster(2);
  cluster.input(2, ShutdownRequested{});
  cluster.pass(1s);
  REQUIRE(cluster.holders("S2") == "n1");
  cluster.events.clear();
  announce_older_node(cluster, /*is_running_cluster=*/false);
  cluster.pass(30s);
  CHECK(cluster.nodes[1].core.is_synced());
  CHECK(cluster.nodes[1].log.find("node n2 cannot join") != std::string::npos);
  CHECK(cluster.count("stop") + cluster.count("reboot") == 0);
}

TEST_CASE("a member of the previous release stays in sync") {
  TestCluster cluster(2);
  cluster.nodes[2].level = oldest_level;
  cluster.restart_process(2);
  cluster.pass(5s);
  CHECK(cluster.nodes[2].core.is_synced());
  CHECK(cluster.nodes[1].core.digest() == cluster.nodes[2].core.digest());
}
