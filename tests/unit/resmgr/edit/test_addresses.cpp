// Tests for the validation of a new virtual IP: its syntax, duplicates in the CIB, and conflicts on the network.
#include <catch2/catch.hpp>

#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/virtual_addresses.hpp"

using namespace relevo;
using namespace relevo::edit;

namespace {

const Agent ip_agent{"ocf", "heartbeat", "IPaddr2"};

cib::Document cluster_with_vip() {
  return std::move(*cib::Document::parse(
      R"(<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/>
<resources><primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="a">
<nvpair id="b" name="ip" value="10.0.0.9"/></instance_attributes></primitive></resources><constraints/></configuration><status/></cib>)"));
}

std::vector<std::string> refusals(const Pairs& parameters, const AddressProbe& look = {},
                                  const Agent& agent = ip_agent) {
  const auto document = cluster_with_vip();
  EditResult change;
  check_address({document}, "new", agent, parameters, look, change);
  return texts_of(change.errors);
}

}  // namespace

TEST_CASE("addresses: an address that an IPaddr2 resource uses is rejected for another IPaddr2 resource", "[cli]") {
  CHECK(refusals({{"ip", "10.0.0.9"}}) ==
        std::vector<std::string>{"10.0.0.9 is already used by resource VIP, use --force to override"});
  CHECK(refusals({{"ip", "10.0.0.10"}}).empty());
  CHECK(refusals({{"ip", "10.0.0.9"}}, {}, {"ocf", "heartbeat", "Dummy"}).empty());
}

TEST_CASE("addresses: an address with a prefix length or invalid syntax is rejected", "[cli]") {
  CHECK(
      refusals({{"ip", "10.0.0.10/16"}})
          .front()
          .starts_with("'10.0.0.10/16' includes a prefix length. Specify it separately: ip=10.0.0.10 cidr_netmask=16"));
  CHECK(refusals({{"ip", "10.0.0.300"}}).front().starts_with("'10.0.0.300' is not an IPv4 or IPv6 address"));
}

TEST_CASE("addresses: a node address, a reserved address and an address in use on the network are rejected", "[cli]") {
  const auto say = [](const AddressProbeResult& facts) {
    const auto found =
        refusals({{"ip", "10.0.0.10"}, {"nic", "eth0"}, {"cidr_netmask", "24"}}, [&](const AddressRequest& wish) {
          CHECK(wish.interface == "eth0");
          CHECK(wish.prefix == 24);
          return facts;
        });
    return found.empty() ? std::string() : found.front();
  };
  CHECK(say({}).empty());
  CHECK(say({.owner = verbatim("node n2 itself (ring0_addr)")})
            .starts_with("10.0.0.10 is the address of node n2 itself"));
  CHECK(say({.reserved = verbatim("the broadcast address of the network 10.0.0.0/24")})
            .find("cannot be assigned to a host") != std::string::npos);
  CHECK(say({.responder_mac = "02:00:00:00:00:01"}).find("already in use") != std::string::npos);
}

TEST_CASE("addresses: with --force a duplicate address causes a warning instead of an error", "[cli]") {
  const auto document = cluster_with_vip();
  EditResult change;
  check_address({document, true}, "new", ip_agent, {{"ip", "10.0.0.9"}}, {}, change);
  CHECK(change.errors.empty());
  CHECK(texts_of(change.warnings) == std::vector<std::string>{"10.0.0.9 is already used by resource VIP"});
}

TEST_CASE("addresses: a resource can take its agent and its address from a template", "[cli]") {
  const auto document = cib::Document::parse(R"(<cib><configuration><resources>
    <template id="plain" class="ocf" provider="heartbeat" type="IPaddr2"/>
    <template id="full" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="a"><nvpair id="a1" name="ip" value="10.0.0.2"/></instance_attributes></template>
    <group id="g"><primitive id="first" template="plain">
      <instance_attributes id="b"><nvpair id="b1" name="ip" value="10.0.0.1"/></instance_attributes></primitive></group>
    <primitive id="second" template="full"/>
    <primitive id="third" class="ocf" provider="heartbeat" type="IPv6addr">
      <instance_attributes id="c"><nvpair id="c1" name="ipv6addr" value="fd00::0:3"/></instance_attributes></primitive>
    </resources></configuration></cib>)")
                            .value();
  CHECK(virtual_addresses(document) == std::vector<std::string>{"10.0.0.1", "10.0.0.2", "fd00::0:3"});
  EditResult change;
  check_address({document}, "new", ip_agent, {{"ip", GENERATE("10.0.0.1", "10.0.0.2", "fd00::3")}}, {}, change);
  CHECK(change.errors.size() == 1);
}
