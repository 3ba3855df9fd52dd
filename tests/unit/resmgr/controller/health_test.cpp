// Tests for the health checks and for relevo-drain.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using model::Health;

namespace {

/// Three nodes without fencing. All resources have the given drain time.
struct DrainCluster : testing::TestCluster {
  explicit DrainCluster(const std::string& drain) : TestCluster(3, {{"stonith-enabled", "false"}}) {
    modify("configuration", fmt::format(R"(<configuration><rsc_defaults><meta_attributes id="d">
      <nvpair id="d-drain" name="relevo-drain" value="{}"/></meta_attributes></rsc_defaults></configuration>)",
                                        drain));
  }
  void change(cib::Verb verb, const std::string& section, const std::string& xml) {
    ask(1, ApplyRequest{cib::Change{{{verb, section, xml, verb == cib::Verb::modify}}, "", "test", "root", {}}});
    const auto* error = std::get_if<Error>(&nodes[1].replies.back().answer);
    if (error != nullptr) FAIL(error->message);
    pass(100ms);
  }
  void modify(const std::string& section, const std::string& xml) { change(cib::Verb::modify, section, xml); }
  void locate(const std::string& resource, const std::string& score) {
    change(cib::Verb::create, "constraints",
           fmt::format(R"(<rsc_location id="{0}{1}" rsc="{0}" node="n3" score="{1}"/>)", resource, score));
  }
  void set_ticket(bool granted) {
    modify("status", fmt::format(R"(<tickets><ticket_state id="T" granted="{}"/></tickets>)", granted));
  }
  /// Makes a node report a result of a monitor of S3.
  void report_monitor(std::uint32_t node, std::chrono::milliseconds interval, int rc) {
    executor::OperationResult result;
    result.operation = {"S3", "ocf", "heartbeat", "Dummy", "monitor", interval, 20s, 0s, {}, {}, 0, "1:1:0:x"};
    if (interval == 0s) result.operation.expected_rc = model::ocf_not_running;
    result.call_id = 1000;
    result.rc = rc;
    result.status = model::OpStatus::done;
    input(node, result);
  }
  Health check(const std::string& path) { return nodes[3].core.health(*model::parse_health_check(path), now, {}); }
};

}  // namespace

TEST_CASE("A health check describes only the local node") {
  DrainCluster cluster("0");
  for (const auto* path : {"live", "quorum", "node", "resource/S3"}) CHECK(cluster.check(path) == Health::ok);
  for (const auto* path : {"resource/S1", "resource/S3/promoted", "resource/S3/unpromoted"})
    CHECK(cluster.check(path) == Health::unavailable);
  CHECK(cluster.check("resource/S4") == Health::unknown);
  cluster.connect({{1, 2}, {3}});
  CHECK(cluster.check("live") == Health::ok);
  for (const auto* path : {"quorum", "node", "resource/S3"}) CHECK(cluster.check(path) == Health::unavailable);
}

TEST_CASE("A failed resource fails its check even if the cluster does not stop it") {
  DrainCluster cluster("0");
  cluster.modify("crm_config", R"(<cluster_property_set id="cib-bootstrap-options">
    <nvpair id="m" name="maintenance-mode" value="true"/></cluster_property_set>)");
  CHECK(cluster.check("resource/S3") == Health::ok);
  cluster.report_monitor(3, 10s, model::ocf_error);
  CHECK(cluster.holders("S3") == "n3");
  CHECK(cluster.check("resource/S3") == Health::unavailable);
}

TEST_CASE("The check fails for the drain time before the stop, but for at most half of cluster-delay") {
  const auto [drain, wait] = GENERATE(table<std::string, Duration>({{"2s", 2s}, {"1h", 30s}}));
  DrainCluster cluster(drain);
  cluster.locate("S3", "-INFINITY");
  CHECK(cluster.check("resource/S3") == Health::unavailable);
  cluster.pass(wait - 200ms);
  CHECK(cluster.holders("S3") == "n3");
  cluster.pass(300ms);
  CHECK(cluster.count("stop S3") == 1);
  CHECK(cluster.count("start S3") == 1);
}

TEST_CASE("A group needs all its members and drains once") {
  DrainCluster cluster("2s");
  cluster.change(cib::Verb::create, "resources", R"(<group id="G">
    <primitive id="A" class="ocf" provider="heartbeat" type="Dummy"/>
    <primitive id="B" class="ocf" provider="heartbeat" type="Dummy"/></group>)");
  cluster.locate("G", "INFINITY");
  cluster.pass(5s);
  CHECK(cluster.check("resource/G") == Health::ok);
  cluster.locate("G", "-INFINITY");
  CHECK(cluster.check("resource/G") == Health::unavailable);
  CHECK(cluster.check("resource/A") == Health::ok);
  CHECK(cluster.holders("B") == "n3");
  cluster.pass(2100ms);
  CHECK(cluster.count("stop A on n3") == 1);
}

TEST_CASE("A shutdown waits for the drain") {
  DrainCluster cluster("2s");
  cluster.input(3, ShutdownRequested{});
  cluster.pass(1s);
  CHECK(cluster.check("node") == Health::unavailable);
  CHECK(cluster.holders("S3") == "n3");
  cluster.pass(2s);
  CHECK(cluster.nodes[3].exited);
}

TEST_CASE("A fault skips a drain, and ends one that has begun") {
  DrainCluster cluster("20s");
  cluster.set_ticket(true);
  cluster.change(cib::Verb::create, "constraints", R"(<rsc_ticket id="t" rsc="S3" ticket="T" loss-policy="stop"/>)");
  if (GENERATE(false, true)) cluster.locate("S3", "-INFINITY");
  REQUIRE(cluster.count("stop S3") == 0);
  SECTION("loss of quorum") { cluster.connect({{1, 2}, {3}}); }
  SECTION("loss of the membership daemon") { cluster.input(3, MembershipLost{}); }
  SECTION("loss of a ticket") { cluster.set_ticket(false); }
  SECTION("failure of the resource") {
    cluster.report_monitor(3, 10s, model::ocf_error);
    cluster.pass(400ms);
  }
  CHECK(cluster.count("stop S3 on n3") >= 1);
}

TEST_CASE("A drain does not keep a resource active on two nodes") {
  DrainCluster cluster("20s");
  if (GENERATE(false, true)) cluster.locate("S3", "-INFINITY");
  cluster.nodes[2].running.insert("S3");
  REQUIRE(cluster.holders("S3") == "n2n3");
  cluster.report_monitor(2, 0s, model::ocf_ok);
  cluster.pass(400ms);
  CHECK(std::ranges::count(cluster.holders("S3"), 'n') == 1);
}
