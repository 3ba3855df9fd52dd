// The plan for a whole CIB: what is held back, what cannot be carried out.
#include <algorithm>
#include <catch2/catch.hpp>

#include <fmt/format.h>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "resmgr/transition/engine.hpp"

namespace {

using namespace relevo;

/// A cluster of n1, which is lost, and n2; `n1_history` is what n1's status has for resources.
std::string cluster(const std::string& resources, const std::string& n1_history = "", const char* n1 = "offline",
                    const char* fencing = "false") {
  const bool up = std::string_view(n1) == "online";
  return fmt::format(
      R"(<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
<configuration><crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="{3}"/>
</cluster_property_set></crm_config><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources>{0}</resources><constraints/></configuration><status>
<node_state id="1" uname="n1" in_ccm="{2}" crmd="{4}" join="{5}" expected="member"><lrm id="1"><lrm_resources>{1}</lrm_resources></lrm></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>)",
      resources, n1_history, up, fencing, n1, up ? "member" : "down");
}

std::string dummy(const char* id) {
  return fmt::format(R"(<primitive id="{}" class="ocf" provider="pacemaker" type="Dummy"/>)", id);
}

/// The history of `web` with one operation.
std::string last(const char* task, int rc) {
  return fmt::format(
      R"(<lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="web_last_0" operation="{0}" operation_key="web_{0}_0" call-id="3" rc-code="{1}" op-status="0" interval="0" transition-key="1:1:{1}:aa" transition-magic="0:{1};1:1:{1}:aa"/></lrm_resource>)",
      task, rc);
}

scheduler::Plan plan_of(const std::string& text, const scheduler::PlanOptions& options = {}) {
  const auto document = cib::Document::parse(text);
  if (!document) FAIL(document.error().message);
  auto plan = scheduler::plan(*document, WallTime{1700000000}, options);
  REQUIRE(plan);
  return std::move(*plan);
}

const scheduler::Action* find(const scheduler::Plan& plan, std::string_view resource, std::string_view task,
                              std::string_view node) {
  const auto found = std::find_if(plan.actions.begin(), plan.actions.end(), [&](const scheduler::Action& a) {
    return resource_at(plan, a.resource).name == resource && operation_name(a.task) == task &&
           node_name(plan, a.node) == node;
  });
  return found == plan.actions.end() ? nullptr : &*found;
}

}  // namespace

TEST_CASE("plan: the members of a group start one after the other, on one node", "[scheduler]") {
  const auto plan = plan_of(cluster("<group id=\"g\">" + dummy("a") + dummy("b") + "</group>"));
  const auto* first = find(plan, "a", "start", "n2");
  const auto* second = find(plan, "b", "start", "n2");
  REQUIRE(first != nullptr);
  REQUIRE(second != nullptr);
  CHECK(std::count(second->after.begin(), second->after.end(), first - plan.actions.data()) == 1);
  CHECK(resource_at(plan, plan.placements.at(0).resource).inside == std::vector<std::string>{"g"});
}

TEST_CASE("plan: rules have their hours in local time", "[scheduler]") {
  std::string text = cluster(dummy("web"));  // planned at 22:13 UTC
  const std::string none = "<constraints/>";
  text.replace(
      text.find(none), none.size(),
      R"(<constraints><rsc_location id="l" rsc="web"><rule id="r" score="-INFINITY"><date_expression id="d" operation="date_spec">
<date_spec id="s" hours="22"/></date_expression></rule></rsc_location></constraints>)");
  CHECK(find(plan_of(text), "web", "start", "n2") == nullptr);
  scheduler::PlanOptions further_east;
  further_east.utc_offset = std::chrono::hours(2);
  CHECK(find(plan_of(text, further_east), "web", "start", "n2") != nullptr);
}

TEST_CASE("plan: instances of a clone share the name that histories know and keep their own", "[scheduler]") {
  const auto plan = plan_of(cluster("<clone id=\"c\">" + dummy("web") + "</clone>", "", "online"));
  std::vector<std::string> instances;
  for (const auto& action : plan.actions)
    if (action.task == scheduler::Task::start) {
      CHECK(resource_at(plan, action.resource).name == "web");
      instances.push_back(resource_at(plan, action.resource).instance + " on " + node_name(plan, action.node));
    }
  std::sort(instances.begin(), instances.end());
  CHECK(instances.size() == 2);
  CHECK(instances.front().starts_with("web:0 on n"));
  CHECK(instances.back().starts_with("web:1 on n"));
}

TEST_CASE("plan: a start waits for the guard of a lost node unless that node is known not to have run it",
          "[scheduler]") {
  scheduler::PlanOptions guarded;
  guarded.holds->guarded_nodes.insert("n1");
  const auto runnable = [&](const std::string& history) {
    const auto plan = plan_of(cluster(dummy("web"), history), guarded);
    const auto* start = find(plan, "web", "start", "n2");
    REQUIRE(start != nullptr);
    CHECK(plan.placements.at(0).blocked == !start->runnable);
    return start->runnable;
  };
  CHECK_FALSE(runnable(last("start", 0)));
  CHECK_FALSE(runnable(""));
  CHECK(runnable(last("stop", 0)));
  CHECK(runnable(last("monitor", 7)));
  CHECK_FALSE(runnable(last("stop", 1)));
  const auto later = plan_of(cluster(dummy("web"), last("start", 0)));
  CHECK(find(later, "web", "start", "n2")->runnable);
}

