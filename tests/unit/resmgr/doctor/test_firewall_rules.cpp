// Tests for the evaluation of firewall rules. tests/system/failover_checks compares it with real firewalls.
#include <catch2/catch.hpp>

#include "resmgr/doctor/firewall_rules.hpp"

namespace relevo::doctor {
namespace {

TEST_CASE("the first matching rule of ufw decides for each address family, protocol and interface") {
  constexpr auto status = R"(Status: active
Default: deny (incoming), allow (outgoing), disabled (routed)

To                         Action      From
--                         ------      ----
2/tcp                      DENY IN     Anywhere
3                          DENY IN     10.0.0.9
1:3,5/tcp (Web 8)          ALLOW IN    Anywhere                   # 9
Anywhere on eth1           ALLOW IN    Anywhere
10.0.0.1 6                 LIMIT IN    10.0.0.0/8
10.0.0.2 7                 ALLOW IN    Anywhere
8/tcp (v6)                 ALLOW IN    Anywhere (v6)
9                          ALLOW OUT   Anywhere
)";
  const auto open_ports = [&](const ClientPacket& packet) {
    std::string open;
    for (std::uint64_t port = 1; port < 10; ++port)
      if (how_to_open({closed_by_ufw(status, packet)}, {port, packet.protocol == "udp"}, "n1").empty())
        open += std::to_string(port);
    return open;
  };
  CHECK(open_ports({"10.0.0.1", "eth0", "tcp"}) == "1356");
  CHECK(open_ports({"10.0.0.1", "eth0", "udp"}) == "6");
  CHECK(open_ports({"10.0.0.1", "eth1", "tcp"}) == "13456789");
  CHECK(open_ports({"fd00::1", "eth0", "tcp"}) == "8");
}

TEST_CASE("unreadable output of nft is not taken for an open firewall") {
  CHECK_FALSE(closed_by_nftables("", {}));
  CHECK(closed_by_nftables(R"({"nftables": [1, {"rule": 2}, {"chain": []}]})", {}).value().empty());
}

}  // namespace
}  // namespace relevo::doctor
