// Tests that crm_mon and crm_simulate render the same status model, and that their known differences remain.
#include "resmgr/status/pacemaker/status_text.hpp"
#include "resmgr/status/pacemaker/status_xml.hpp"
#include "resmgr/status/text.hpp"
#include "resmgr/status/xml.hpp"
#include "tests/unit/resmgr/cib/sample.hpp"

using namespace relevo;

namespace {

/// Returns a status in which `A` runs on n1 and has two fail counts there.
status::ClusterView cluster_with_fail_counts() {
  const std::string resources = R"(
      <primitive id="A" class="lsb" type="x">
        <meta_attributes id="A-meta"><nvpair id="A-role" name="target-role" value="started"/></meta_attributes>
      </primitive>)";
  const std::string states = R"(<status>
      <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
        <transient_attributes id="1"><instance_attributes id="status-1">
          <nvpair id="f1" name="fail-count-A#monitor_10000" value="2"/>
          <nvpair id="f2" name="fail-count-A#start_0" value="1"/>
          <nvpair id="s" name="shutdown" value="0"/>
        </instance_attributes></transient_attributes>
        <lrm id="1"><lrm_resources><lrm_resource id="A" class="lsb" type="x">
          <lrm_rsc_op id="A_last_0" operation_key="A_start_0" operation="start" call-id="1" rc-code="0" op-status="0"
                      interval="0" transition-key="1:1:0:u"/>
        </lrm_resource></lrm_resources></lrm>
      </node_state></status>)";
  const auto document = cib::sample::document(cib::sample::wrap(cib::sample::configuration(resources), states));
  return status::build(document, {}, {WallTime{1700000000}, std::chrono::seconds(0)}).value();
}

std::string crm_simulate_xml(const status::ClusterStatus& cluster) {
  xml::Writer out;
  out.open("cluster_status");
  status::pacemaker::write_status_xml(out, cluster, {.format = status::OutputFormat::crm_simulate});
  out.close();
  return out.take();
}

}  // namespace

TEST_CASE("status: crm_mon adds up the fail counts of a resource, and crm_simulate lists each", "[view]") {
  const auto cluster = cluster_with_fail_counts();
  CHECK_THAT(status::render(cluster, {.failcounts = true}),
             Catch::Contains("Migration Summary:\n  * Node: n1:\n    * A: migration-threshold=1000000 fail-count=3\n"));
  CHECK_THAT(status::pacemaker::status_text(cluster, {.failcounts = true}),
             Catch::EndsWith("  * Migration Summary:\n    * Node: n1:\n"
                             "      * A: migration-threshold=1000000 fail-count=2\n"
                             "      * A: migration-threshold=1000000 fail-count=1\n"));
}

TEST_CASE("status: only crm_mon's text lists the shutdown attribute", "[view]") {
  const auto cluster = cluster_with_fail_counts();
  CHECK_THAT(status::render(cluster, {.attributes = true}), Catch::Contains("* shutdown"));
  CHECK_THAT(status::pacemaker::status_text(cluster, {.attributes = true}), Catch::EndsWith("  * Node Attributes:\n"));
}

TEST_CASE("status: crm_mon's XML keeps the spelling of target-role", "[view]") {
  const auto cluster = cluster_with_fail_counts();
  const auto monitor = status::to_xml(cluster, "crm_mon"), simulation = crm_simulate_xml(cluster);
  CHECK_THAT(monitor, Catch::Contains(R"(role="Started" target_role="started")"));
  CHECK_THAT(simulation, Catch::Contains(R"(role="Started" target_role="Started")"));
}

TEST_CASE("status: only crm_mon's XML gives empty lists an end tag", "[view]") {
  const status::ClusterView cluster;
  CHECK_THAT(status::to_xml(cluster, "crm_mon"),
             Catch::Contains("  <nodes>\n  </nodes>\n  <resources>\n  </resources>\n  <status "));
  CHECK(crm_simulate_xml(cluster) ==
        "<cluster_status>\n  <nodes/>\n  <resources/>\n  <node_attributes/>\n</cluster_status>\n");
}

TEST_CASE("status: only the summary list shows that a failure has put a node in standby", "[view]") {
  using status::pacemaker::NodeListForm;
  status::NodeLine node;
  node.online = node.standby = node.standby_by_failure = true;
  CHECK(std::string(status::pacemaker::node_state(node, NodeListForm::summary).text) == "standby (on-fail)");
  CHECK(std::string(status::pacemaker::node_state(node, NodeListForm::per_node).text) == "standby");
}
