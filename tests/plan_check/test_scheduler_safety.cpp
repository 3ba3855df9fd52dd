// The scheduler's safety rules on small clusters. The plan checker also checks every plan that these tests make.
#include "resmgr/cib/properties.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "tests/plan_check/graph.hpp"
#include "tests/plan_check/mutate.hpp"
#include "tests/plan_check/plan_check.hpp"
#include "tests/plan_check/test_cib.hpp"
#include "tests/scheduler/planner/random_cib.hpp"

namespace relevo::plan_check::testing {
namespace {

class CheckedPlan {
 public:
  explicit CheckedPlan(TestCib& cib) : document_(cib.document()), plan_(plan_for(document_)) {
    CHECK(to_string(check(document_, plan_)) == "");
  }

  bool has(const std::string& name) { return find_action(plan_, name) != nullptr; }

  bool can_run(const std::string& name) { return has(name) && find_action(plan_, name)->runnable; }

  bool orders(const std::string& first, const std::string& then) {
    const auto id = [&](const std::string& name) {
      return static_cast<StepId>(find_action(plan_, name) - plan_.actions.data());
    };
    return has(first) && has(then) && Graph(plan_).precedes(id(first), id(then));
  }

  /// Returns a meta attribute of an action.
  std::string meta(const std::string& name, const std::string& attribute) {
    REQUIRE(has(name));
    for (const auto& [key, value] : scheduler::attributes_of(plan_, *find_action(plan_, name)))
      if (key == "CRM_meta_" + attribute) return value;
    return "";
  }

