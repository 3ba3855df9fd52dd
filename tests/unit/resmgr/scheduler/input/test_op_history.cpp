// Tests that check whether the scheduler considers a resource possibly active, given a node's operation history.
#include <catch2/catch.hpp>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace {

/// One `lrm_rsc_op`. A pending operation has no call-id and no result. `plan` and `planner` are the transition number
/// and the DC's identifier in the transition key.
struct Entry {
  std::string operation;
  int interval = 0, result = 0, expected = 0, plan = 1;
  std::string planner = "a";
};
constexpr int in_progress = -1;

bool may_run(const std::vector<Entry>& entries) {
  std::string history;
  int call = 0;
  for (const auto& e : entries) {
    const bool runs = e.result == in_progress;
    history += fmt::format(
        "<lrm_rsc_op id='A_{0}_{1}' operation='{0}' interval='{1}' call-id='{2}' rc-code='{3}' op-status='{4}' "
        "transition-key='1:{5}:{6}:{7}' last-rc-change='1700000000'/>",
        e.operation, e.interval, runs ? -1 : ++call, e.result, runs ? -1 : 0, e.plan, e.expected, e.planner);
  }
  const auto document = relevo::cib::Document::parse(fmt::format(
      "<cib have-quorum='1'><configuration><crm_config/><nodes><node id='1' uname='n1'/></nodes><resources>"
      "<primitive id='A' class='ocf' provider='heartbeat' type='Dummy'/></resources><constraints/></configuration>"
      "<status><node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='1'>"
      "<lrm_resources><lrm_resource id='A' class='ocf' provider='heartbeat' type='Dummy'>{}</lrm_resource>"
      "</lrm_resources></lrm></node_state></status></cib>",
      history));
  REQUIRE(document);
  const auto facts = relevo::scheduler::read_cluster_state(*document, relevo::WallTime{1700000100});
  return !facts.instances[relevo::scheduler::InstanceIndex(0)].active.empty();
}

const Entry probed{"monitor", 0, 7, 7}, starting{"start", 0, in_progress}, started{"start"};
const Entry watching{"monitor", 10'000, in_progress}, stopping{"stop", 0, in_progress}, stopped{"stop"};

}  // namespace

TEST_CASE("operation history: a pending start, promote or migrate_from makes a resource possibly active") {
  CHECK(may_run({probed, starting}));
  CHECK(may_run({probed, starting, watching}));
  CHECK(may_run({starting, stopping}));
  CHECK(may_run({watching, starting}));
  CHECK(may_run({probed, {"promote", 0, in_progress}}));
  CHECK(may_run({probed, {"migrate_from", 0, in_progress}}));
}

TEST_CASE("operation history: a resource remains active while a stop or migrate_to is pending") {
  CHECK(may_run({started, stopping}));
  CHECK(may_run({started, stopping, watching}));
  CHECK(may_run({started, {"migrate_to", 0, in_progress}, watching}));
  CHECK_FALSE(may_run({started, stopped}));
  CHECK_FALSE(may_run({probed, watching}));
}

TEST_CASE("operation history: a later transition makes a pending start obsolete only if both are from the same DC") {
  const Entry late_probe{"monitor", 0, 7, 7, 50, "a"};
  CHECK(may_run({late_probe, {"start", 0, in_progress, 0, 2, "b"}}));
  CHECK_FALSE(may_run({late_probe, {"start", 0, in_progress, 0, 2, "a"}}));
}
