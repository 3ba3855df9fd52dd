// Tests that the controller clears a failure caused by a missing network link after the link has returned.
#include <catch2/catch.hpp>

#include "common/base/link_exit_reasons.hpp"
#include "common/message/codes/agent.hpp"
#include "common/message/codes/controller.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;

namespace {

const std::string addresses = R"(<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"/>
  <primitive id="OTHER" class="ocf" provider="heartbeat" type="IPaddr2"/>)";

void fail_start(Alone& node, const std::string& resource, const std::string& reason) {
  auto start = running(resource);
  start.type = "IPaddr2";
  auto result = done(start, 5);
  result.exit_reason = verbatim(reason);
  node.feed(std::move(result));
}

bool is_banned(const Alone& node, const std::string& resource) {
  return node.core.snapshot().cib.find("fail-count-" + resource) != std::string::npos;
}

}  // namespace

TEST_CASE("link failures: a VIP failure is cleared only when a network that contains the address appears",
          "[controller]") {
  const std::map<std::string, bool> networks{
      {"10.1.0.7/16", true}, {"10.1.2.0/23", true}, {"10.1.2.0/24", false}, {"fd00::1/8", false}};
  for (const auto& [network, is_its_own] : networks) {
    auto node = with_configuration(addresses, "", 1);
    fail_start(node, "VIP",
               "no interface of this node has a network that contains 10.1.3.4: give nic and cidr_netmask");
    node.feed(LinksUp{{"eth0", "lo"}, {"127.0.0.1/8"}});
    node.pass(std::chrono::seconds(10));
    CHECK(is_banned(node, "VIP"));
    node.feed(LinksUp{{"eth0", "lo"}, {"127.0.0.1/8", network}});
    node.pass(std::chrono::seconds(5));
    CHECK(is_banned(node, "VIP") != is_its_own);
  }
}

TEST_CASE("link failures: a link-down failure is cleared after the link stays up, and other failures remain",
          "[controller]") {
  auto node = with_configuration(addresses, "", 1);
  node.feed(LinksUp{{"lo"}, {}});
  fail_start(node, "VIP", exit_reason_text(msg::agent::link_down("eth0")));
  fail_start(node, "OTHER", "another host on eth0 has 10.0.0.2");
  node.pass(std::chrono::seconds(60));
  CHECK(is_banned(node, "VIP"));
  node.feed(LinksUp{{"eth0", "lo"}, {}});
  node.pass(std::chrono::milliseconds(2500));
  CHECK(is_banned(node, "VIP"));
  node.pass(std::chrono::seconds(2));
  CHECK_FALSE(is_banned(node, "VIP"));
  CHECK(is_banned(node, "OTHER"));
}

TEST_CASE("link failures: a node without reachable peers waits longer before it clears the failure", "[controller]") {
  auto node = with_configuration(addresses, "", 2);
  fail_start(node, "VIP", exit_reason_text(msg::agent::link_down("eth0")));
  node.feed(LinksUp{{"eth0"}, {}});
  node.pass(std::chrono::seconds(15));
  CHECK(is_banned(node, "VIP"));
  node.pass(std::chrono::seconds(10));
  CHECK_FALSE(is_banned(node, "VIP"));
}

TEST_CASE("link failures: the message code of the local result is used only if its text matches the CIB",
          "[controller]") {
  const auto failures = [](const UserMessage& recorded, const UserMessage& own) {
    auto result = done(running("VIP"), 5);
    result.exit_reason = recorded;
    cib::Document document;
    set_standing(document, "1", "n1", Standing::member);
    record(document, "1", "n1", result);
    return link_failures(document, "1", {{"VIP", own}});
  };
  const auto link_down = msg::agent::link_down("eth0");
  const std::vector<LinkFailure> expected{{"VIP", "eth0"}};
  CHECK(failures(link_down, link_down) == expected);
  CHECK(failures(verbatim("the link of eth0 is down"), msg::agent::link_down("eth1")) == expected);
  CHECK(failures(verbatim("disk full"), link_down).empty());
  const auto other_code = msg::controller::operation_interrupted("the link of eth0 is down");
  CHECK(failures(other_code, other_code).empty());
}
