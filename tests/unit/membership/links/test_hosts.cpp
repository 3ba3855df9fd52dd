// A peer's host is asked whether it is there: a dead one is noticed sooner, a late daemon is given its time.
#include <catch2/catch.hpp>

#include "tests/unit/membership/links/net.hpp"

using namespace relevo;
using Texts = std::vector<std::string>;

namespace {
/// Two nodes that beat every 4 ms, up for a while.
test::Net swift(bool icmp = true) {
  test::Net net(2);
  net.delay = 100us;
  net.icmp = icmp;
  net.base.heartbeat = 4ms;
  net.base.link_timeout = 20ms;
  net.base.ask_hosts = true;
  net.start(1);
  net.start(2);
  net.run(3s);
  return net;
}

Duration time_to_notice_death(test::Net& net) {
  const auto death = net.now;
  net.stop(2);
  net.run(1s);
  REQUIRE(net.texts(1) == Texts{"up 2", "down 2"});
  return net.events[1].back().when - death;
}
}  // namespace

TEST_CASE("hosts: where the host is silent, too, a dead node is noticed long before the time-out", "[links]") {
  auto net = swift();
  const auto took = time_to_notice_death(net);
  CHECK(took >= 7ms);
  CHECK(took <= 12ms);
}

TEST_CASE("hosts: where ICMP is filtered, silence of the host says nothing", "[links]") {
  auto net = swift(false);
  CHECK(time_to_notice_death(net) >= 15ms);
}

TEST_CASE("hosts: a daemon that is late is not accused while its host answers", "[links]") {
  auto net = swift();
  for (int i = 0; i < 20; ++i) {
    net.pause(2, true);
    net.run(14ms);
    net.pause(2, false);
    net.run(100ms);
  }
  CHECK(net.texts(1) == Texts{"up 2"});
}

TEST_CASE("hosts: a verdict that was wrong is not repeated", "[links]") {
  auto net = swift();
  const auto stand_still = [&] {
    net.cut = [](auto, auto, auto) { return true; };
    net.icmp = false;
    net.run(15ms);
    net.cut = [](auto, auto, auto) { return false; };
    net.icmp = true;
    net.run(500ms);
  };
  stand_still();
  CHECK(net.texts(1) == Texts{"up 2", "down 2", "up 2"});
  stand_still();
  CHECK(net.texts(1) == Texts{"up 2", "down 2", "up 2"});
}

TEST_CASE("links: the first HELLOs follow each other quickly, later ones at the usual pace", "[links]") {
  test::Net net(2);
  net.start(1);
  net.run(150ms);
  CHECK(net.node(1).counters().hellos_sent == 4);  // at 0, 20, 60 and 140 ms
  net.run(10s);
  CHECK(net.node(1).counters().hellos_sent <= 105);
}
