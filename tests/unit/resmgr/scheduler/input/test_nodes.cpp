// Tests for how the scheduler reads node states, and when it fences an offline cluster node or remote node.
#include <catch2/catch.hpp>

#include <fmt/format.h>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/placement/placement.hpp"

namespace {

using namespace relevo::scheduler;

/// Returns a CIB with the online node n1 and a fence device. `states` contains further node_state elements.
relevo::cib::Document cluster(const std::string& resources, const std::string& states,
                              const std::string& fencing = "true") {
  auto document = relevo::cib::Document::parse(fmt::format(
      "<cib have-quorum='1'><configuration><crm_config><cluster_property_set id='o'><nvpair id='o1' "
      "name='stonith-enabled' value='{}'/></cluster_property_set></crm_config><nodes><node id='1' "
      "uname='n1'/></nodes><resources>"
      "<primitive id='F' class='stonith' type='fence_xvm'/>{}</resources><constraints/></configuration>"
      "<status><node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'/>{}</status>"
      "</cib>",
      fencing, resources, states));
  REQUIRE(document);
  return std::move(*document);
}

std::string running(const std::string& resource) {
  return fmt::format(
      "<lrm><lrm_resources><lrm_resource id='{0}' class='ocf' provider='heartbeat' type='Dummy'><lrm_rsc_op "
      "id='{0}_last_0' operation='start' interval='0' call-id='1' rc-code='0' op-status='0' "
      "transition-key='1:1:0:a'/></lrm_resource></lrm_resources></lrm>",
      resource);
}

struct Remote {
  bool is_unclean = false, is_fenced = false, runs = false;  ///< `runs`: A is considered active
};

/// Evaluates an offline remote node r1 whose history shows A running. `connection` is the XML of its connection
/// resource, and may be empty.
Remote remote_with(const std::string& connection, const std::string& fencing = "true") {
  const auto document =
      cluster("<primitive id='A' class='ocf' provider='heartbeat' type='Dummy'/>" + connection,
              "<node_state id='r1' uname='r1' remote_node='true'>" + running("A") + "</node_state>", fencing);
  const auto facts = read_cluster_state(document, relevo::WallTime{1700000100});
  const auto node = find_node(facts, "r1");
  REQUIRE(node);
  const auto places = place_resources(facts);
  return {facts.nodes[*node].fence_cause == FenceCause::may_be_active, places.nodes[*node].fence,
          !facts.instances[InstanceIndex(1)].active.empty()};
}

std::string connection(const std::string& target_role) {
  return "<primitive id='r1' class='ocf' provider='pacemaker' type='remote'><meta_attributes id='m'><nvpair id='m1' "
         "name='target-role' value='" +
         target_role + "'/></meta_attributes></primitive>";
}

}  // namespace

TEST_CASE("nodes: a node_state entry without a configured node is ignored") {
  const auto document = cluster("", "<node_state id='2' uname='n2' in_ccm='false' expected='member'>" + running("A") +
                                        "</node_state><node_state id='g' uname='g'/>"
                                        "<node_state id='r' uname='r' remote_node='true'/>");
  CHECK(read_cluster_state(document, relevo::WallTime{1700000100}).nodes.size() == 1);
}

TEST_CASE("nodes: an offline remote node with an active resource is fenced only if its connection cannot start") {
  const auto coming = remote_with(connection("Started")), disabled = remote_with(connection("Stopped"));
  CHECK(coming.is_unclean);
  CHECK_FALSE(coming.is_fenced);
  CHECK(disabled.is_unclean);
  CHECK(disabled.is_fenced);
}

TEST_CASE("nodes: with reconnect_interval, a failed remote node is fenced before its connection restarts") {
  const auto is_fenced = [](const std::string& fenced) {
    auto document = cluster(
        "<primitive id='r1' class='ocf' provider='pacemaker' type='remote'><instance_attributes id='i'>"
        "<nvpair id='i1' name='reconnect_interval' value='60'/></instance_attributes></primitive>",
        "<node_state id='r1' uname='r1' remote_node='true' " + fenced + "/>");
    const std::string history =
        "<lrm><lrm_resources><lrm_resource id='r1' class='ocf' provider='pacemaker' type='remote'>"
        "<lrm_rsc_op id='r1_last_failure_0' operation='monitor' interval='10000' call-id='2' rc-code='1' op-status='0' "
        "transition-key='1:1:0:a' last-rc-change='1600000000'/>"
        "<lrm_rsc_op id='r1_last_0' operation='stop' interval='0' call-id='3' rc-code='0' op-status='0' "
        "transition-key='1:1:0:a'/></lrm_resource></lrm_resources></lrm>";
    document.section("status").first_child().append_buffer(history.data(), history.size());
    const auto facts = read_cluster_state(document, relevo::WallTime{1700000100});
    const auto node = find_node(facts, "r1");
    REQUIRE(node);
    const auto places = place_resources(facts);
    CHECK(places.assignments[*facts.nodes[*node].connection].assigned.has_value() != places.nodes[*node].fence);
    return places.nodes[*node].fence;
  };
  CHECK(is_fenced("node_fenced='0'"));
  CHECK_FALSE(is_fenced("node_fenced='1700000000'"));
  CHECK_FALSE(is_fenced(""));  // without node_fenced, a completed fence would never be recorded
}

TEST_CASE("nodes: without fencing, the resources of an offline remote node are considered stopped") {
  CHECK(remote_with(connection("Stopped")).runs);
  const auto remote = remote_with(connection("Stopped"), "false");
  CHECK_FALSE(remote.is_unclean);
  CHECK_FALSE(remote.is_fenced);
  CHECK_FALSE(remote.runs);
}

TEST_CASE("nodes: a node that shut down cleanly is fenced if a managed resource may still be active on it") {
  const auto is_fenced = [](const std::string& managed) {
    auto document = cluster(
        "<primitive id='A' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='m'>"
        "<nvpair id='m1' name='is-managed' value='" +
            managed + "'/></meta_attributes></primitive>",
        "<node_state id='2' uname='n2' in_ccm='false' crmd='offline' join='down' expected='down'>" + running("A") +
            "</node_state>");
    auto added = document.root().child("configuration").child("nodes").append_child("node");
    added.append_attribute("id") = "2";
    added.append_attribute("uname") = "n2";
    const auto facts = read_cluster_state(document, relevo::WallTime{1700000100});
    const auto node = find_node(facts, "n2");
    REQUIRE(node);
    return place_resources(facts).nodes[*node].fence;
  };
  CHECK(is_fenced("true"));
  CHECK_FALSE(is_fenced("false"));
}
