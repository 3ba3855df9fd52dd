// Two nodes of which one may have missed acknowledged changes. See rule P7 in docs/internals/safety.md.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

class TwoNodes : public TestCluster {
 public:
  TwoNodes() : TestCluster(2) { starts_from_disk = true; }

  /// Returns whether the node acknowledges the request at once.
  bool accepts(std::uint32_t id, Request request) {
    nodes[id].replies.clear();
    ask(id, std::move(request));
    pass(100ms);
    return !nodes[id].replies.empty() && std::holds_alternative<cib::Version>(nodes[id].replies.back().answer);
  }

  bool accepts_attribute(std::uint32_t id, const std::string& name) {
    ApplyRequest request;
    request.change.operations.push_back(
        {cib::Verb::modify, "nodes",
         fmt::format(R"(<node id="{0}"><instance_attributes id="a{0}"><nvpair id="a{0}-{1}" name="{1}" value="1"/>
                        </instance_attributes></node>)",
                     id, name),
         true});
    return accepts(id, std::move(request));
  }

  bool has_text(std::uint32_t id, const std::string& text) {
    return nodes[id].core.snapshot().cib.find(text) != std::string::npos;
  }
};

}  // namespace

TEST_CASE("one of two nodes that was disconnected does not outrank the peer that it then fences") {
  TestCluster cluster(2);
  cluster.input(2, MembershipLost{verbatim("this process has stalled")});
  cluster.disconnect(2);
  cluster.ask(1, property("batch-limit", "7"));
  cluster.pass(100ms);
  REQUIRE(std::holds_alternative<cib::Version>(cluster.nodes[1].replies.back().answer));
  cluster.nodes[1].powered = false;
  cluster.reconnect(2);
  cluster.connect({{2}});
  cluster.pass(10s);
  REQUIRE(cluster.count("status n1") > 0);
  cluster.nodes[1].powered = true;
  cluster.connect({{1, 2}});
  cluster.pass(1s);
  CHECK(cluster.nodes[2].core.snapshot().cib.find("batch-limit") != std::string::npos);
}

TEST_CASE_METHOD(TwoNodes, "a restarted resource manager accepts no change while that of its peer is silent") {
  arbiter_votes_for = GENERATE(0U, 2U);
  connect({{1, 2}});
  disconnect(2);
  REQUIRE(accepts(1, property("batch-limit", "7")));
  disconnect(1);
  SECTION("with its old configuration") {}
  SECTION("with a new disk") {
    nodes[2].disk = {};
    nodes[2].disk.cib = cib::Document().disk_text();
  }
  restart_process(2);
  pass(5s);
  CHECK_FALSE(accepts(2, property("migration-limit", "7")));
  restart_process(1);
  CHECK(accepts(2, property("migration-limit", "7")));
  CHECK(has_text(2, "batch-limit"));
}

TEST_CASE_METHOD(TwoNodes, "a node that may have lost the fence race accepts no change when the Totem ring merges") {
  connect({{1}, {2}});
  pass(1s);
  disconnect(1);
  connect({{1, 2}});
  CHECK_FALSE(accepts(2, property("migration-limit", "7")));
}

TEST_CASE_METHOD(TwoNodes,
                 "a lone node with the arbiter's vote accepts no change after its peer could have taken over") {
  arbiter_votes_for = 1;
  connect({{1, 2}});
  disconnect(2);
  connect({{1}});
  REQUIRE(accepts(1, property("batch-limit", "7")));
  connect({{1, 2}});
  input(1, MembershipLost{verbatim("this process has stalled")});
  disconnect(1);
  reconnect(1);
  connect({{1}});
  CHECK_FALSE(accepts(1, property("migration-limit", "7")));
}

