// Clusters without fencing, in which a resource becomes unmanaged at about the time when its node is cut off.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

/// Three nodes, of which n3 gets cut off.
class WindowCluster : public TestCluster {
 public:
  /// Holds from 20 s to 40 s after the start of the test's clock.
  static constexpr std::string_view window = R"(<rule id="r" score="0"><date_expression id="d" operation="in_range"
      start="2023-11-14 23:13:40Z" end="2023-11-14 23:14:00Z"/></rule>)";

  WindowCluster() : TestCluster(3, {{"stonith-enabled", "false"}}) {}

  void add(const std::string& section, const std::string& elements) {
    ApplyRequest request;
    request.change.operations.push_back(
        {cib::Verb::modify, section, fmt::format("<{0}>{1}</{0}>", section, elements), true});
    ask(1, std::move(request));
    pass(100ms);
  }
  void add_cluster_window() {
    add("crm_config", fmt::format(R"(<cluster_property_set id="window">{}
        <nvpair id="w" name="maintenance-mode" value="true"/></cluster_property_set>)",
                                  window));
  }
  void set_meta(std::string_view resource, std::string_view name, std::string_view value) {
    add("resources", fmt::format(R"(<primitive id="{0}"><meta_attributes id="{0}-meta">
        <nvpair id="{0}-{1}" name="{1}" value="{2}"/></meta_attributes></primitive>)",
                                 resource, name, value));
  }
  void move_to_third_node(const std::string& resource) {
    add("constraints", fmt::format(R"(<rsc_location id="move-{0}" rsc="{0}" node="n3" score="INFINITY"/>)", resource));
    REQUIRE(holders(resource) == "n3");
  }
  void delete_third_resource() {
    ApplyRequest request;
    request.change.operations = {{cib::Verb::remove, "constraints", R"(<rsc_location id="l3"/>)"},
                                 {cib::Verb::remove, "resources", R"(<primitive id="S3"/>)"}};
    ask(1, std::move(request));
    pass(1s);
    REQUIRE(nodes[1].core.snapshot().cib.find(R"(<primitive id="S3")") == std::string::npos);
  }
  /// n3 takes its first step in the window when the other nodes can no longer hear it.
  void miss_opening() {
    nodes[3].powered = false;
    pass(22s);
    connect({{1, 2}});
    nodes[3].powered = true;
  }
  void crash() {
    Started started;
    started.goes_on = true;
    started.previous = nodes[3].saved;
    started.remembered = nodes[3].remembered;
    starts_from_disk = true;
    start_process(3, std::move(started));
  }
  void isolate() {
    connect({{1, 2}, {3}});
    pass(10s);
  }
};

}  // namespace

TEST_CASE_METHOD(WindowCluster, "a maintenance window counts only if it has opened while the node was in contact") {
  add_cluster_window();
  const bool was_in_contact = GENERATE(true, false), has_crashed = GENERATE(false, true);
  CAPTURE(was_in_contact, has_crashed);
  was_in_contact ? pass(22s) : miss_opening();
  if (has_crashed) crash();
  isolate();
  CHECK(holders("S3") == (was_in_contact ? "n3" : ""));
  pass(20s);
  CHECK(holders("S3") == (was_in_contact ? "" : "n2"));
}

TEST_CASE_METHOD(WindowCluster, "the stop in a missed window keeps the order, and skips an unmanaged resource") {
  move_to_third_node("S1");
  move_to_third_node("S2");
  set_meta("S1", "is-managed", "false");
  add("constraints", R"(<rsc_order id="order" first="S2" then="S3"/>)");
  add_cluster_window();
  miss_opening();
  slow_task = "stop";
  isolate();
  CHECK(nodes[3].running == std::set<std::string>{"S1", "S2"});
  slow_task.clear();
  finish_slow_operation();
  pass(1s);
  CHECK(nodes[3].running == std::set<std::string>{"S1"});
}

