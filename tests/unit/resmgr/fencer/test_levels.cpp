// Tests that check which fence devices are selected for a target, and on which node each device runs.
#include "cluster.hpp"

using namespace relevo::fencer::testing;
using relevo::fencer::can_fence;

namespace {

std::string calls(
    const std::string& devices, const std::string& rest = "<constraints/>",
    const Carrier::Answer& answer = [](const auto&) { return works; }) {
  return Carrier(cluster(devices, rest), reboot()).run(answer);
}

}  // namespace

TEST_CASE("levels: a device fences the nodes in its host list or host map, or any node with pcmk_host_check=none") {
  CHECK(calls(device("a", "pcmk_host_list=n1,n2")) == "a reboot on n1");
  CHECK(calls(device("a", "pcmk_host_list=n1_N2")) == "a reboot on n1");
  CHECK(calls(device("a", "pcmk_host_map=n1:4;n2:5")) == "a reboot on n1");
  CHECK(calls(device("a", "pcmk_host_list=n1,n3")) == "");
  CHECK(calls(device("a", "pcmk_host_check=static-list")) == "");
  CHECK(calls(device("a", "pcmk_host_check=none")) == "a reboot on n1");
}

TEST_CASE("levels: a device without a host list is queried with 'list' or 'status' before it is used") {
  const auto only_n2 = [](const auto& call) {
    return call.operation.task == "list" && call.operation.resource == "a" ? is_no : works;
  };
  CHECK(calls(device("a") + device("b"), "<constraints/>", only_n2) == "a list on n1, b list on n1, b reboot on n1");
  CHECK(calls(device("a", "pcmk_host_check=status")) == "a status on n1, a reboot on n1");
}

TEST_CASE(
    "levels: 'status' replaces an unsupported 'list', and a device that supports neither is assumed to fence "
    "any node") {
  const auto lists_nothing = [](const auto& call) { return call.operation.task == "list" ? cannot : works; };
  CHECK(calls(device("a"), "<constraints/>", lists_nothing) == "a list on n1, a status on n1, a reboot on n1");
  const auto says_nothing = [](const auto& call) { return call.operation.task == "reboot" ? works : cannot; };
  CHECK(calls(device("a"), "<constraints/>", says_nothing) == "a list on n1, a status on n1, a reboot on n1");
}

TEST_CASE("levels: a disabled device is skipped, and a device does not run on a banned node") {
  CHECK(calls(device("a", "pcmk_host_check=none", "target-role=Stopped")) == "");
  const auto ban = [](const char* node) {
    return fmt::format("<rsc_location id='b-{0}' rsc='a' node='{0}' score='-INFINITY'/>", node);
  };
  const auto any = device("a", "pcmk_host_check=none");
  CHECK(calls(any, "<constraints>" + ban("n1") + "</constraints>") == "a reboot on n3");
  CHECK(calls(any, "<constraints>" + ban("n1") + ban("n3") + "</constraints>") == "");
}

TEST_CASE("levels: the node on which a device is active runs the agent") {
  const auto document =
      cluster(device("a", "pcmk_host_check=none"), "<constraints/>",
              "<node_state id='3' uname='n3' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='3'>"
              "<lrm_resources><lrm_resource id='a' class='stonith' type='fence_a'><lrm_rsc_op id='x' operation='start' "
              "interval='0' call-id='1' rc-code='0' op-status='0' transition-key='1:1:0:u' last-rc-change='17'/>"
              "</lrm_resource></lrm_resources></lrm></node_state>");
  CHECK(Carrier(document, reboot()).run([](const auto&) { return works; }) == "a reboot on n3");
}

TEST_CASE("levels: the target runs its own reboot only if no other node is online, and never powers itself on") {
  const auto document = cluster(device("a", "pcmk_host_check=none"));
  const auto all_work = [](const auto&) { return works; };
  CHECK(Carrier(document, reboot(), {"n2", "n3"}).run(all_work) == "a reboot on n3");
  CHECK(Carrier(document, reboot(), {"n2"}).run(all_work) == "a reboot on n2");
  CHECK(Carrier(document, {"n2", "on"}, {"n2"}).run(all_work) == "");
}

TEST_CASE("levels: every device that provides unfencing runs 'on' on the target itself") {
  const auto meta = "provides=unfencing";
  const auto document = cluster(device("a", "", meta) + device("b") + device("c", "", meta));
  CHECK(Carrier(document, {"n2", "on"}, all_nodes).run([](const auto&) { return works; }) == "a on on n2, c on on n2");
}

TEST_CASE("levels: the device with the highest priority is tried first") {
  CHECK(calls(device("a", "pcmk_host_check=none") + device("b", "pcmk_host_check=none", "priority=5"), "<constraints/>",
              [](const auto&) { return fails; }) == "b reboot on n1, b reboot on n3, a reboot on n1, a reboot on n3");
}

TEST_CASE("levels: a topology target matches by node name first, then by pattern, then by attribute") {
  const auto devices = device("a") + device("b") + device("c") + device("d", "pcmk_host_check=none");
  const auto by_attribute = level(1, "target-attribute='rack' target-value='7'", "a");
  const auto by_pattern = level(1, "target-pattern='^n[23]$'", "b");
  const auto by_name = level(1, "target='n2'", "c");
  CHECK(calls(devices, topology(by_attribute)) == "a reboot on n1");
  CHECK(calls(devices, topology(by_attribute + by_pattern)) == "b reboot on n1");
  CHECK(calls(devices, topology(by_attribute + by_pattern + by_name)) == "c reboot on n1");
  CHECK(calls(devices, topology(level(1, "target='n3'", "a"))).ends_with("d reboot on n1"));
}

TEST_CASE("levels: can_fence is true if an enabled device may be able to fence the node") {
  CHECK(can_fence(cluster(device("a")), "n2"));
  CHECK(can_fence(cluster(device("a", "pcmk_host_list=n2")), "n2"));
  CHECK_FALSE(can_fence(cluster(device("a", "pcmk_host_list=n1")), "n2"));
  CHECK_FALSE(can_fence(cluster(device("a", "", "target-role=Stopped")), "n2"));
  CHECK_FALSE(can_fence(cluster(""), "n2"));
}
