// Tests for the comparison of routes.
#include <catch2/catch.hpp>

#include "resmgr/doctor/routes.hpp"

namespace relevo::doctor {
namespace {

using Destinations = std::set<std::string>;

RouteFacts direct_route(const char* network, std::uint8_t prefix, const char* interface) {
  return {.destination = network, .prefix = prefix, .interface = interface, .is_direct = true};
}

RouteFacts gateway_route(const char* network, std::uint8_t prefix, const char* gateway) {
  return {network, prefix, gateway, "eth0"};
}

/// Two nodes in one subnet, with the same default route.
struct RoutedPair {
  HostInventory active{{direct_route("192.0.2.0", 24, "eth0"), gateway_route("0.0.0.0", 0, "192.0.2.1")},
                       {"eth0", "eth1"},
                       {"192.0.2.11"}};
  HostInventory standby{active.routes, active.interfaces, {"192.0.2.12"}};
  ManagedNetwork managed{{"192.0.2.100", "198.51.100.100"}, {"10.7.0.0/16"}};

  [[nodiscard]] Destinations missing() const { return missing_routes(standby, active, managed); }
};

TEST_CASE_METHOD(RoutedPair, "a standby needs a default route of each family that the active node has") {
  CHECK(missing().empty());
  standby.routes.pop_back();
  active.routes.push_back(gateway_route("::", 0, "fe80::1"));
  active.routes.back().is_dynamic = true;
  CHECK(missing() == Destinations{"0.0.0.0/0", "::/0"});
  managed.destinations.insert("default");
  CHECK(missing().empty());
}

TEST_CASE_METHOD(RoutedPair, "a default route replaces a specific route only if it has the same gateway") {
  active.routes.push_back(gateway_route("10.1.0.0", 16, "192.0.2.1"));
  active.routes.push_back(gateway_route("10.2.0.0", 15, "192.0.2.2"));
  CHECK(missing() == Destinations{"10.2.0.0/15"});
  standby.routes.push_back(gateway_route("10.2.0.0", 16, "192.0.2.2"));
  CHECK(missing() == Destinations{"10.2.0.0/15"});
  standby.routes.push_back(gateway_route("10.2.0.0", 15, "192.0.2.3"));
  CHECK(missing().empty());
}

TEST_CASE_METHOD(RoutedPair, "an interface that has lost its subnet counts, but one in another subnet does not") {
  active.routes.push_back(direct_route("10.1.0.0", 24, "eth1"));
  standby.routes.push_back(direct_route("fe80::", 64, "eth1"));
  CHECK(missing() == Destinations{"10.1.0.0/24"});
  standby.routes.push_back(direct_route("10.2.0.0", 24, "eth1"));
  CHECK(missing().empty());
}

TEST_CASE_METHOD(RoutedPair, "routes that only the active node can have are not missing") {
  SECTION("a tunnel or a bridge of the service") {
    active.routes.push_back(direct_route("10.8.0.0", 24, "tun0"));
    active.routes.push_back(gateway_route("10.9.0.0", 24, "10.8.0.2"));
  }
  SECTION("the subnet of a virtual IP") {
    active.routes.push_back(direct_route("198.51.100.0", 24, "eth1"));
    active.routes.back().source = "198.51.100.100";
  }
  SECTION("a resource of the agent Route") { active.routes.push_back(gateway_route("10.7.0.0", 16, "192.0.2.2")); }
  SECTION("a route through the standby") { active.routes.push_back(gateway_route("10.244.1.0", 24, "192.0.2.12")); }
  SECTION("a route of a routing daemon") {
    active.routes.push_back(gateway_route("10.3.0.0", 24, "192.0.2.2"));
    active.routes.back().is_dynamic = true;
  }
  SECTION("a node in another subnet") {
    active.routes.push_back(gateway_route("10.3.0.0", 24, "192.0.2.2"));
    standby.routes = {direct_route("203.0.113.0", 24, "eth0"), gateway_route("0.0.0.0", 0, "203.0.113.1")};
  }
  CHECK(missing().empty());
}

}  // namespace
}  // namespace relevo::doctor
