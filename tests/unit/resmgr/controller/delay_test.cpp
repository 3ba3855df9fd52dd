// Tests for node attributes that are set with a delay. The value is stored at once, but the next plan is postponed.
#include <catch2/catch.hpp>

#include "resmgr/controller/replica/messages.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;

TEST_CASE("delay: an attribute change affects resources when its delay expires or another change occurs",
          "[controller]") {
  auto node = with_configuration(R"(<primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"/>)",
                                 R"(<rsc_location id="l" rsc="VIP"><rule id="r" score="-INFINITY">
                                    <expression id="e" attribute="pingd" operation="lt" value="1" type="number"/></rule></rsc_location>)",
                                 1);
  REQUIRE(obey(node) == "monitor VIP, start VIP");
  AttributeRequest lost{"n1", "pingd", "0", std::chrono::seconds(5)};
  node.ask(1, lost);
  CHECK(node.core.snapshot().cib.find("name=\"pingd\" value=\"0\"") != std::string::npos);
  node.pass(std::chrono::milliseconds(4800));
  CHECK(obey(node).empty());
  SECTION("a second change does not restart the delay") {
    lost.value = "0.5";
    node.ask(2, lost);
    node.pass(std::chrono::milliseconds(300));
    CHECK(obey(node) == "stop VIP");
  }
  SECTION("a change without a delay triggers scheduling immediately") {
    node.ask(2, AttributeRequest{"n1", "color", "red", {}});
    CHECK(obey(node) == "stop VIP");
  }
}

TEST_CASE("delay: the delay of an attribute request survives encoding, including a delay of zero", "[controller]") {
  const auto travels = [](std::chrono::milliseconds delay) {
    const auto back = decode(encode(Command{9, 4, AttributeRequest{"n", "a", "1", delay}}));
    return std::get<AttributeRequest>(std::get<Command>(back.value()).what).delay;
  };
  CHECK(travels(std::chrono::seconds(5)) == std::chrono::seconds(5));
  CHECK(travels({}) == std::chrono::milliseconds(0));
}
