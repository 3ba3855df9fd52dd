// Tests that a host fetches the events that it has missed from the other nodes of its cluster, and from no other host.
#include "tests/unit/cli/hostd/daemon/neighbour.hpp"

using namespace relevo;
using namespace relevo::test;

TEST_CASE("history sync: a host fetches missed events only from the nodes of its cluster", "[hostd]") {
  io::Loop loop;
  Neighbour back(loop, "nodo1"), other(loop, "nodo2"), stranger(loop, "nodo3");
  for (auto* host : {&other, &stranger}) {
    host->book.put("host/nodo1", {{"key", back.key}, {"address", ""}}, "nodo1");
    host->answers["seen"] = {{"text", "VIP started"}, {"more", false}};
    host->start();
  }
  back.book.put("host/nodo2", other.entry(other.port()), "nodo1");
  back.book.put("host/nodo3", stranger.entry(stranger.port()), "nodo1");
  back.answers["known-past"] = {
      {"since", 5}, {"hours", {{"7", "x"}}}, {"cluster", "c"}, {"nodes", {"nodo1", "nodo2", "unknown"}}};
  back.start();
  run_until(loop, [&] { return back.told.contains("learn-past"); });
  CHECK(other.told["seen"] == back.answers["known-past"]);
  CHECK(back.told["learn-past"]["texts"] == json{"VIP started"});
  CHECK_FALSE(stranger.told.contains("seen"));
}

namespace {

/// Two nodes with the same history, whose first rounds have ended.
struct IdleHosts {
  IdleHosts() {
    two.intervals.retry = one.intervals.retry = 20ms;
    for (auto* host : {&one, &two}) {
      host->answers["known-past"] = {{"hours", {{hour, "same"}}}, {"cluster", "c"}, {"nodes", {"nodo1", "nodo2"}}};
      host->answers["seen"] = {{"text", ""}};
    }
    two.book.put("host/nodo1", {{"key", one.key}, {"address", ""}}, "nodo1");
    two.start();
    one.book.put("host/nodo2", two.entry(two.port()), "nodo1");
    one.start();
    one.host->shared_data().write("host/nodo1", one.entry(one.port()));
    two.host->shared_data().write("host/nodo1", one.entry(one.port()));
    run_until(loop, [&] { return count(one, "seen") > 0 && count(two, "seen") > 0; });
    wait_until_quiet();
  }
  static std::ptrdiff_t count(const Neighbour& host, const char* request) {
    return std::ranges::count(host.asked, request);
  }
  /// Waits until each host has read its history ten times without asking the other one.
  void wait_until_quiet() {
    run_until(loop, [&] {
      if (count(one, "seen") + count(two, "seen") != 0) one.asked = two.asked = {};
      return count(one, "known-past") >= 10 && count(two, "known-past") >= 10;
    });
  }

  io::Loop loop;
  Neighbour one{loop, "nodo1"}, two{loop, "nodo2"};
  std::string hour = std::to_string(loop.wall().seconds / 3600);
};

}  // namespace

TEST_CASE("history sync: idle hosts stop asking, and an event of one host makes the other one fetch it", "[hostd]") {
  IdleHosts hosts;
  hosts.one.answers["known-past"]["hours"][hosts.hour] = "new";
  hosts.one.answers["seen"] = {{"text", "quorum lost"}};
  run_until(hosts.loop, [&] { return hosts.two.told.contains("learn-past"); });
  CHECK(hosts.two.told["learn-past"]["texts"] == json{"quorum lost"});

  hosts.two.answers["known-past"]["hours"][hosts.hour] = "new";
  hosts.one.answers["seen"] = {{"text", ""}};
  hosts.wait_until_quiet();
}

TEST_CASE("history sync: a host that has lost its history asks for it", "[hostd]") {
  IdleHosts hosts;
  hosts.two.answers["known-past"]["hours"] = json::object();
  hosts.one.answers["seen"] = {{"text", "VIP started"}};
  run_until(hosts.loop, [&] { return hosts.two.told.contains("learn-past"); });
  CHECK(hosts.two.told["learn-past"]["texts"] == json{"VIP started"});
}