 private:
  cib::Document document_;
  scheduler::Plan plan_;
};

/// A promotable clone that runs on all nodes and prefers to be promoted on n2.
TestCib promotable(const std::vector<Operation>& on_n1, const std::string& op = "") {
  TestCib cib;
  cib.add_clone("db", {{"promotable", "true"}}, op.empty() ? "" : cib.operation(op));
  cib.history["db"] = {{"n1", on_n1}, {"n2", {{"start"}}}, {"n3", {{"start"}}}};
  cib.attributes = {{"n1", {{"master-db", "5"}}}, {"n2", {{"master-db", "10"}}}};
  return cib;
}

/// Adds an unmanaged resource on n1 that prevents `resource` from stopping or being demoted.
void pin(TestCib& cib, const std::string& resource, const std::string& action = "start") {
  cib.add("pin", cib.pairs("meta_attributes", {{"is-managed", "false"}}));
  cib.history["pin"]["n1"] = {{"start"}};
  cib.constrain("rsc_order",
                fmt::format("first='{}' first-action='{}' then='pin' then-action='start'", resource, action));
}

TEST_CASE("scheduler: an instance that may be promoted prevents another promotion") {
  TestCib cib;
  SECTION("blocked demote") { cib = promotable({failed("demote")}, "name='demote' interval='0' on-fail='block'"); }
  SECTION("blocked promote") {
    cib = promotable({timed_out("promote")}, "name='promote' interval='0' on-fail='block'");
  }
  SECTION("failed demote, then failed stop") { cib = promotable({failed("demote"), failed("stop")}); }
  SECTION("failed stop, and only the fail count shows the failed demote") {
    cib = promotable({failed("stop")});
    cib.attributes["n1"]["fail-count-db#demote_0"] = "1";
  }
  SECTION("failed demote on a node in maintenance") {
    cib = promotable({failed("demote")});
    cib.attributes["n1"]["maintenance"] = "true";
  }
  SECTION("an unmanaged resource depends on the promoted role") {
    cib = promotable({{"promote"}});
    pin(cib, "db-clone", "promote");
  }
  CHECK_FALSE(CheckedPlan(cib).has("promote db n2"));
}

TEST_CASE("scheduler: a promotion waits until the other instance is proven to be unpromoted") {
  TestCib after_failure = promotable({failed("demote")}), while_pending = promotable({pending("demote")});
  CHECK(CheckedPlan(after_failure).orders("stop db n1", "promote db n2"));
  CHECK(CheckedPlan(while_pending).orders("demote db n1", "promote db n2"));
}

TEST_CASE("scheduler: a node is not unfenced while it has a second copy of a resource") {
  TestCib cib = promotable({{"promote"}});
  cib.history["db"]["n2"] = {{"promote"}};
  cib.add("a");
  cib.history["a"]["n1"] = cib.history["a"]["n2"] = {{"start"}};
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CheckedPlan plan(cib);
  CHECK(plan.orders("stop a n1", "unfence n1"));
  CHECK(plan.orders("demote db n1", "unfence n1"));
}

TEST_CASE("scheduler: an instance of unknown role stops before its node is unfenced beside a primary") {
  TestCib cib = promotable({{"promote"}});
  SECTION("its probe has failed") { cib.history["db"]["n3"] = {failed("monitor")}; }
  SECTION("its demote has failed") { cib.history["db"]["n3"] = {failed("demote")}; }
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CHECK(CheckedPlan(cib).orders("stop db n3", "unfence n3"));
}

TEST_CASE("scheduler: a node is not unfenced beside a primary if its own instance cannot be stopped") {
  TestCib cib = promotable({{"promote"}}, "name='stop' interval='0' on-fail='block'");
  cib.history["db"]["n3"] = {failed("stop")};
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CHECK_FALSE(CheckedPlan(cib).can_run("unfence n3"));
}

TEST_CASE("scheduler: the node of a primary is unfenced only after an instance of unknown role has stopped") {
  TestCib cib = promotable({failed("monitor")});
  cib.history["db"]["n2"] = {{"promote"}};
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CHECK(CheckedPlan(cib).orders("stop db n1", "unfence n2"));
}

TEST_CASE("scheduler: a node is not unfenced if maintenance mode keeps its second copy running") {
  TestCib cib = promotable({{"promote"}});
  cib.add("a");
  cib.history["a"]["n1"] = {{"start"}};
  SECTION("the copy is a second primary") { cib.history["db"]["n2"] = {{"promote"}}; }
  SECTION("the copy is a primitive") { cib.history["a"]["n2"] = {{"start"}}; }
  cib.properties["maintenance-mode"] = "true";
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CheckedPlan plan(cib);
  CHECK_FALSE(plan.can_run("unfence n2"));
  CHECK(plan.can_run("unfence n3"));
}

TEST_CASE("scheduler: no node with an instance beyond clone-max is unfenced before the surplus has stopped") {
  TestCib cib;
  cib.add_clone("a", {{"clone-max", "1"}});
  cib.history["a"]["n1"] = cib.history["a"]["n2"] = {{"start"}};
  cib.prefer("a-clone", "n1", "100");
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CheckedPlan plan(cib);
  CHECK(plan.orders("stop a n2", "unfence n1"));
  CHECK(plan.orders("stop a n2", "unfence n2"));
}

TEST_CASE("scheduler: a node with a copy is unfenced only after the probes on the nodes with storage access") {
  TestCib cib;
  cib.add("a");
  cib.history["a"].erase("n1");
  cib.history["a"]["n2"] = {{"start"}};
  cib.attributes["n1"]["#node-unfenced"] = "1700000000";
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CHECK(CheckedPlan(cib).orders("probe a n1", "unfence n2"));
}

TEST_CASE("scheduler: a node with a copy is unfenced only after an unclean node has been fenced") {
  TestCib cib;
  cib.add("a");
  cib.history["a"]["n2"] = {{"start"}};
  cib.prefer("a", "n2", "100");
  cib.lost.insert("n1");
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CheckedPlan plan(cib);
  CHECK(plan.orders("fence n1", "unfence n2"));
  CHECK_FALSE(plan.orders("fence n1", "unfence n3"));
}

TEST_CASE("scheduler: a node with unknown resources is probed before it is unfenced") {
  TestCib cib;
  cib.add("a");
  cib.history["a"].clear();
  SECTION("the node has lost its list of resources") { cib.attributes["n1"]["#unknown-resources"] = "true"; }
  SECTION("the node has lost that list, and probes are disabled") {
    cib.attributes["n1"]["#unknown-resources"] = "true";
    cib.properties["enable-startup-probes"] = "false";
  }
  SECTION("the node probes a resource that it remembers") { cib.history["a"]["n1"] = {pending("monitor")}; }
  cib.add_fence_device("disk", cib.pairs("meta_attributes", {{"provides", "unfencing"}}));
  CheckedPlan plan(cib);
  CHECK(plan.orders("probe a n1", "unfence n1"));
  CHECK_FALSE(plan.orders("probe a n2", "unfence n2"));
}

TEST_CASE("scheduler: a dependent does not start on a pending promotion or stop") {
  TestCib cib = promotable({pending("promote")});
  cib.attributes["n1"]["master-db"] = "20";
  cib.add("base");
  cib.history["base"]["n1"] = {pending("stop")};
  cib.add("app");
  cib.prefer("base", "n1", "100");
  cib.prefer("app", "n1", "100");
  cib.constrain("rsc_order", "first='db-clone' first-action='promote' then='app' then-action='start'");
  cib.constrain("rsc_order", "first='base' then='app'");
  CheckedPlan plan(cib);
  CHECK(plan.orders("promote db n1", "start app n1"));
  CHECK(plan.orders("start base n1", "start app n1"));
}

TEST_CASE("scheduler: an instance that cannot stop counts against clone-max") {
  TestCib cib;
  cib.add_clone("a", {{"clone-max", "1"}});
  cib.history["a"]["n1"] = {{"start"}};
  cib.prefer("a-clone", "n1", "-INFINITY");
  pin(cib, "a-clone");
  CHECK_FALSE(CheckedPlan(cib).has("start a n2"));
}

TEST_CASE("scheduler: a dependent that cannot stop keeps the last instance of a clone running") {
  TestCib cib;
  cib.add_clone("a", {{"target-role", "Stopped"}});
  cib.history["a"]["n2"] = cib.history["a"]["n3"] = {{"start"}};
  pin(cib, "a-clone");
  CheckedPlan plan(cib);
  CHECK(plan.has("stop a n2") != plan.has("stop a n3"));
}

TEST_CASE("scheduler: a dependent of the promoted role stops before an instance whose demote failed") {
  TestCib cib = promotable({failed("demote")});
  cib.add("app");
  cib.history["app"]["n1"] = {{"start"}};
  cib.constrain("rsc_order", "first='db-clone' first-action='promote' then='app' then-action='start'");
  CHECK(CheckedPlan(cib).orders("stop app n1", "stop db n1"));
}

TEST_CASE("scheduler: a failed stop blocks a resource whose container does not exist or is the resource itself") {
  TestCib cib;
  cib.add("a", cib.pairs("meta_attributes", {{"container", GENERATE(std::string("a"), std::string("missing"))}}));
  cib.history["a"]["n2"] = {failed("stop")};
  CHECK_FALSE(CheckedPlan(cib).has("start a n1"));
}

TEST_CASE("scheduler: a resource that may be active keeps its capacity and its anti-colocations") {
  const bool by_capacity = GENERATE(true, false);
  TestCib cib;
  const Settings one_unit{{"cpu", "1"}};
  cib.add("b", cib.pairs("utilization", one_unit) + cib.pairs("meta_attributes", {{"priority", "10"}}));
  cib.add("a", cib.pairs("utilization", one_unit));
  cib.prefer("b", "n2", "-INFINITY");
  cib.prefer("b", "n3", "-INFINITY");
  cib.prefer("a", "n1", "-INFINITY");
  if (by_capacity) {
    cib.properties["placement-strategy"] = "utilization";
    cib.capacities = {{"n1", one_unit}, {"n2", one_unit}};
  } else {
    cib.constrain("rsc_colocation", "rsc='a' with-rsc='b' score='-INFINITY'");
  }
  SECTION("failed stop") { cib.history["a"]["n1"] = {timed_out("stop")}; }
  SECTION("an unmanaged resource depends on it") {
    cib.history["a"]["n1"] = {{"start"}};
    pin(cib, "a");
  }
  CHECK_FALSE(CheckedPlan(cib).has("start b n1"));
}

TEST_CASE("scheduler: a resource is stopped on the target of a pending migration before it starts elsewhere") {
  TestCib cib;
  cib.add("vm", cib.pairs("meta_attributes", {{"allow-migrate", "false"}}));
  Operation migration = pending("migrate_to");
  migration.extra = "migrate_source='n1' migrate_target='n2'";
  cib.history["vm"]["n1"] = {{"start"}, migration};
  cib.prefer("vm", "n3", "100");
  CHECK(CheckedPlan(cib).orders("stop vm n2", "start vm n3"));
}

TEST_CASE("scheduler: a resource does not start while its migration target has vanished during a shutdown") {
  TestCib cib;
  cib.add_fence_device("fence");
  cib.add("vm", cib.pairs("meta_attributes", {{"allow-migrate", "false"}}));
  Operation migration = pending("migrate_to");
  migration.extra = "migrate_source='n1' migrate_target='n2'";
  cib.history["vm"]["n1"] = {{"start"}, migration};
  cib.attributes["n2"] = {{"shutdown", "1700000000"}};
  cib.lost = {"n2"};
  cib.prefer("vm", "n3", "100");
  CheckedPlan plan(cib);
  CHECK_FALSE(plan.can_run("stop vm n2"));
  CHECK_FALSE(plan.can_run("start vm n3"));
}

TEST_CASE("scheduler: a migration to a node in standby is completed before the next one, and before storage stops") {
  TestCib cib;
  cib.add("vm", cib.pairs("meta_attributes", {{"allow-migrate", "true"}}));
  cib.resources += fmt::format("<clone id='disks'>{}</clone>", cib.primitive("disk"));
  cib.constrain("rsc_order", "first='disks' then='vm'");
  for (const char* node : {"n1", "n2", "n3"}) cib.history["disk"][node] = {{"start"}};
  cib.attributes["n2"] = {{"standby", "on"}};
  const std::string nodes = "migrate_source='n1' migrate_target='n2'";
  const auto step = [&](Operation operation) {
    operation.extra = nodes;
    return operation;
  };
  const std::string next = GENERATE("n1", "n3");
  cib.history["vm"]["n1"] = {{"start"}, step({"migrate_to"})};
  SECTION("migrate_to is pending") { cib.history["vm"]["n1"].back() = step(pending("migrate_to")); }
  SECTION("migrate_to has succeeded") {}
  SECTION("migrate_from has succeeded") { cib.history["vm"]["n2"] = {step({"migrate_from"})}; }
  cib.prefer("vm", next, "100");
  CheckedPlan plan(cib);
  CHECK(plan.orders("stop vm n1", "migrate_to vm n2"));
  CHECK(plan.orders("migrate_from vm " + next, "stop disk n2"));
  CHECK_FALSE(plan.has("start vm " + next));
}

TEST_CASE("scheduler: a resource is stopped on the target of a failed migration even if that failure has expired") {
  TestCib cib;
  cib.add("vm", cib.pairs("meta_attributes", {{"allow-migrate", "true"}, {"failure-timeout", "1s"}}));
  Operation migration = failed("migrate_to");
  migration.extra = "migrate_source='n1' migrate_target='n2'";
  cib.history["vm"]["n1"] = {{"start"}, migration};
  cib.prefer("vm", "n1", "100");
  CHECK(CheckedPlan(cib).orders("stop vm n2", "start vm n1"));
}

TEST_CASE("scheduler: anti-colocated resources do not exchange their nodes by two live migrations") {
  TestCib cib;
  for (const char* id : {"a", "b"}) cib.add(id, cib.pairs("meta_attributes", {{"allow-migrate", "true"}}));
  cib.history["a"]["n1"] = cib.history["b"]["n2"] = {{"start"}};
  cib.prefer("a", "n2", "100");
  cib.prefer("b", "n1", "100");
  cib.constrain("rsc_colocation", "rsc='b' with-rsc='a' score='-INFINITY'");
  CheckedPlan plan(cib);
  CHECK(plan.orders("stop a n1", "migrate_to b n2"));
  CHECK(plan.orders("stop b n2", "start a n2"));
}

TEST_CASE("scheduler: relevo-start-alone starts a resource without quorum on two nodes, but not on three") {
  TestCib cib;
  cib.add("a", cib.pairs("meta_attributes", {{"relevo-start-alone", "true"}}));
  cib.lost = {"n2", "n3"};
  const cib::Document document = cib.document();
  document.root().attribute("have-quorum").set_value("0");
  scheduler::Plan of_three = plan_for(document);
  CHECK(find_action(of_three, "start a n1") == nullptr);
  document.section("nodes").remove_child(document.section("nodes").last_child());
  scheduler::Plan of_two = plan_for(document);
  CHECK(find_action(of_two, "start a n1") != nullptr);
}

TEST_CASE("scheduler: stop_unexpected restarts a dependent only if it has no unexpected instance of its own") {
  TestCib cib;
  const std::string members = cib.primitive("a") + cib.primitive("b");
  cib.resources = fmt::format("<group id='g'>{}{}</group>",
                              cib.pairs("meta_attributes", {{"multiple-active", "stop_unexpected"}}), members);
  cib.prefer("g", "n1", "100");
  cib.history["a"]["n1"] = cib.history["a"]["n2"] = cib.history["b"]["n1"] = {{"start"}};
  CHECK(CheckedPlan(cib).orders("stop a n2", "start b n1"));
  cib.history["b"]["n2"] = {{"start"}};
  CHECK(CheckedPlan(cib).orders("stop b n2", "stop a n2"));
  CHECK_FALSE(CheckedPlan(cib).has("stop b n1"));
}

TEST_CASE("scheduler: the monitor of the promoted role is cancelled before every demote") {
  const std::string monitor = "name='monitor' interval='1s' role='Promoted'";
  TestCib cib = promotable({{"promote"}, {"monitor", 8, 8, 1000}}, monitor);
  SECTION("the role moves") {}
  SECTION("the node goes into standby") { cib.attributes["n1"]["standby"] = "on"; }
  SECTION("the node shuts down") { cib.attributes["n1"]["shutdown"] = "1500"; }
  SECTION("everything stops") { cib.properties["stop-all-resources"] = "true"; }
  SECTION("removed operations are not cancelled") { cib.properties["cancel-removed-actions"] = "false"; }
  SECTION("the instance is promoted again, and monitored again") {
    cib = promotable({{"promote"}, {"monitor", 1, 8, 1000}}, monitor + " on-fail='demote'");
    cib.attributes["n1"]["master-db"] = "20";
    CHECK(CheckedPlan(cib).orders("promote db n1", "monitor db n1"));
  }
  CHECK(CheckedPlan(cib).orders("cancel db n1", "demote db n1"));
}

TEST_CASE("scheduler: a failed stop inside a guest restarts the guest before the resource starts elsewhere") {
  TestCib cib;
  cib.add_fence_device("power");
  cib.add("vm", cib.pairs("meta_attributes", {{"remote-node", "guest"}, {"resource-stickiness", "1"}}));
  cib.add("a");
  cib.prefer("a", "n2", "100");
  cib.history["vm"]["n1"] = {{"start"}};
  cib.history["guest"]["n1"] = {{"start"}};
  cib.history["a"]["guest"] = {failed("stop")};
  cib.remote_nodes = {"guest"};
  CHECK(CheckedPlan(cib).orders("stop vm n1", "start a n2"));
}

TEST_CASE("scheduler: a remote node is fenced for a failed stop, but not for a connection that never started") {
  TestCib cib;
  cib.add_fence_device("power");
  cib.resources += cib.primitive("far", "", "class='ocf' provider='pacemaker' type='remote'");
  cib.remote_nodes = {"far"};
  cib.history["far"]["n1"] = {timed_out("start")};
  CHECK_FALSE(CheckedPlan(cib).has("fence far"));
  cib.history["far"]["n1"] = {{"start"}};
  cib.add("a");
  cib.prefer("a", "n2", "100");
  cib.history["a"]["far"] = {failed("stop")};
  CHECK(CheckedPlan(cib).orders("fence far", "start a n2"));
}

TEST_CASE("scheduler: a node is unfenced again for a new device and for new parameters") {
  TestCib cib;
  const auto unfences = [&] { return cib.pairs("meta_attributes", {{"provides", "unfencing"}}); };
  cib.add_fence_device("power");
  cib.add_fence_device("disk1", unfences());
  for (const char* node : {"n1", "n2", "n3"}) cib.attributes[node]["#node-unfenced"] = "1000";
  SECTION("nothing has changed") { CHECK_FALSE(CheckedPlan(cib).has("unfence n1")); }
  SECTION("a second device is added") {
    cib.add_fence_device("disk2", unfences());
    cib.history.erase("disk2");
    CHECK(CheckedPlan(cib).orders("unfence n1", "probe disk2 n1"));
  }
  SECTION("the parameters of the second device change") {
    const Settings parameters{{"devices", "/dev/sdb"}};
    cib.add_fence_device("disk2", unfences() + cib.pairs("instance_attributes", parameters));
    CheckedPlan plan(cib);
    CHECK(plan.orders("unfence n3", "start disk2 n3"));
    CHECK(plan.orders("unfence n1", "probe disk2 n1"));
    cib.history["disk2"]["n1"].front().parameters = parameters;
    CHECK_FALSE(CheckedPlan(cib).has("unfence n1"));
  }
}

TEST_CASE("scheduler: notifications list an instance whose start is pending as unpromoted") {
  TestCib cib;
  cib.add_clone("db", {{"promotable", "true"}, {"notify", "true"}}, "");
  cib.history["db"] = {{"n1", {pending("start")}}, {"n2", {{"start"}}}, {"n3", {{"start"}}}};
  cib.attributes = {{"n2", {{"master-db", "10"}}}};
  CHECK(CheckedPlan(cib).meta("promote db n2", "notify_slave_uname").find("n1") != std::string::npos);
}

TEST_CASE("scheduler: priority-fencing-delay protects the most important node of a split without a majority") {
  TestCib cib;
  cib.add_fence_device("power");
  cib.properties["priority-fencing-delay"] = "15s";
  cib.add("a", cib.pairs("meta_attributes", {{"priority", "5"}}));
  cib.history["a"]["n1"] = {{"start"}};
  cib.lost = {"n1"};
  CHECK(CheckedPlan(cib).meta("fence n1", "priority_fencing_delay") == "0");
  cib.lost = {"n1", "n2"};
  CHECK(CheckedPlan(cib).meta("fence n1", "priority_fencing_delay") == "15");
  CHECK(CheckedPlan(cib).meta("fence n2", "priority_fencing_delay") == "0");
}

TEST_CASE("scheduler: the Pacemaker 3 name of a cluster option takes effect and wins over the old name") {
  TestCib cib;
  cib.add_fence_device("power");
  cib.lost = {"n1"};
  cib.history["removed"]["n2"] = {{"start"}};
  cib.properties = {{"stonith-enabled", "false"},        {"fencing-enabled", "true"}, {"fencing-action", "off"},
                    {"stop-removed-resources", "false"}, {"fencing-timeout", "7s"},   {"fence-reaction", "panic"},
                    {"fencing-max-attempts", "INFINITY"}};
  CheckedPlan plan(cib);
  CHECK(plan.meta("fence n1", "stonith_action") == "off");
  CHECK_FALSE(plan.has("stop removed n2"));
  const cib::Document document = cib.document();
  CHECK(cib::bool_option(document, "stonith-enabled"));
  CHECK(cib::duration_option(document, "stonith-timeout") == std::chrono::seconds(7));
  CHECK(cib::text_option(document, "fencing-reaction") == "panic");
  CHECK(cib::number_option(document, "stonith-max-attempts") == 1'000'000);
}

TEST_CASE("scheduler: schema 4.0 selects the defaults of Pacemaker 3") {
  TestCib cib;
  cib.add_fence_device("power");
  cib.add_clone("a", {{"clone-max", "2"}, {"clone-node-max", "2"}});
  cib.history.erase("a");
  cib.lost = {"n1", "n2"};
  CHECK(CheckedPlan(cib).orders("fence n1", "fence n2"));
  CHECK(CheckedPlan(cib).has("start a n3"));
  cib.schema = "pacemaker-4.0";
  CHECK_FALSE(CheckedPlan(cib).orders("fence n1", "fence n2"));
  CHECK(CheckedPlan(cib).has("start a:1 n3"));
}

TEST_CASE("scheduler: the controller's plans for random clusters and their mutations are safe") {
  for (std::uint64_t seed = 1; seed <= 300; ++seed) {
    auto document = cib::Document::parse(test::random_cib(seed));
    REQUIRE(document);
    for (int round = 0; round < 2; ++round) {
      INFO("seed " << seed << ": " << (round == 0 ? std::string("unchanged") : mutate(*document, seed)));
      const auto plan = scheduler::plan(*document, WallTime{1'700'000'000});
      REQUIRE(plan);
      CHECK(to_string(check(*document, *plan)) == "");
    }
  }
}

}  // namespace
}  // namespace relevo::plan_check::testing
