// Tests for complete plans of small clusters: which actions are scheduled, and in which order.
#include <catch2/catch.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <string>

#include "common/message/codes/scheduler.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/scheduler/scheduler.hpp"

using namespace relevo;
using namespace relevo::scheduler;

namespace {

/// Builds a CIB from XML fragments and operation results, and runs the scheduler on it.
struct Cluster {
  std::string options{}, resources{}, constraints{};
  std::map<std::string, std::string> histories{{"n1", ""}, {"n2", ""}};  // by node
  std::string lost{};                                                    // a node that has failed
  std::string defaults{};                                                // the op_defaults section
  std::string standby{};
  std::string joining{};                            // a node whose join is pending
  std::string guests{};                             // the node_state elements of guest nodes
  std::map<std::string, std::string> attributes{};  // nvpair elements, by node
  std::string joining_since = "true";               // `in_ccm` of the joining node: a boolean or a time
  int calls = 0;

  void primitive(const std::string& id, const std::string& inside = "") {
    resources += "<primitive id='" + id + "' class='ocf' provider='pacemaker' type='Dummy'>" + inside + "</primitive>";
  }
  void order(const std::string& first, const std::string& then, const std::string& more = "") {
    constraints +=
        "<rsc_order id='" + first + "-" + then + "' first='" + first + "' then='" + then + "' " + more + "/>";
  }
  void prefer(const std::string& id, const std::string& node) {
    constraints += "<rsc_location id='at-" + id + node + "' rsc='" + id + "' node='" + node + "' score='1000'/>";
  }
  void result(const std::string& id, const std::string& node, const std::string& task, int rc, int expected) {
    const std::string digest = model::operation_digest({}, std::chrono::milliseconds{0}, std::chrono::milliseconds{0});
    const std::string call = std::to_string(++calls),
                      key = call + ":1:" + std::to_string(expected) + ":0a1b2c3d-0000-4000-8000-0123456789ab";
    const std::string type = id == "g1" ? "remote" : "Dummy";  // g1 is the connection to a guest node
    const std::string agent =
        id == "F" ? "class='stonith' type='fence_x'" : "class='ocf' provider='pacemaker' type='" + type + "'";
    histories[node] += "<lrm_resource id='" + id + "' " + agent + "><lrm_rsc_op id='" + id + "-" + node +
                       "' operation_key='" + id + "_" + task + "_0' operation='" + task + "' interval='0' call-id='" +
                       call + "' rc-code='" + std::to_string(rc) + "' op-status='0' transition-key='" + key +
                       "' transition-magic='0:" + std::to_string(rc) + ";" + key + "' op-digest='" + digest +
                       "'/></lrm_resource>";
  }
  void runs(const std::string& id, const std::string& node) {
    for (const auto& [name, history] : std::map(histories))
      name == node ? result(id, name, "start", 0, 0) : result(id, name, "monitor", 7, 7);
  }

