// Tests for the rules for subnets and clouds that apply to every new virtual IP.
#include <catch2/catch.hpp>

#include "common/config/other_clouds.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/via.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/edit/vip/new_address.hpp"

namespace relevo::edit::vip::new_address_test {
namespace {

AddressSettings settings_with(const char* nic, const char* via) {
  return {.address = parse_address_argument("192.0.2.9").value(), .nic = nic, .via = via};
}

}  // namespace

TEST_CASE("an address in a cloud without settings gets a warning, and keeps the rule for subnets") {
  const auto* oracle = config::detect_other_cloud(
      [](std::string_view file) { return file == "chassis_asset_tag" ? "OracleCloud.com" : "QEMU"; });
  REQUIRE(oracle != nullptr);
  CHECK(config::detect_other_cloud([](std::string_view) { return "QEMU"; }) == nullptr);
  const auto refusal = Refusal::in_cloud_or_outside_subnets;
  CHECK(new_address(settings_with("", ""), {oracle, true}, refusal)
            .value()
            .warnings.at(0)
            .is(msg::cloud::arp_usually_ignored));
  CHECK(new_address(settings_with("", "arp"), {oracle, true}, refusal).value().warnings.empty());
  CHECK(new_address(settings_with("", ""), {oracle, false}, refusal)
            .error()
            .reason.is(msg::vip_command::address_outside_subnets));
}

TEST_CASE("an address that needs ARP is refused in a cloud, or gets a warning if it may be in use") {
  const HostFacts host(config::find_cloud("hetzner"), true);
  for (const auto refusal : {Refusal::in_cloud, Refusal::in_cloud_or_outside_subnets}) {
    CHECK(new_address(settings_with("", ""), host, refusal).error().reason.is(msg::cloud::arp_unusable));
    for (const auto& chosen : {settings_with("lo", ""), settings_with("", "arp"), settings_with("", "hetzner")})
      CHECK(new_address(chosen, host, refusal).value().warnings.empty());
  }
  const auto accepted = new_address(settings_with("", ""), host, Refusal::never).value();
  CHECK(accepted.warnings.at(0).is(msg::cloud::arp_may_not_move));
  CHECK(accepted.resource.parameters == Pairs{{"ip", "192.0.2.9"}});
}

TEST_CASE("an address outside the subnets gets the parameters with which it can start") {
  const HostFacts host(nullptr, false);
  const auto routed = new_address(settings_with("", ""), host, Refusal::in_cloud).value();
  CHECK(routed.resource.parameters == Pairs{{"ip", "192.0.2.9"}, {"cidr_netmask", "32"}, {"via", "arp"}});
  CHECK(routed.warnings.at(0).is(msg::via::outside_subnets));
  CHECK(new_address(settings_with("eth0", ""), host, Refusal::never).value().resource.parameters ==
        Pairs{{"ip", "192.0.2.9"}, {"cidr_netmask", "32"}, {"nic", "eth0"}});
  CHECK(new_address(settings_with("", ""), host, Refusal::in_cloud_or_outside_subnets)
            .error()
            .reason.is(msg::vip_command::address_outside_subnets));
}

}  // namespace relevo::edit::vip::new_address_test
