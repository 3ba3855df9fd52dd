// Tests for the diagnosis of a node that has not joined the cluster.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "cli/admin/cluster/membership_check.hpp"
#include "common/message/codes/hosts.hpp"

using namespace relevo;

TEST_CASE("the error for an unreachable node names the UDP port of each link", "[cluster_admin]") {
  auto report = nlohmann::json::parse(R"({"name": "a", "nodes": [{"name": "a", "member": true}, {"name": "b"}]})");
  const auto ports = [&report] {
    const auto joined = cli::cluster_admin::check_members(report, {"a", "b"});
    REQUIRE_FALSE(joined);
    CHECK(joined.error().reason.argument("node") == verbatim("b"));
    return joined.error().reason.find(msg::hosts::join_traffic_blocked).argument("ports");
  };
  CHECK(ports() == msg::hosts::cluster_udp_port());

  report["peers"] =
      nlohmann::json::parse(R"([{"name": "b", "links": [{"port": 5405, "local": "10.0.0.1", "remote": "10.0.0.2"}]}])");
  const auto first = msg::hosts::udp_port(5405, "10.0.0.1", "10.0.0.2");
  CHECK(ports() == first);

  report["peers"][0]["links"].push_back({{"port", 5406U}, {"local", "10.0.1.1"}, {"remote", "10.0.1.2"}});
  CHECK(ports() == msg::hosts::port_list(first, msg::hosts::udp_port(5406, "10.0.1.1", "10.0.1.2")));
}
