// Tests that `relevo explain` reports each hold, and that `relevo simulate` skips the temporary ones.
#include <catch2/catch.hpp>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/explain.hpp"
#include "common/message/codes/planner.hpp"
#include "common/message/codes/scheduler.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/explain/explain.hpp"
#include "resmgr/model/unmanaged_attribute.hpp"
#include "resmgr/scheduler/holds/absent_nodes.hpp"
#include "resmgr/scheduler/scheduler.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

namespace relevo::explain::test {
namespace {

/// Returns a history in which the last operation of `web` is `task`. A pending operation has no result.
std::string web_history(const char* task, bool pending = false) {
  return fmt::format(
      R"(<lrm id="l"><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
         <lrm_rsc_op id="web_last_0" operation="{0}" operation_key="web_{0}_0" call-id="3" rc-code="{1}" op-status="{2}"
           interval="0" transition-key="1:1:0:aa" transition-magic="{2}:{1};1:1:0:aa"/>
         </lrm_resource></lrm_resources></lrm>)",
      task, pending ? 193 : 0, pending ? -1 : 0);
}

/// Returns a status in which n1 is online, and `web` was started on the offline node n2.
/// `expected` is `down` for a node that has left, and `member` for a lost node.
std::string web_on_offline_node(const char* expected) {
  return node_state(1) +
         fmt::format(
             R"(<node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="{}">{}</node_state>)",
             expected, web_history("start"));
}

/// Turns a copy of the history of `web` into that of the stopped resource `site`.
void make_stopped_site(pugi::xml_node resource) {
  resource.attribute("id") = "site";
  resource.first_child().attribute("id") = "site_last_0";
  resource.first_child().attribute("operation") = "stop";
  resource.first_child().attribute("operation_key") = "site_stop_0";
}

Explanation explained(const cib::Document& document, const model::Holds& holds = {}, const char* resource = "web") {
  const auto run = run_scheduler(document, forecast::Conditions::of_cluster(here, holds, nullptr, {}, {}));
  REQUIRE(run);
  const auto all = explain(*run, resource);
  REQUIRE(all);
  return all->front();
}

bool contains(const UserMessage& message, MessageId code) { return !message.find(code).empty(); }

bool stays_stopped_because(const Explanation& explanation, MessageId reason) {
  return explanation.verdict.is(msg::explain::stays_stopped_blocked) && contains(explanation.verdict, reason);
}

/// Returns the state of the first resource after all simulated transitions.
std::string final_state(const cib::Document& document) {
  return relevo::forecast::positions(at_rest(document), here).front().state;
}

}  // namespace

TEST_CASE("holds: a resource that may be active on a node that has left stays stopped") {
  const auto document =
      small_cib("<group id=\"g\">" + dummy("web") + dummy("mail") + "</group>", "", web_on_offline_node("down"));
  for (const char* resource : {"web", "mail"}) {
    const auto explanation = explained(document, {}, resource);
    CHECK(stays_stopped_because(explanation, msg::controller::blocked_by_departed_node));
    CHECK(explanation.hold_remedy == msg::planner::confirm_stop_advice("web", "n2"));
  }
  CHECK(final_state(document) == "Stopped");
  CHECK_FALSE(scheduler::plan(document, now, {.holds = std::nullopt})->placements.front().blocked);
  CHECK_FALSE(scheduler::plan(document, now, {.simulated_down_nodes = {"n2"}})->placements.front().blocked);
}

TEST_CASE("holds: a resource that was renamed while it may be active on an absent node stays stopped") {
  const auto other_agent = R"(<primitive id="mail" class="ocf" provider="heartbeat" type="Delay"/>)";
  auto document = small_cib(dummy("site") + other_agent, "", web_on_offline_node("down"));
  const auto explanation = explained(document, {}, "site");
  CHECK(stays_stopped_because(explanation, msg::controller::blocked_by_departed_node));
  CHECK(explanation.hold_remedy == msg::planner::confirm_stop_advice("web", "n2"));
  CHECK(explained(document, {}, "mail").verdict.is(msg::explain::starts));

  // A node that has found `site` stopped while `web` was running has shown that they are different services.
  auto resources = document.section("status").last_child().child("lrm").child("lrm_resources");
  make_stopped_site(resources.append_copy(resources.first_child()));
  CHECK(explained(document, {}, "site").verdict.is(msg::explain::starts));
}

