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
