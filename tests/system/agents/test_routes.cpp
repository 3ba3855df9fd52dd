// The host's routes survive the lease of an address: IPv6 prefix routes, and routes with the address as their source.
#include <unistd.h>

#include <catch2/catch.hpp>

#include "common/net/lease.hpp"
#include "resmgr/daemon/lease_keeper.hpp"
#include "tests/system/agents/hosts.hpp"

namespace {

using relevo::test::can_make_hosts;
using relevo::test::Folder;
using relevo::test::Hosts;

void run_ipaddr2(const std::string& action, const Folder& state, const std::string& ip, const char* lease = "30") {
  const relevo::test::Parameters parameters{{"ip", ip},
                                            {"nic", "va"},
                                            {"cidr_netmask", ip.find(':') == std::string::npos ? "24" : "64"},
                                            {"nodad", "true"},
                                            {"arp_count", "0"}};
  REQUIRE(relevo::test::run_agent("heartbeat/IPaddr2", action, state, parameters, {{"RELEVO_LEASE_SECONDS", lease}})
              .exit_code == 0);
}

/// Adds routes of several kinds with the source 10.9.0.100, or without a source.
void add_routes(const Hosts& hosts, bool with_source) {
  const std::string source = with_source ? " src 10.9.0.100" : "";
  hosts.here("ip route replace 10.9.0.0/24 dev va proto kernel scope link src " +
             std::string(with_source ? "10.9.0.100" : "10.9.0.1"));
  hosts.here("ip route replace default via 10.9.0.2 metric 7 mtu 1400" + source);
  hosts.here("ip route replace 10.20.0.0/16 via 10.9.0.2 table 1000" + source);
  hosts.here("ip route replace 10.21.0.0/16" + source + " nexthop via 10.9.0.2 weight 2 nexthop via 10.9.0.3");
}

std::string routes_of(const Hosts& hosts) { return hosts.here("ip -4 route show table all type unicast"); }

/// Takes the address through maintenance mode, in which it has no lease.
void unmanage_and_manage(const Folder& state) {
  relevo::io::Loop loop;
  relevo::resmgr::LeaseKeeper keeper(loop, state.path(), {});
  keeper->set_active("vip", true);
  keeper->allow(true);
  keeper->set_unmanaged({"vip"});
  keeper->set_unmanaged({});
}

}  // namespace

TEST_CASE("routes: those with the address as their source survive its removal, and get it back", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  add_routes(hosts, false);
  const auto without_source = routes_of(hosts);
  run_ipaddr2("start", state, "10.9.0.100");
  add_routes(hosts, true);
  const auto with_source = routes_of(hosts);
  REQUIRE(with_source != without_source);
  SECTION("by the agent") { run_ipaddr2("stop", state, "10.9.0.100"); }
  SECTION("by the resource manager") {
    relevo::io::Loop loop;
    relevo::resmgr::LeaseKeeper keeper(loop, state.path(), {});
    keeper->set_active("vip", true);
    keeper->drop_addresses();
  }
  SECTION("by the kernel") {
    hosts.here(std::string(RELEVO_BUILD_DIR "/ocf/resource.d/heartbeat/IPaddr2 ") + relevo::net::route_guard_option +
               " " + state.path());
    run_ipaddr2("start", state, "10.9.0.100", "1");
    for (int i = 0; i < 600 && routes_of(hosts) != without_source; ++i) ::usleep(50'000);
    // The guard saves the routes just after it has restored them.
    hosts.here("flock " + state.path() + "/route-guard.lock true");
  }
  CHECK(hosts.here("ip -o addr show to 10.9.0.100").empty());
  CHECK(routes_of(hosts) == without_source);
  run_ipaddr2("start", state, "10.9.0.100");
  CHECK(routes_of(hosts) == with_source);
}

TEST_CASE("routes: the subnet route of an address in a subnet of its own goes with the address", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  const auto before = routes_of(hosts);
  run_ipaddr2("start", state, "10.8.0.100");
  run_ipaddr2("stop", state, "10.8.0.100");
  CHECK(routes_of(hosts) == before);
}

TEST_CASE("routes: an IPv6 lease never expires the host's prefix route", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  // The kernel notices the carrier of a new link with a delay.
  const auto* show_route = "ip -6 route show fd00:9::/64 | sed 's/linkdown //'";
  const auto before = hosts.here(show_route);
  SECTION("started by the agent") {}
  SECTION("adopted") { hosts.here("ip addr add fd00:9::100/64 dev va nodad"); }
  run_ipaddr2("start", state, "fd00:9::100");
  unmanage_and_manage(state);
  CHECK(hosts.here("ip -o addr show to fd00:9::100").find("forever") == std::string::npos);
  CHECK(hosts.here(show_route) == before);
  hosts.here("ip -6 route add fd00:20::/64 via fd00:9::2 src fd00:9::100");
  run_ipaddr2("stop", state, "fd00:9::100");
  CHECK(hosts.here(show_route) == before);
  CHECK_FALSE(hosts.here("ip -6 route show fd00:20::/64").empty());
}

TEST_CASE("routes: an IPv6 lease does not shorten the route of an autoconfigured prefix", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  hosts.here("ip addr add fd00:7::1/64 dev va nodad valid_lft 5000 preferred_lft 5000");
  run_ipaddr2("start", state, "fd00:7::100");
  unmanage_and_manage(state);
  CHECK_THAT(hosts.here("ip -6 route show fd00:7::/64 | grep -c 'expires [45]...sec'"), Catch::StartsWith("1"));
}

TEST_CASE("routes: an IPv6 address in a prefix of its own keeps a route to that prefix", "[agents]") {
  if (!can_make_hosts()) return;
  const Hosts hosts;
  const Folder state;
  run_ipaddr2("start", state, "fd00:8::100");
  unmanage_and_manage(state);
  CHECK(hosts.here("ip -6 route show fd00:8::/64").find("expires") != std::string::npos);
}