TEST_CASE("holds: a deleted resource on an absent node does not hold another that has run since") {
  auto document = small_cib(dummy("site"), "", web_on_offline_node("down"));
  const auto status = document.section("status");
  status.first_child().remove_child("lrm");
  make_stopped_site(status.first_child().append_copy(status.last_child().child("lrm")).first_child().first_child());
  CHECK(explained(document, {}, "site").verdict.is(msg::explain::starts));
}

TEST_CASE("holds: a resource that has become a unique clone while it may be active on an absent node stays stopped") {
  const auto clone = R"(<clone id="c"><meta_attributes id="m"><nvpair id="u" name="globally-unique" value="true"/>
                        </meta_attributes>)" +
                     dummy("web") + "</clone>";
  const auto plan = scheduler::plan(small_cib(clone, "", web_on_offline_node("down")), now).value();
  const auto is_start = [](const scheduler::Action& one) { return one.task == scheduler::Task::start; };
  REQUIRE(std::ranges::any_of(plan.actions, is_start));
  CHECK(std::ranges::none_of(plan.actions, [&](const auto& one) { return is_start(one) && one.runnable; }));
}

TEST_CASE("holds: a resource of a lost node in maintenance mode stays stopped") {
  auto document = small_cib(dummy("web"), "", web_on_offline_node("member"));
  CHECK(explained(document).verdict.is(msg::explain::starts));
  auto pair = document.section("nodes").last_child().append_child("instance_attributes").append_child("nvpair");
  pair.append_attribute("name") = "maintenance";
  pair.append_attribute("value") = "true";
  CHECK(stays_stopped_because(explained(document), msg::controller::blocked_by_maintenance));
}

TEST_CASE("holds: a resource that was unmanaged on a lost node stays stopped after it is managed again") {
  auto document = small_cib(dummy("web"), "", web_on_offline_node("member"));
  attributes::set_transient(document, "2", model::unmanaged_resources_attribute, "mail");
  CHECK(explained(document).verdict.is(msg::explain::starts));
  attributes::set_transient(document, "2", model::unmanaged_resources_attribute, "mail web");
  CHECK(stays_stopped_because(explained(document), msg::planner::unmanaged_on_lost_node));
  CHECK(scheduler::resources_on_absent_node(document, "n2") == std::vector<std::string>{"web"});
  // `resource refresh` erases the history.
  document.section("status").last_child().remove_child("lrm");
  CHECK(explained(document).verdict.is(msg::explain::starts));
}

TEST_CASE("holds: the plan warns about a copy on a lost node while the resource is still unmanaged") {
  auto document = small_cib(dummy("web"), "", web_on_offline_node("member"),
                            R"(<nvpair id="m" name="maintenance-mode" value="true"/>)");
  CHECK(scheduler::plan(document, now)->warnings.empty());
  attributes::set_transient(document, "2", model::unmanaged_resources_attribute, "web");
  CHECK(scheduler::plan(document, now)->warnings ==
        std::vector{msg::event::active_on_absent_node("web", msg::planner::unmanaged_on_lost_node("n2"), "n2")});
}

TEST_CASE("holds: the set with the higher score decides whether a lost node is in maintenance mode") {
  const bool in_maintenance = GENERATE(true, false);
  auto document = small_cib(dummy("web"), "", web_on_offline_node("member"));
  for (const int score : {1, 2}) {
    auto set = document.section("nodes").last_child().append_child("instance_attributes");
    set.append_attribute("score") = score;
    auto pair = set.append_child("nvpair");
    pair.append_attribute("name") = "maintenance";
    pair.append_attribute("value") = (score == 2) == in_maintenance;
  }
  CHECK(stays_stopped_because(explained(document), msg::controller::blocked_by_maintenance) == in_maintenance);
}