TEST_CASE("plan: what waits for something held back is not runnable either", "[scheduler]") {
  scheduler::PlanOptions guarded;
  guarded.holds->guarded_nodes.insert("n1");
  const auto plan =
      plan_of(cluster("<group id=\"g\">" + dummy("web") + dummy("b") + "</group>", last("start", 0)), guarded);
  for (const auto& action : plan.actions) {
    for (const auto id : action.after) {
      CHECK(id < &action - plan.actions.data());
      CHECK((plan.actions[id].runnable || !action.runnable));
    }
  }
  const auto* behind = find(plan, "b", "start", "n2");
  REQUIRE(behind != nullptr);
  CHECK_FALSE(behind->runnable);
}

TEST_CASE("plan: what may run on a lost node waits for its fence", "[scheduler]") {
  const auto cib = [](const std::string& nodes) {
    const auto device = fmt::format(
        R"(<primitive id="fence" class="stonith" type="fence_ipmilan"><instance_attributes id="f"><nvpair id="fl" name="pcmk_host_list" value="{}"/></instance_attributes></primitive>)",
        nodes);
    return cluster(device + dummy("web"), last("start", 0), "offline", "true");
  };
  const auto fence_in = [](const scheduler::Plan& plan) {
    return std::find_if(plan.actions.begin(), plan.actions.end(),
                        [](const auto& a) { return scheduler::uses_fence_device(a.task); });
  };
  const auto is_told = [](const scheduler::Plan& plan, std::string_view why) {
    return std::any_of(plan.warnings.begin(), plan.warnings.end(), [&](const auto& w) {
      return w.text().starts_with("the resources of n1 cannot start on another node until it is fenced") &&
             w.text().find(why) != std::string::npos;
    });
  };
  SECTION("which a device carries out") {
    const auto plan = plan_of(cib("n1"));
    const auto fence = fence_in(plan);
    REQUIRE(fence != plan.actions.end());
    CHECK(fence->runnable);
    CHECK(node_name(plan, fence->node) == "n1");
    const auto* start = find(plan, "web", "start", "n2");
    REQUIRE(start != nullptr);
    CHECK(start->runnable);
    CHECK(std::count(start->after.begin(), start->after.end(), fence - plan.actions.begin()) == 1);
    CHECK_FALSE(is_told(plan, ""));
  }
  const auto is_held = [&](const scheduler::Plan& plan) {
    const auto* start = find(plan, "web", "start", "n2");
    return !fence_in(plan)->runnable && (start == nullptr || !start->runnable);
  };
  SECTION("which no device can carry out") {
    const auto plan = plan_of(cib("n2"));
    CHECK(is_held(plan));
    CHECK(is_told(plan, "relevo stonith create"));
  }
  SECTION("which the caller knows a reason against") {
    scheduler::PlanOptions options;
    options.holds->fencing_blockers["n1"] = {verbatim("n3 is too old")};
    const auto plan = plan_of(cib("n1"), options);
    CHECK(is_held(plan));
    CHECK(is_told(plan, "n3 is too old"));
  }
  SECTION("which may turn out to be needless") {
    scheduler::PlanOptions options;
    options.holds->guarded_nodes.insert("n1");
    const auto plan = plan_of(cib("n1"), options);
    CHECK(is_held(plan));
    CHECK_FALSE(is_told(plan, ""));
  }
}

TEST_CASE("plan: the history of what is no longer configured is forgotten when it is stopped", "[scheduler]") {
  const auto plan = plan_of(cluster("", last("start", 0), "online"));
  const auto* stop = find(plan, "web", "stop", "n1");
  REQUIRE(stop != nullptr);
  const auto forget = std::find_if(plan.actions.begin(), plan.actions.end(),
                                   [](const auto& a) { return a.task == scheduler::Task::forget; });
  REQUIRE(forget != plan.actions.end());
  CHECK(std::count(forget->after.begin(), forget->after.end(), stop - plan.actions.data()) == 1);
}

TEST_CASE("plan: what a clone is told of is told behind its milestones, whatever plan comes next", "[scheduler]") {
  auto plan = plan_of(cluster(
      R"(<clone id="c"><meta_attributes id="m"><nvpair id="mn" name="notify" value="true"/></meta_attributes>)" +
          dummy("web") + "</clone>",
      "", "online"));
  transition::mark_urgent_milestones(plan);
  std::size_t told = 0;
  for (const auto& action : plan.actions) {
    if (action.task != scheduler::Task::notify) continue;
    ++told;
    CHECK(action.urgent);
    for (const auto id : action.after)
      if (plan.actions[id].task == scheduler::Task::milestone) CHECK(plan.actions[id].urgent);
  }
  CHECK(told == 2);
}
