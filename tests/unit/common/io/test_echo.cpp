// ICMP echo over the loopback interface.
#include <catch2/catch.hpp>
#include <thread>

#include "common/io/echo.hpp"
#include "tests/support/skip.hpp"
#include "tests/unit/common/io/scratch.hpp"

using namespace relevo;

TEST_CASE("echo: this host's kernel answers, in both versions of IP", "[io]") {
  for (const auto* address : {"127.0.0.1", "::1"}) {
    INFO(address);
    const auto local = *parse_ip(address);
    auto socket = io::EchoSocket::open(local);
    if (!socket) {
      test::report_skip(std::string("no ICMP socket for ") + address + ": " + socket.error().message);
      continue;
    }
    CHECK(socket->answers().empty());
    socket->ask(*parse_ip(address, 5405));
    std::vector<Address> hosts;
    for (int i = 0; i < 10 && hosts.empty(); ++i) {
      hosts = socket->answers();
      if (hosts.empty()) std::this_thread::sleep_for(10ms);
    }
    CHECK(hosts == std::vector<Address>{local});
  }
}