  [[nodiscard]] Plan plan(const PlanOptions& with = {.holds = std::nullopt}) const {
    std::string text =
        "<cib crm_feature_set='3.16.1' validate-with='pacemaker-3.8' admin_epoch='0' epoch='1' num_updates='1' "
        "have-quorum='1' dc-uuid='1'><configuration><crm_config><cluster_property_set id='o'>"
        "<nvpair id='o1' name='no-quorum-policy' value='ignore'/>" +
        options + "</cluster_property_set></crm_config><nodes>";
    int id = 0;
    for (const auto& [name, history] : histories)
      text += "<node id='" + std::to_string(++id) + "' uname='" + name + "'><instance_attributes id='s" + name + "'>" +
              (name == standby ? "<nvpair id='s2' name='standby' value='on'/>" : "") +
              (attributes.contains(name) ? attributes.at(name) : "") + "</instance_attributes></node>";
    text += "</nodes><resources>" + resources + "</resources><constraints>" + constraints + "</constraints>" +
            defaults + "</configuration><status>";
    id = 0;
    for (const auto& [name, history] : histories) {
      const std::string number = std::to_string(++id);
      text += "<node_state id='" + number + "' uname='" + name + "' expected='member' " +
              (name == lost      ? "in_ccm='false' crmd='offline' join='down'"
               : name == joining ? "in_ccm='" + joining_since + "' crmd='online' join='pending'"
                                 : "in_ccm='true' crmd='online' join='member'") +
              "><lrm id='" + number + "'><lrm_resources>" + history + "</lrm_resources></lrm></node_state>";
    }
    auto document = cib::Document::parse(text + guests + "</status></cib>");
    REQUIRE(document);
    auto made = scheduler::plan(*document, WallTime{1'700'000'000}, with);
    REQUIRE(made);
    return *made;
  }
};

/// Returns the name of an action, such as `A start n1`.
std::string name_of(const Plan& plan, const Action& action) {
  const std::string resource = action.resource == no_entry ? "" : plan.resources[action.resource].name + " ";
  const std::string task = action.task == Task::probe ? "probe" : std::string(operation_name(action.task));
  return resource + task + (action.node == no_entry ? "" : " " + plan.nodes[action.node].name);
}

/// Returns the sorted names of the runnable actions, without milestones and probes.
std::vector<std::string> done(const Plan& plan) {
  std::vector<std::string> all;
  for (const Action& action : plan.actions)
    if (action.task != Task::milestone && action.task != Task::probe && action.runnable)
      all.push_back(name_of(plan, action));
  std::sort(all.begin(), all.end());
  return all;
}

/// Returns whether `then` depends on `first`, directly or indirectly.
bool waits(const Plan& plan, const std::string& then, const std::string& first) {
  const std::function<bool(const Action&)> reaches = [&](const Action& action) {
    return std::any_of(action.after.begin(), action.after.end(), [&](ActionId id) {
      return name_of(plan, plan.actions[id]) == first || reaches(plan.actions[id]);
    });
  };
  return std::any_of(plan.actions.begin(), plan.actions.end(),
                     [&](const Action& action) { return name_of(plan, action) == then && reaches(action); });
}

const std::string fence_device = "<primitive id='F' class='stonith' type='fence_x'/>";
const std::string no_fencing = "<nvpair id='o2' name='stonith-enabled' value='false'/>";
using Names = std::vector<std::string>;

}  // namespace

TEST_CASE("plan: schedules no action for a resource that runs on its preferred node") {
  Cluster c{.options = no_fencing};
  c.primitive("A");
  c.runs("A", "n1");
  c.prefer("A", "n1");
  CHECK(done(c.plan()).empty());
}

TEST_CASE("plan: a start waits for the probes on all nodes") {
  Cluster c{.options = no_fencing};
  c.primitive("A");
  c.prefer("A", "n2");
  const Plan plan = c.plan();
  CHECK(done(plan) == Names{"A start n2"});
  CHECK(waits(plan, "A start n2", "A probe n1"));
  CHECK(waits(plan, "A start n2", "A probe n2"));
}

TEST_CASE("plan: a dependent stops before its dependency moves and starts afterwards") {
  Cluster c{.options = no_fencing};
  c.primitive("A");
  c.primitive("B");
  c.runs("A", "n1");
  c.runs("B", "n2");
  c.prefer("A", "n2");
  c.prefer("B", "n2");
  c.order("A", "B");
  const Plan plan = c.plan();
  CHECK(done(plan) == Names{"A start n2", "A stop n1", "B start n2", "B stop n2"});
  CHECK(waits(plan, "A stop n1", "B stop n2"));
  CHECK(waits(plan, "A start n2", "A stop n1"));
  CHECK(waits(plan, "B start n2", "A start n2"));
}

TEST_CASE("plan: an optional order constraint does not restart the dependent") {
  Cluster c{.options = no_fencing};
  c.primitive("A");
  c.primitive("B");
  c.runs("A", "n1");
  c.runs("B", "n2");
  c.prefer("A", "n2");
  c.prefer("B", "n2");
  c.order("A", "B", "kind='Optional'");
  CHECK(done(c.plan()) == Names{"A start n2", "A stop n1"});
}

TEST_CASE("plan: a cycle of order constraints is broken with a warning") {
  Cluster c{.options = no_fencing};
  c.primitive("A");
  c.primitive("B");
  c.order("A", "B");
  c.order("B", "A");
  const Plan plan = c.plan();
  CHECK(done(plan).size() == 2);
  CHECK(plan.warnings.size() == 1);
}

TEST_CASE("plan: a utilization cycle between two live migrations is broken without a warning") {
  Cluster c{.options = no_fencing + "<nvpair id='o3' name='placement-strategy' value='utilization'/>"};
  for (const std::string id : {"A", "B"})
    c.primitive(id, "<meta_attributes id='m" + id + "'><nvpair id='n" + id +
                        "' name='allow-migrate' value='true'/></meta_attributes><utilization id='u" + id +
                        "'><nvpair id='v" + id + "' name='memory' value='1'/></utilization>");
  // plan() wraps this text in instance_attributes. The text closes that element to add a utilization element.
  for (const std::string node : {"n1", "n2"})
    c.attributes[node] = "</instance_attributes><utilization id='u" + node + "'><nvpair id='v" + node +
                         "' name='memory' value='2'/></utilization><instance_attributes id='w" + node + "'>";
  c.runs("A", "n1");
  c.runs("B", "n2");
  c.prefer("A", "n2");
  c.prefer("B", "n1");
  const Plan plan = c.plan();
  CHECK(waits(plan, "A migrate_to n1", "B stop n2"));
  CHECK_FALSE(waits(plan, "B migrate_to n2", "A stop n1"));
  CHECK(plan.warnings.empty());
}

TEST_CASE("plan: a resource of a lost node starts elsewhere after the node is fenced") {
  Cluster c;
  c.resources = fence_device;
  c.primitive("A");
  c.runs("A", "n1");
  c.lost = "n1";
  const Plan plan = c.plan();
  CHECK(waits(plan, "A start n2", "stonith n1"));
}

TEST_CASE("plan: the guard time blocks the start of a resource that may be active on the lost node") {
  Cluster c{.options = no_fencing};
  c.primitive("A");
  c.primitive("B");
  c.runs("A", "n1");
  c.result("B", "n1", "stop", 0, 0);
  c.result("B", "n2", "monitor", 7, 7);
  c.lost = "n1";
  CHECK(done(c.plan()) == Names{"A start n2", "B start n2"});
  const Plan guarded = c.plan({.holds = model::Holds{.guarded_nodes = {"n1"}}});
  CHECK(done(guarded) == Names{"B start n2"});
  CHECK(guarded.placements[0].blocked);
  CHECK(text_of(guarded, guarded.placements[0].because) == "guard time after losing n1");
  CHECK(done(c.plan({.holds = model::Holds{.unobserved_nodes = {"n1"}}})).empty());
}

TEST_CASE("plan: each probe has the parameters of its own node") {
  Cluster c{.options = no_fencing};
  const std::string only_on_n2 =
      "<instance_attributes id='set'><rule id='r' score='INFINITY'>"
      "<expression id='e' attribute='#uname' operation='eq' value='n2'/></rule>"
      "<nvpair id='p' name='fake' value='two'/></instance_attributes>";
  SECTION("the rule is on the group") {
    c.resources = "<group id='G'>" + only_on_n2;
    c.primitive("A");
    c.resources += "</group>";
  }
  SECTION("the rule is in a set that is included by id-ref") {
    c.primitive("A", "<instance_attributes id-ref='set'/>");
    c.primitive("B", only_on_n2);
  }
  const Plan plan = c.plan();
  Names with_parameter;
  for (const Action& action : plan.actions) {
    if (action.task != Task::probe || plan.resources[action.resource].name != "A") continue;
    for (const auto& attribute : attributes_of(plan, action))
      if (attribute.first == "fake") with_parameter.push_back(name_of(plan, action));
  }
  CHECK(with_parameter == Names{"A probe n2"});
}

TEST_CASE("plan: the guard time blocks both halves of a live migration") {
  Cluster c{.options = no_fencing};
  c.primitive("A", "<meta_attributes id='m'><nvpair id='m1' name='allow-migrate' value='true'/></meta_attributes>");
  c.runs("A", "n1");
  c.prefer("A", "n2");
  c.histories["n3"] = "";
  c.lost = "n3";
  CHECK(done(c.plan()) == Names{"A migrate_from n2", "A migrate_to n1", "A stop n1"});
  CHECK(done(c.plan({.holds = model::Holds{.guarded_nodes = {"n3"}}})).empty());
}

TEST_CASE("plan: a disabled duplicate does not cancel a running monitor") {
  Cluster c{.options = no_fencing};
  c.primitive("A",
              "<operations><op id='a1' name='monitor' interval='10s' enabled='false'/>"
              "<op id='a2' name='monitor' interval='10s'/></operations>");
  c.runs("A", "n1");
  c.prefer("A", "n1");
  const std::string digest = model::operation_digest({}, std::chrono::seconds{10}, std::chrono::seconds{20});
  std::string& history = c.histories["n1"];
  history.insert(history.rfind("</lrm_resource>"),
                 "<lrm_rsc_op id='A_monitor_10000' operation='monitor' interval='10000' call-id='9' rc-code='0' "
                 "op-status='0' transition-key='9:1:0:x' op-digest='" +
                     digest + "'/>");
  CHECK(done(c.plan()).empty());
}

TEST_CASE("plan: the reason for fencing a pending node names the timeout") {
  Cluster c{.options = "<nvpair id='o2' name='node-pending-timeout' value='60s'/>", .resources = fence_device};
  c.runs("F", "n1");
  c.joining = "n2";
  c.joining_since = "1699999000";
  const Plan plan = c.plan();
  Names reasons;
  for (const Action& action : plan.actions)
    if (action.task == Task::fence) reasons.push_back(text_of(plan, action.because));
  CHECK(reasons == Names{"peer pending timed out on joining the process group"});
}

TEST_CASE("plan: an unconfigured operation uses the op_defaults timeout, and a probe uses the monitor timeout") {
  Cluster c{.options = no_fencing};
  c.primitive("A", "<operations><op id='a1' name='monitor' interval='10s' timeout='7s'/></operations>");
  c.defaults =
      "<op_defaults><meta_attributes id='d'><nvpair id='d1' name='timeout' value='90s'/></meta_attributes>"
      "</op_defaults>";
  const Plan plan = c.plan();
  for (const Action& action : plan.actions) {
    if (action.task == Task::start) CHECK(action.timeout == std::chrono::seconds(90));
    if (action.task == Task::probe || action.task == Task::monitor) CHECK(action.timeout == std::chrono::seconds(7));
  }
  CHECK(done(plan) == Names{"A monitor n1", "A start n1"});
}

TEST_CASE("plan: instances of an ordered clone stop in sequence, even if an instance between them keeps running") {
  Cluster c{.options = no_fencing};
  c.histories["n3"];
  c.resources =
      "<clone id='C'><meta_attributes id='cm'><nvpair id='cm1' name='ordered' value='true'/></meta_attributes>"
      "<primitive id='A' class='ocf' provider='pacemaker' type='Dummy'/></clone>";
  for (const std::string node : {"n1", "n2", "n3"}) c.result("A", node, "start", 0, 0);
  for (const std::string node : {"n1", "n3"})
    c.constraints += "<rsc_location id='no-" + node + "' rsc='C' node='" + node + "' score='-INFINITY'/>";
  const Plan plan = c.plan();
  CHECK(done(plan) == Names{"A stop n1", "A stop n3"});
  CHECK(waits(plan, "A stop n1", "A stop n3"));
}

TEST_CASE("plan: the guard time blocks a clone instance only if clone-max is less than the number of nodes") {
  const auto clone = [](const std::string& most) {
    Cluster c{.options = no_fencing};
    c.resources = "<clone id='C'><meta_attributes id='cm'><nvpair id='cm1' name='clone-max' value='" + most +
                  "'/></meta_attributes><primitive id='A' class='ocf' provider='pacemaker' type='Dummy'/></clone>";
    c.result("A", "n1", "start", 0, 0);
    c.result("A", "n2", "monitor", 7, 7);
    c.lost = "n1";
    return done(c.plan({.holds = model::Holds{.guarded_nodes = {"n1"}}}));
  };
  CHECK(clone("1").empty());
  CHECK(clone("2") == Names{"A start n2"});
}

TEST_CASE("plan: a resource with allow-migrate migrates live, and its dependent keeps running") {
  Cluster c{.options = no_fencing};
  c.primitive("V", "<meta_attributes id='vm'><nvpair id='vm1' name='allow-migrate' value='true'/></meta_attributes>");
  c.primitive("B");
  c.runs("V", "n1");
  c.runs("B", "n2");
  c.prefer("V", "n2");
  c.prefer("B", "n2");
  c.order("V", "B");
  const Plan plan = c.plan();
  CHECK(done(plan) == Names{"V migrate_from n2", "V migrate_to n1", "V stop n1"});
  CHECK(waits(plan, "V stop n1", "V migrate_from n2"));
}

TEST_CASE("plan: a failed guest node restarts with its resources, and no stop is scheduled inside the guest") {
  Cluster c{.options = no_fencing};
  c.primitive("V", "<meta_attributes id='vm'><nvpair id='vm1' name='remote-node' value='g1'/></meta_attributes>");
  c.primitive("A");
  c.result("V", "n1", "monitor", 1, 7);
  c.result("V", "n2", "monitor", 7, 7);
  c.runs("g1", "n1");
  c.histories["g1"];
  c.runs("A", "g1");
  c.guests = "<node_state id='g1' uname='g1' remote_node='true'><lrm id='g1'><lrm_resources>" + c.histories["g1"] +
             "</lrm_resources></lrm></node_state>";
  c.histories.erase("g1");
  c.prefer("A", "g1");
  const Plan plan = c.plan();
  CHECK(done(plan) ==
        Names{"A start g1", "V start n1", "V stop n1", "g1 monitor n1", "g1 start n1", "g1 stop n1", "stonith g1"});
  CHECK(waits(plan, "stonith g1", "V stop n1"));
  CHECK(waits(plan, "V start n1", "stonith g1"));
  CHECK(waits(plan, "A start g1", "g1 start n1"));
}

TEST_CASE("plan: a fence device that is active on two nodes stops on both and starts on one") {
  Cluster c;
  c.resources = fence_device;
  c.result("F", "n1", "start", 0, 0);
  c.result("F", "n2", "start", 0, 0);
  CHECK(done(c.plan()) == Names{"F start n1", "F stop n1", "F stop n2"});
}

TEST_CASE("plan: an inactive resource does not start until it has been probed on a joining node") {
  Cluster c;
  c.resources = fence_device;
  c.primitive("A");
  c.runs("F", "n1");
  c.joining = "n2";
  CHECK(done(c.plan()).empty());
  c.result("A", "n2", "monitor", 7, 7);
  CHECK(done(c.plan()) == Names{"A start n1"});
}

TEST_CASE("plan: if the source of a live migration is lost, the start waits for fencing and for a stop on the target") {
  Cluster c;
  c.resources = fence_device;
  c.primitive("V", "<meta_attributes id='vm'><nvpair id='vm1' name='allow-migrate' value='true'/></meta_attributes>");
  c.runs("F", "n2");
  c.runs("V", "n1");
  c.lost = "n1";
  const std::string started = "</lrm_resource>";
  std::string& history = c.histories["n1"];
  history.insert(
      history.rfind(started),
      "<lrm_rsc_op id='V-to' operation_key='V_migrate_to_0' operation='migrate_to' interval='0' call-id='-1' "
      "rc-code='193' op-status='-1' migrate_source='n1' migrate_target='n2' "
      "transition-key='9:9:0:0a1b2c3d-0000-4000-8000-0123456789ab'/>");
  const Plan plan = c.plan();
  CHECK(waits(plan, "V start n2", "V stop n2"));
  CHECK(waits(plan, "V start n2", "stonith n1"));
}

TEST_CASE("plan: a live migration waits until a lost node is fenced") {
  Cluster c;
  c.histories["n3"];
  c.resources = fence_device;
  c.primitive("V", "<meta_attributes id='vm'><nvpair id='vm1' name='allow-migrate' value='true'/></meta_attributes>");
  c.runs("F", "n2");
  c.runs("V", "n1");
  c.prefer("V", "n2");
  c.lost = "n3";
  CHECK(waits(c.plan(), "V migrate_to n1", "stonith n3"));
}

TEST_CASE("plan: the reason for a move names the node in standby") {
  Cluster c{.options = no_fencing};
  c.primitive("A");
  c.runs("A", "n1");
  c.standby = "n1";
  const Plan plan = c.plan();
  CHECK(done(plan) == Names{"A start n2", "A stop n1"});
  CHECK(text_of(plan, plan.placements[0].because) == "n1 being in standby");
}

TEST_CASE("plan: the reason for a blocked promotion names the colocation, and the instances still start") {
  Cluster c{.options = no_fencing};
  c.primitive("A", "<meta_attributes id='am'><nvpair id='am1' name='target-role' value='Stopped'/></meta_attributes>");
  c.primitive("B");
  c.resources +=
      "<clone id='C'><meta_attributes id='cm'><nvpair id='cm1' name='promotable' value='true'/></meta_attributes>"
      "<primitive id='P' class='ocf' provider='pacemaker' type='Stateful'/></clone>";
  c.order("A", "B");
  c.constraints += "<rsc_colocation id='with' rsc='C' rsc-role='Promoted' with-rsc='B' score='INFINITY'/>";
  const Plan plan = c.plan();
  CHECK(done(plan) == Names{"P start n1", "P start n2"});
  const auto promoted = std::find_if(plan.placements.begin(), plan.placements.end(),
                                     [](const Placement& placement) { return placement.promoted; });
  REQUIRE(promoted != plan.placements.end());
  CHECK(promoted->blocked);
  CHECK(text_of(plan, promoted->because) == "colocation with B");
}

TEST_CASE("plan: an instance with a failed probe that cannot be stopped blocks a promotion, but causes no demote") {
  const auto actions = [](int probe_result, const std::string& last_task) {
    Cluster c{.options = no_fencing};
    c.resources =
        "<clone id='C'><meta_attributes id='cm'><nvpair id='cm1' name='promotable' value='true'/></meta_attributes>"
        "<primitive id='P' class='ocf' provider='pacemaker' type='Dummy'/></clone>";
    c.attributes["n1"] = "<nvpair id='score' name='master-P' value='5'/>";
    c.attributes["n2"] = "<nvpair id='m' name='maintenance' value='true'/>";
    c.result("P", "n1", last_task, 0, 0);
    c.result("P", "n2", "monitor", probe_result, 7);
    return done(c.plan());
  };
  CHECK(actions(0, "start") == Names{"P promote n1"});
  for (const int rc : {1, 4}) {
    INFO(rc);
    CHECK(actions(rc, "start").empty());
    CHECK(actions(rc, "promote").empty());
  }
}

TEST_CASE("plan: the promoted role does not move until another instance has shown its role") {
  Cluster c{.options = no_fencing, .histories = {{"n1", ""}, {"n2", ""}, {"n3", ""}}};
  c.resources =
      "<clone id='C'><meta_attributes id='cm'><nvpair id='cm1' name='promotable' value='true'/></meta_attributes>"
      "<primitive id='P' class='ocf' provider='pacemaker' type='Dummy'/></clone>";
  c.attributes["n1"] = "<nvpair id='high' name='master-P' value='500'/>";
  c.attributes["n2"] = "<nvpair id='m' name='maintenance' value='true'/>";
  c.attributes["n3"] = "<nvpair id='low' name='master-P' value='5'/>";
  c.result("P", "n1", "start", 0, 0);
  c.result("P", "n2", "stop", 1, 0);
  c.result("P", "n3", GENERATE("start", "promote"), 0, 0);
  for (const auto& action : done(c.plan())) CHECK(action.find("mote") == std::string::npos);
  // The entry has no time, so any failure-timeout makes it expire.
  c.resources.insert(c.resources.find("</meta_attributes>"), "<nvpair id='cm2' name='failure-timeout' value='60'/>");
  CHECK(waits(c.plan(), "P promote n1", "P probe n2"));
}

TEST_CASE("plan: a resource whose failure has expired on a joining node does not start elsewhere") {
  Cluster c{.resources = fence_device, .joining = "n2"};
  c.primitive("A", "<meta_attributes id='am'><nvpair id='am1' name='failure-timeout' value='60'/></meta_attributes>");
  c.result("A", "n1", "monitor", 7, 7);
  const std::string task = GENERATE("start", "monitor", "stop");
  // "Not installed" proves a stop only as the result of a probe.
  c.result("A", "n2", task, task == "start" ? 5 : 1, 0);
  CHECK(std::ranges::count(done(c.plan()), "A start n1") == 0);
}

TEST_CASE("plan: a failure expires failure-timeout after the end of its operation") {
  const auto recheck = [](const std::string& interval, int rc) {
    Cluster c{.options = no_fencing};
    c.primitive("A", "<meta_attributes id='am'><nvpair id='am1' name='failure-timeout' value='60'/></meta_attributes>");
    c.histories["n1"] =
        "<lrm_resource id='A' class='ocf' provider='pacemaker' type='Dummy'><lrm_rsc_op id='A_last_failure_0' "
        "operation='monitor' call-id='1' op-status='0' transition-key='1:1:0:x' last-rc-change='1699999970' "
        "exec-time='20000' interval='" +
        interval + "' rc-code='" + std::to_string(rc) + "'/></lrm_resource>";
    return c.plan().recheck_at;
  };
  CHECK(recheck("0", 1) == WallTime{1'700'000'050});
  // "Not installed" needs no recovery, but bans the node until it expires.
  CHECK(recheck("0", 5) == WallTime{1'700'000'050});
  // The entry of a recurring operation has the time of its end.
  CHECK(recheck("10000", 1) == WallTime{1'700'000'030});
}

TEST_CASE("plan: priority-fencing-delay applies only if the target runs the resources with the higher priority") {
  const auto delay = [](const std::string& node) {
    Cluster c;
    c.options = "<nvpair id='o3' name='priority-fencing-delay' value='15s'/>";
    c.resources = fence_device;
    c.primitive("A", "<meta_attributes id='am'><nvpair id='am1' name='priority' value='10'/></meta_attributes>");
    c.runs("A", node);
    c.lost = "n1";
    const Plan plan = c.plan();
    for (const Action& action : plan.actions)
      if (action.task == Task::fence)
        for (const auto& [name, value] : attributes_of(plan, action))
          if (name == "CRM_meta_priority_fencing_delay") return value;
    return std::string("none");
  };
  CHECK(delay("n1") == "15");
  CHECK(delay("n2") == "0");
}

TEST_CASE("plan: resources stop before unfencing and start after it if the parameters of the unfencing device change") {
  Cluster c;
  c.resources =
      "<primitive id='F' class='stonith' type='fence_x'><meta_attributes id='fm'><nvpair id='fm1' name='provides' "
      "value='unfencing'/></meta_attributes><instance_attributes id='fi'><nvpair id='fi1' name='key' value='new'/>"
      "</instance_attributes></primitive>";
  c.primitive("A");
  c.runs("F", "n1");
  c.runs("A", "n1");
  c.prefer("A", "n1");
  c.prefer("F", "n1");
  const Plan plan = c.plan();
  CHECK(waits(plan, "stonith n1", "A stop n1"));
  CHECK(waits(plan, "A start n1", "stonith n1"));
}

TEST_CASE(
    "plan: no monitor for the Stopped role starts on a node where a blocked or unmanaged resource is still active") {
  const auto actions = [](const std::string& option, bool watched) {
    Cluster c{.options = no_fencing};
    c.primitive("A", "<meta_attributes id='am'><nvpair id='am1' " + option +
                         "/></meta_attributes><operations><op id='a1' name='monitor' interval='11s' role='Stopped'/>"
                         "</operations>");
    c.result("A", "n1", "start", 0, 0);
    c.result("A", "n2", "start", 0, 0);
    std::string& history = c.histories["n2"];
    if (watched)
      history.insert(history.rfind("</lrm_resource>"),
                     "<lrm_rsc_op id='A-watch' operation_key='A_monitor_11000' operation='monitor' interval='11000' "
                     "call-id='9' rc-code='0' op-status='0' "
                     "transition-key='9:9:7:0a1b2c3d-0000-4000-8000-0123456789ab'/>");
    return done(c.plan());
  };
  for (const std::string option :
       {"name='multiple-active' value='block'", "name='is-managed' value='false'", "name='maintenance' value='true'"}) {
    INFO(option);
    CHECK(actions(option, false).empty());
    for (const std::string& action : actions(option, true)) CHECK(action == "A cancel n2");
  }
}

TEST_CASE("plan: no monitor starts for an unmanaged resource on a node that is shutting down") {
  Cluster c{.options = no_fencing};
  c.primitive("A",
              "<meta_attributes id='am'><nvpair id='am1' name='is-managed' value='false'/></meta_attributes>"
              "<operations><op id='a1' name='monitor' interval='10s'/></operations>");
  c.runs("A", "n1");
  CHECK(done(c.plan()) == Names{"A monitor n1"});
  c.attributes["n1"] = "<nvpair id='sh' name='shutdown' value='1700000000'/>";
  CHECK(done(c.plan()) == Names{"do_shutdown n1"});
}

TEST_CASE("plan: a parameter change causes a reload if the restart digest is unchanged, and a restart otherwise") {
  Cluster c{.options = no_fencing};
  c.primitive("A");
  c.runs("A", "n1");
  const auto names = [&](const std::string& digests) {
    Cluster changed = c;
    std::string& history = changed.histories["n1"];
    const std::size_t at = history.find("op-digest='");
    REQUIRE(at != std::string::npos);
    history.replace(at, history.find('\'', at + 11) + 1 - at, digests);
    return done(changed.plan());
  };
  const std::string same = model::operation_digest({}, std::chrono::milliseconds{0}, std::chrono::milliseconds{0});
  CHECK(names("op-digest='0' op-restart-digest='" + same + "'") == Names{"A reload-agent n1"});
  CHECK(names("op-digest='0' op-restart-digest='0'") == Names{"A start n1", "A stop n1"});
}

TEST_CASE(
    "plan: an expired fail count is cleared unless the history has no timestamp or fencing is enabled without"
    " a device") {
  const auto clears = [](const std::string& options, const std::string& date) {
    Cluster c{.options = options};
    c.primitive("A", "<meta_attributes id='am'><nvpair id='am1' name='failure-timeout' value='60'/></meta_attributes>");
    c.runs("A", "n1");
    std::string& history = c.histories["n1"];
    history.insert(history.find("op-digest"), date);
    c.attributes["n1"] =
        "<nvpair id='f1' name='fail-count-A#monitor_10000' value='1'/>"
        "<nvpair id='f2' name='last-failure-A#monitor_10000' value='1600000000'/>";
    return done(c.plan()) == Names{"A clear_failcount n1"};
  };
  const std::string date = "last-rc-change='1600000001' ";
  CHECK(clears(no_fencing, date));
  CHECK_FALSE(clears(no_fencing, ""));
  CHECK_FALSE(clears("", date));
}

TEST_CASE("plan: a monitor for a role that a resource never has does not run") {
  const auto names = [](const std::string& role, bool runs) {
    Cluster c{.options = no_fencing};
    c.primitive("A", "<operations><op id='a1' name='monitor' interval='11s' role='" + role + "'/></operations>");
    c.runs("A", "n1");
    std::string& history = c.histories["n1"];
    const std::string digest =
        model::operation_digest({}, std::chrono::milliseconds{11000}, std::chrono::milliseconds{20000});
    const std::string begins =  // a pending monitor, which has no result yet
        "<lrm_rsc_op id='A-watch' operation_key='A_monitor_11000' operation='monitor' interval='11000' call-id='-1' "
        "rc-code='193' op-status='-1' transition-key='9:9:0:0a1b2c3d-0000-4000-8000-0123456789ab' op-digest='" +
        digest + "'/>";
    if (runs) history.insert(history.rfind("</lrm_resource>"), begins);
    return done(c.plan());
  };
  CHECK(names("Started", false) == Names{"A monitor n1"});
  CHECK(names("Unpromoted", false).empty());
  CHECK(names("Unpromoted", true) == Names{"A cancel n1"});
}

TEST_CASE("plan: each reason of crm_simulate has a message with its own code") {
  Plan plan;
  plan.nodes.push_back({"n1", "1"});
  plan.resources.push_back({"A", "A:0", "", "", "", {}, {}});
  std::map<std::string, Why> codes;
  for (int i = 0; i <= static_cast<int>(Why::loop); ++i) {
    const Because because{static_cast<Why>(i), Task::start, 0, no_entry, 0};
    const auto message = reason_message(plan, because);
    const auto fixed = text_of(plan, because);
    INFO(fixed);
    CHECK(message.empty() == fixed.empty());
    if (message.empty()) continue;
    CHECK(codes.emplace(message.code(), because.why).second);
    CHECK((message.argument("node").text() == "n1") == (fixed.find("n1") != std::string::npos));
    CHECK((message.argument("resource").text() == "A:0") == (fixed.find("A:0") != std::string::npos));
  }
}

TEST_CASE("plan: the details of a summary line exist as fixed text and as a message") {
  Plan plan;
  plan.nodes = {{"n1", "1"}, {"n2", "2"}};
  const auto check = [&](const Placement& placement, const std::string& fixed, const UserMessage& message) {
    CHECK(details(plan, placement) == fixed);
    CHECK(details_message(plan, placement) == message);
  };
  namespace codes = msg::scheduler;
  const auto promoted = codes::role_promoted(), unpromoted = codes::role_unpromoted();
  check({.to = 1, .verdict = Verdict::start}, "n2", codes::details_node("n2"));
  check({.from = 0, .verdict = Verdict::stop}, "n1", codes::details_node("n1"));
  check({.from = 0, .to = 1, .verdict = Verdict::stop}, "n1", codes::details_node("n1"));
  check({.from = 0, .to = 1, .verdict = Verdict::move}, "n1 -> n2", codes::details_move("n1", "n2"));
  check({.to = 1, .promotable = true, .verdict = Verdict::start}, "Unpromoted n2",
        codes::details_role(unpromoted, "n2"));
  check({.from = 0, .promotable = true, .was_promoted = true, .verdict = Verdict::stop}, "Promoted n1",
        codes::details_role(promoted, "n1"));
  check({.from = 0, .to = 1, .promotable = true, .verdict = Verdict::move}, "Unpromoted n1 -> n2",
        codes::details_role_move(unpromoted, "n1", "n2"));
  check({.from = 0, .to = 0, .promotable = true, .promoted = true, .verdict = Verdict::promote},
        "Unpromoted -> Promoted n1", codes::details_role_change(unpromoted, promoted, "n1"));
  check({.from = 0, .to = 1, .promotable = true, .promoted = true, .verdict = Verdict::promote},
        "Unpromoted n1 -> Promoted n2", codes::details_role_change_move(unpromoted, "n1", promoted, "n2"));
  CHECK(word(Verdict::repromote) == "Re-promote");
  CHECK(verdict_message(Verdict::repromote).is(codes::verdict_repromote));
}

TEST_CASE("plan: deleted resources stop in the reverse order of their starts on each node") {
  Cluster c{.options = no_fencing};
  for (const char* id : {"M", "Z", "A"}) c.runs(id, "n1");
  c.runs("B", "n2");
  const Plan plan = c.plan({});
  CHECK(waits(plan, "Z stop n1", "A stop n1"));
  CHECK(waits(plan, "M stop n1", "Z stop n1"));
  CHECK_FALSE(waits(plan, "A stop n1", "B stop n2"));
  for (const Action& action : plan.actions)
    if (action.task == Task::stop) CHECK(action.timeout == std::chrono::minutes(2));
  CHECK_FALSE(waits(c.plan(), "Z stop n1", "A stop n1"));
}

TEST_CASE("plan: a deleted file system stops last if a probe has replaced its start in the history") {
  Cluster c{.options = no_fencing};
  c.result("A", "n1", "start", 0, 0);
  c.result("disk", "n1", "monitor", 0, 7);
  auto& history = c.histories["n1"];
  history.replace(history.rfind("Dummy"), std::string_view("Dummy").size(), "Filesystem");
  CHECK(waits(c.plan({}), "disk stop n1", "A stop n1"));
}