TEST_CASE("holds: a member with the timestamps of Pacemaker 2.1.7 does not count as a node that has left") {
  auto document = small_cib(dummy("web"), "", web_on_offline_node("down"));
  auto state = document.section("status").last_child();
  state.attribute("in_ccm") = "1700000000";
  state.attribute("crmd") = "1700000000";
  CHECK_FALSE(scheduler::has_resources_on_absent_nodes(document));
}

TEST_CASE("holds: each volatile hold blocks a start") {
  const auto document = small_cib(dummy("web"), "", web_on_offline_node("member"));
  CHECK(stays_stopped_because(explained(document, {.guarded_nodes = {"n2"}}), msg::scheduler::guard_time));
  CHECK(stays_stopped_because(explained(document, {.nodes_being_fenced = {"n1"}}), msg::controller::blocked_by_fence));
  CHECK(stays_stopped_because(explained(document, {.refused_resources = {"web"}}),
                              msg::controller::blocked_by_other_instance));
  CHECK(stays_stopped_because(explained(document, {.lost_during_pause = "n2"}), msg::controller::blocked_by_pause));
}

TEST_CASE("holds: a start that needs a blocked fence names the blocker") {
  const auto with_device_for = [](const char* node) {
    const auto device =
        fmt::format(R"(<primitive id="f" class="stonith" type="fence_ipmilan"><instance_attributes id="i">
      <nvpair id="h" name="pcmk_host_list" value="{}"/></instance_attributes></primitive>)",
                    node);
    auto document = small_cib(dummy("web") + device, "", web_on_offline_node("member"));
    document.section("crm_config").first_child().first_child().attribute("value") = "true";  // stonith-enabled
    return document;
  };
  CHECK(explained(with_device_for("n2")).verdict.is(msg::explain::moves));

  const auto without_device = explained(with_device_for("n1"));
  CHECK(without_device.verdict.is(msg::explain::start_blocked));
  CHECK(contains(without_device.verdict, msg::planner::no_fence_device));
  CHECK(without_device.hold_remedy.is(msg::planner::create_fence_device));

  model::Holds holds;
  holds.fencing_blockers["n2"] = {msg::controller::node_still_starting()};
  CHECK(contains(explained(with_device_for("n2"), holds).verdict, msg::controller::node_still_starting));
}

TEST_CASE("holds: the start backoff blocks a start now, but not in a simulation") {
  const auto failures = R"(<transient_attributes id="1"><instance_attributes id="s">
    <nvpair id="a" name="fail-count-web#start_0" value="5"/><nvpair id="b" name="last-failure-web#start_0" value="999"/>
    </instance_attributes></transient_attributes>)";
  const auto document = small_cib(dummy("web"), R"(<rsc_location id="l" rsc="web" node="n1" score="100"/>)",
                                  node_state(1, failures) + node_state(2));
  CHECK(stays_stopped_because(explained(document), msg::controller::start_delayed));
  CHECK(final_state(document) == "Started n1");
}

TEST_CASE("holds: a recurring monitor waits for a pending stop") {
  const auto document =
      small_cib(dummy("web", R"(<operations><op id="m" name="monitor" interval="10s"/></operations>)"),
                R"(<rsc_location id="l" rsc="web" node="n1" score="100"/>)",
                node_state(1, web_history("stop", true)) + node_state(2));
  const auto blocked = explained(document).blocked_actions;
  REQUIRE(blocked.size() == 1);
  CHECK(contains(blocked.front(), msg::planner::stop_pending));
}

TEST_CASE("holds: a resource cannot start on a remote node") {
  const auto document =
      small_cib(dummy("web") + R"(<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>)",
                R"(<rsc_location id="l" rsc="web" node="far" score="INFINITY"/>)");
  CHECK(stays_stopped_because(explained(document), msg::planner::remote_nodes_unsupported));
}

}  // namespace relevo::explain::test