TEST_CASE_METHOD(TwoNodes, "attributes that a node stores alone outrank only an unchanged peer, also after a restart") {
  arbiter_votes_for = GENERATE(0U, 2U);
  connect({{1, 2}});
  disconnect(2);
  const bool has_peer_changed = GENERATE(false, true);
  if (has_peer_changed) REQUIRE(accepts(1, property("batch-limit", "7")));
  power_off(1);
  connect({{2}});
  restart_process(2);
  pass(5s);
  REQUIRE(accepts_attribute(2, "data-status"));
  REQUIRE(accepts_attribute(2, "timeline"));
  restart_process(2);
  boot(1);
  connect({{1, 2}});
  pass(1s);
  CHECK(has_text(2, "batch-limit") == has_peer_changed);
  CHECK(has_text(1, "timeline") != has_peer_changed);
}

TEST_CASE_METHOD(TwoNodes, "attributes that a node stored alone outrank an unchanged peer that has run alone since") {
  arbiter_votes_for = 2;
  connect({{1, 2}});
  power_off(1);
  disconnect(2);
  connect({{2}});
  restart_process(2);
  REQUIRE(accepts_attribute(2, "data-status"));
  power_off(2);
  arbiter_votes_for = 1;
  boot(1);
  connect({{1}});
  boot(2);
  connect({{1, 2}});
  CHECK(has_text(1, "data-status"));
}

TEST_CASE_METHOD(TwoNodes,
                 "attributes do not outrank a peer that was never seen and was only cut off from its storage") {
  ApplyRequest storage;
  storage.change.operations.push_back({cib::Verb::create, "resources", R"(<primitive id="disk" class="stonith"
      type="fence_scsi"><instance_attributes id="d"><nvpair id="d1" name="pcmk_host_list" value="n1 n2"/>
      </instance_attributes></primitive>)"});
  storage.change.operations.push_back({cib::Verb::create, "configuration", R"(<fencing-topology>
      <fencing-level id="f1" target-pattern="n." index="1" devices="disk"/>
      <fencing-level id="f2" target-pattern="n." index="2" devices="power"/></fencing-topology>)"});
  REQUIRE(accepts(1, storage));
  disconnect(2);
  REQUIRE(accepts(1, property("batch-limit", "7")));
  status_works = false;
  power_off(1);
  connect({{2}});
  restart_process(2);
  pass(30s);
  answer_fence(true);
  REQUIRE(accepts_attribute(2, "data-status"));
  REQUIRE(accepts_attribute(2, "timeline"));
  boot(1);
  connect({{1, 2}});
  CHECK(has_text(2, "batch-limit"));
}

TEST_CASE_METHOD(TwoNodes,
                 "a departure does not acknowledge a change before the quorum of the new Totem ring is known") {
  nodes[1].powered = false;
  REQUIRE_FALSE(accepts(2, property("batch-limit", "7")));
  const RingId ring{NodeId(2), 100};
  input(2, Configuration{Configuration::Kind::regular, ring, {NodeId(2)}});
  const auto members = nodes[2].view;
  input(2, groups::GroupView{group_name, ring, {members[1]}, {}, {{members[0], groups::Reason::node_down}}, {}, {}});
  CHECK(nodes[2].replies.empty());
}

TEST_CASE_METHOD(TwoNodes, "the quorum of a merged Totem ring does not acknowledge a change before the sync") {
  nodes[1].powered = false;
  REQUIRE_FALSE(accepts(2, property("batch-limit", "7")));
  const auto members = nodes[2].view;
  QuorumView quorum;
  quorum.ring = {NodeId(1), 100};
  quorum.members = {NodeId(1), NodeId(2)};
  quorum.votes = {1, 1};
  quorum.expected_votes = quorum.total_votes = 2;
  quorum.quorum = 1;
  quorum.quorate = quorum.two_node = quorum.wait_for_all = true;
  // n2 was paused. It goes from the old ring straight into the merged one, while n1 has continued alone.
  input(2, Configuration{Configuration::Kind::transitional, quorum.ring, {NodeId(2)}});
  input(2, groups::GroupView{
               group_name, quorum.ring, {members[1]}, {}, {{members[0], groups::Reason::node_down}}, {}, {}});
  input(2, Configuration{Configuration::Kind::regular, quorum.ring, quorum.members});
  input(2, quorum);
  CHECK(nodes[2].replies.empty());
}
