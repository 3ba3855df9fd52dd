// Tests which address the first node of a new cluster gets.
#include <catch2/catch.hpp>

#include "cli/import/keepalived/node_address.hpp"

namespace relevo::cli::keepalived {

TEST_CASE("keepalived: the node address is the source or is on the interface, and is never virtual", "[keepalived]") {
  const auto select = [](const std::string& lines) {
    const SourceFile file{"a",
                          "vrrp_instance A {\nvirtual_router_id 1\nvirtual_ipaddress { 10.1.0.9 }\n" + lines + "\n}"};
    const auto plan = make_plan({{"a", read_configuration("a", parse_config(file, "a", {}))}}, false);
    std::vector<net::InterfaceAddress> addresses;
    for (const auto& [ip, index] : {std::pair{"10.1.0.9", 1}, {"fe80::1", 1}, {"10.2.0.1", 1}, {"10.3.0.1", 2}}) {
      addresses.emplace_back().ip = parse_ip(ip).value();
      addresses.back().interface = index;
    }
    return select_node_address(plan, plan.node_files[0].configuration, addresses, {{"eth0", 1}});
  };
  CHECK(select("interface eth0") == parse_ip("10.2.0.1"));
  CHECK(select("interface eth0\nunicast_src_ip 10.3.0.1") == parse_ip("10.3.0.1"));
  CHECK(select("interface eth0\nunicast_src_ip 10.1.0.9") == parse_ip("10.2.0.1"));
  CHECK_FALSE(select("interface eth9"));
}

}  // namespace relevo::cli::keepalived