TEST_CASE_METHOD(WindowCluster, "in a missed window, only a resource that needs no quorum keeps running") {
  set_meta("S2", "requires", "nothing");
  move_to_third_node("S2");
  add_cluster_window();
  miss_opening();
  isolate();
  CHECK(nodes[3].running == std::set<std::string>{"S2"});
  ask(3, StopRequest{});
  pass(5s);
  CHECK(nodes[3].exited);
  CHECK(holders("S2") == "n3");
}

TEST_CASE_METHOD(WindowCluster, "a node keeps its resources in a missed window of its own, because the others wait") {
  add("nodes", fmt::format(R"(<node id="3"><instance_attributes id="window">{}
      <nvpair id="w" name="maintenance" value="true"/></instance_attributes></node>)",
                           window));
  miss_opening();
  isolate();
  CHECK(holders("S3") == "n3");
}

TEST_CASE_METHOD(WindowCluster,
                 "an isolated node with a transient maintenance attribute keeps resources after a crash") {
  ask(1, AttributeRequest{"n3", "maintenance", "true"});
  isolate();
  nodes[3].log.clear();
  crash();
  isolate();
  CHECK(holders("S3") == "n3");
  isolate();  // the new process syncs in its second ring
  REQUIRE_THAT(nodes[3].log, Catch::Contains("in sync with 1 of 1"));
  CHECK(holders("S3") == "n3");
}

TEST_CASE_METHOD(WindowCluster, "a resource that is deleted in maintenance mode keeps running") {
  const bool shuts_down = GENERATE(false, true);
  CAPTURE(shuts_down);
  ask(1, property("maintenance-mode", "true"));
  delete_third_resource();
  shuts_down ? input(3, ShutdownRequested{}) : isolate();
  pass(10s);
  CHECK(holders("S3") == "n3");
}

TEST_CASE_METHOD(WindowCluster, "an unmanaged clone keeps running after it has become anonymous") {
  const bool shuts_down = GENERATE(false, true);
  CAPTURE(shuts_down);
  const auto configure_clone = [this](bool is_unique_and_managed) {
    add("resources", fmt::format(R"(<clone id="C"><meta_attributes id="C-meta">
        <nvpair id="C-unique" name="globally-unique" value="{0}"/><nvpair id="C-managed" name="is-managed" value="{0}"/>
        </meta_attributes><primitive id="A" class="ocf" provider="heartbeat" type="Dummy"/></clone>)",
                                 is_unique_and_managed));
    pass(1s);
  };
  configure_clone(true);
  auto instances = nodes[3].running;
  instances.erase("S3");
  REQUIRE(instances.size() == 1);
  configure_clone(false);
  shuts_down ? input(3, ShutdownRequested{}) : isolate();
  pass(10s);
  CHECK(nodes[3].running == instances);
}

TEST_CASE_METHOD(WindowCluster, "an absent node's copy of a deleted resource is not forgotten after a refresh") {
  const bool shuts_down = GENERATE(false, true);
  CAPTURE(shuts_down);
  ask(1, property("maintenance-mode", "true"));
  delete_third_resource();
  ask(1, CleanupRequest{"S3", "n3", true});
  pass(1s);
  if (shuts_down) {
    input(3, ShutdownRequested{});
    pass(5s);
    REQUIRE(nodes[3].exited);
  }
  isolate();
  add("resources", R"(<primitive id="S3" class="ocf" provider="heartbeat" type="Dummy"/>)");
  ask(1, property("maintenance-mode", "false"));
  pass(20s);
  CHECK(holders("S3") == "n3");
  nodes[3].running.erase("S3");
  ask(1, CleanupRequest{"S3", "n3", true});
  pass(1s);
  CHECK_FALSE(holders("S3").empty());
}

TEST_CASE_METHOD(WindowCluster, "a stop that is confirmed during the process grace needs no second confirmation") {
  set_meta("S3", "is-managed", "false");
  disconnect(3);
  nodes[3].running.erase("S3");
  ask(1, CleanupRequest{"S3", "n3", true});
  pass(10s);
  set_meta("S3", "is-managed", "true");
  pass(10s);
  CHECK_FALSE(holders("S3").empty());
}
