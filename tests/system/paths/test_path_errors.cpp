// Tests that an ICMP error for one UDP packet does not make the next send fail. Requires root for network namespaces.
#include <catch2/catch.hpp>

#include <unistd.h>

#include "common/io/udp.hpp"
#include "tests/system/agents/hosts.hpp"

using namespace relevo;
using namespace relevo::test;

TEST_CASE("udp: a probe that exceeds the path MTU does not cause the next packet to be dropped", "[io]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  // The peer routes to a network with an MTU of 1400. The destination does not need to exist, because the router
  // rejects an oversized packet before it resolves the address.
  hosts.peer(
      "echo 1 > /proc/sys/net/ipv4/ip_forward; ip link add na type veth peer name nb; ip addr add 10.2.0.2/24 dev na; "
      "ip link set na mtu 1400 up; ip link set nb up");
  hosts.here("ip route add 10.2.0.0/24 via 10.9.0.2; ping -c1 -W2 10.9.0.2");
  io::Loop loop;
  const auto socket = io::UdpSocket::bind(loop, *parse_ip("10.9.0.1", 5405));
  REQUIRE(socket);
  const auto far = *parse_ip("10.2.0.1", 5405);
  std::vector<std::size_t> refused, told;
  (*socket)->on_refused([&](const io::Refused& r) { refused.push_back(r.size); });
  (*socket)->on_too_large([&](const io::TooLarge& t) { told.push_back(t.payload); });
  const std::vector<std::uint8_t> bytes(1472);
  const auto packet = [&](std::size_t size) { return io::Outgoing{far, BytesView(bytes).first(size)}; };
  const auto probe = [&] {
    (*socket)->send(far, bytes);
    ::usleep(100'000);  // let the ICMP error reach the socket before the next send
  };
  probe();
  (*socket)->send(far, BytesView(bytes).first(100));
  probe();
  const std::vector<io::Outgoing> run{packet(100), packet(100), packet(90)};
  (*socket)->send(run);
  io::Timer end(loop);
  end.after(200ms, [&] { loop.stop(); });
  loop.run();
  CHECK((*socket)->dropped() == 0);
  CHECK(refused.empty());
  CHECK(told == std::vector<std::size_t>{1372, 1372});
}
