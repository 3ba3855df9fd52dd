// Tests for the decisions of `relevo fencing setup`.
#include <catch2/catch.hpp>

#include <fmt/format.h>

#include "cli/plans/fencing/arrangement.hpp"
#include "cli/plans/fencing/edits.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/fencing_change.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"

using namespace relevo;
using namespace relevo::cli::fencing_plan;

namespace {

Situation situation_of(std::size_t count, Host host) {
  for (const auto& type : device_types()) host.agents.emplace_back(type.agent);
  Situation situation;
  for (std::size_t i = 1; i <= count; ++i) {
    situation.config.nodes.push_back({NodeId{static_cast<std::uint32_t>(i)}, fmt::format("n{}", i), {}});
    situation.hosts[fmt::format("n{}", i)] = host;
  }
  situation.config.quorum.two_node = situation.config.quorum.wait_for_all = count == 2;
  return situation;
}

const DeviceType* type_named(std::string_view name) { return find_device_type(name).value(); }

Arrangement recommended(const Situation& situation) {
  const auto offer = offers_for(situation).front();
  REQUIRE_FALSE(offer.reason.empty());
  return offer.arrangement;
}

cib::Document pair_with(std::string_view resources, std::string_view properties = "") {
  return cib::Document::parse(
             fmt::format(R"(<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration>
    <crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="s" name="stonith-enabled" value="false"/>{}
    </cluster_property_set></crm_config><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
    <resources>{}</resources><constraints/></configuration><status/></cib>)",
                         properties, resources))
      .value();
}

std::string device_xml(std::string_view id, std::string_view hosts, std::string_view delay = "0") {
  return fmt::format(R"(<primitive id="{0}" class="stonith" type="fence_apc"><instance_attributes id="{0}-a">
    <nvpair id="{0}-h" name="pcmk_host_list" value="{1}"/><nvpair id="{0}-d" name="pcmk_delay_base" value="{2}"/>
    </instance_attributes></primitive>)",
                     id, hosts, delay);
}

cib::Document after_edit(const cib::Document& document, const edit::EditResult& result) {
  REQUIRE(result.errors.empty());
  return cib::apply(document, {result.operations, "n1", "test", "root", {}}).value().document;
}

std::string delay_of(const cib::Document& document, const std::string& id) {
  return edit::value_or(edit::configured_pairs(edit::find_resource(document, id).value(), "instance_attributes"),
                        "pcmk_delay_base");
}

/// Returns the devices that the setup would select, for an agent without TLS parameters.
Devices devices_for(const cib::Document& document, std::string_view type, const Hosts& hosts) {
  Devices devices{type_named(type), known_access(*type_named(type), existing_devices(document),
                                                 nodes_without_device(document, {}), hosts)};
  for (const auto* name : {"ip", "username", "identity_file", "plug", "vmtype"})
    devices.metadata.parameters.emplace_back().name = name;
  return devices;
}

cib::Document with_devices(const cib::Document& document, std::string_view type, const Hosts& hosts) {
  auto devices = devices_for(document, type, hosts);
  for (auto& access : devices.nodes) {
    access.address = "10.0.0.1";
    access.user = "root";
    access.ssh_key = "/key";
    access.machine = hosts.at(access.node).uuid;
  }
  return after_edit(document, add_devices({document}, {devices}, {}));
}

}  // namespace

TEST_CASE("the setup recommends a power device before a watchdog") {
  const Host server{.has_bmc = true, .watchdog = Watchdog::hardware};
  CHECK(recommended(situation_of(2, server)) == Arrangement{.device = type_named("ipmi")});
  CHECK(recommended(situation_of(3, server)) == Arrangement{.device = type_named("ipmi"), .watchdog = true});
  const Host guest{.firmware = "VMware, Inc.", .is_virtual = true, .watchdog = Watchdog::best_effort};
  CHECK(recommended(situation_of(3, guest)) == Arrangement{.device = type_named("vmware")});
}

TEST_CASE("without a power device, two nodes get a disk or an arbiter") {
  Host host{.firmware = "OpenStack QEMU", .is_virtual = true, .watchdog = Watchdog::softdog_available};
  CHECK(recommended(situation_of(3, host)) == Arrangement{.watchdog = true, .softdog = true});
  CHECK(recommended(situation_of(2, host)) == Arrangement{.watchdog = true, .softdog = true, .arbiter = true});
  host.free_disks = {{"/dev/disk/by-id/wwn-1", 1 << 30}, {"/dev/disk/by-id/wwn-2", 1 << 24}};
  auto situation = situation_of(2, host);
  CHECK(recommended(situation) == Arrangement{.watchdog = true, .softdog = true, .disk = true});
  CHECK(common_disks(situation.hosts).front() == "/dev/disk/by-id/wwn-2");
  situation.hosts["n2"].free_disks = {{"/dev/disk/by-id/wwn-1", 1 << 29}};
  CHECK(common_disks(situation.hosts).empty());
  situation.hosts["n2"].watchdog = Watchdog::none;
  CHECK(offers_for(situation).front().reason.empty());
}

TEST_CASE("every offer of the setup is safe, and never relies on watchdogs alone in a two-node cluster") {
  const auto count = GENERATE(2U, 3U, 4U);
  const auto watchdog =
      GENERATE(Watchdog::none, Watchdog::softdog_available, Watchdog::best_effort, Watchdog::hardware);
  const auto situation = situation_of(count, {.has_bmc = GENERATE(false, true), .watchdog = watchdog});
  for (const auto& [arrangement, reason] : offers_for(situation)) {
    INFO(describe(situation, arrangement));
    CHECK(check_arrangement(situation, arrangement));
    CHECK((arrangement.device != nullptr || arrangement.watchdog));
    if (count == 2 && arrangement.watchdog) CHECK((arrangement.disk || arrangement.adds_vote()));
  }
}

TEST_CASE("the setup refuses quorum settings with which a healthy node would be fenced") {
  auto situation = situation_of(2, {});
  const Arrangement device{.device = type_named("ipmi")};
  situation.config.quorum.wait_for_all = false;
  CHECK(check_arrangement(situation, device).error().reason.is(msg::fencing_setup::wait_for_all_missing));
  situation.config.quorum.two_node = false;
  CHECK(check_arrangement(situation, device).error().reason.is(msg::fencing_setup::two_node_missing));
  const Arrangement with_arbiter{.device = device.device, .arbiter = true};
  CHECK(check_arrangement(situation, with_arbiter));
  CHECK_FALSE(has_fence_race(situation, with_arbiter));
  situation.ignores_quorum = true;
  CHECK_FALSE(check_arrangement(situation, with_arbiter));
}

TEST_CASE("a virtual machine is found only by an unambiguous name") {
  CHECK(machine_named("web1.example.com", "101,WEB1\n102,web10\n") == "101");
  CHECK(machine_named("web1.example.com", "web1,\r\nweb1.example.com,\r\n") == "web1.example.com");
  CHECK(machine_named("web1", "101,web1\n205,web1\n").empty());
  CHECK(machine_named("web1", "101,web1-test\n").empty());
  CHECK(machine_named("10.0.0.1", "10,mail\n").empty());
}

TEST_CASE("the address of a BMC is read from the output of ipmitool") {
  const auto* settings =
      "IP Address Source       : DHCP Address\nIP Address              : {}\nMAC Address : 00:01:02\n";
  CHECK(bmc_address_in(fmt::format(fmt::runtime(settings), "10.0.0.51")) == "10.0.0.51");
  CHECK(bmc_address_in(fmt::format(fmt::runtime(settings), "0.0.0.0")).empty());
}

TEST_CASE("the setup refuses devices that could power off the wrong machine") {
  Devices devices{type_named("libvirt"),
                  {{.node = "a.x", .address = "h", .machine = "a"}, {.node = "a.y", .address = "H", .machine = "b"}}};
  const Hosts hosts{{"a.x", {.uuid = "uuid-x"}}, {"a.y", {.uuid = "uuid-y"}}};
  CHECK(check_devices(devices, hosts));
  CHECK(device_id(hosts, "a.y") == "fence-a.y");
  for (const auto* machine : {"a", "a,b", "b; reboot", "a.x", "UUID-X"}) {
    devices.nodes[1].machine = machine;
    CHECK_FALSE(check_devices(devices, hosts));
  }
  for (const auto* name : {"plug", "missing_as_off", "method", "passwd", "pcmk_host_map", "pcmk_host_check", "delay"})
    CHECK_FALSE(check_options({{name, "1"}}));
  CHECK(check_options({{"cipher", "17"}, {"method", "onoff"}}));
}

TEST_CASE("the setup delays only the fencing of the preferred node, and can revert that") {
  const auto shared = pair_with(device_xml("pdu", "n1 n2"));
  const auto delayed = after_edit(shared, add_devices({shared}, {.preferred_node = "n2"}, {}));
  CHECK(delay_of(delayed, "pdu") == "n2:10s");
  CHECK(delay_of(after_edit(delayed, revert_devices({delayed}, shared, {})), "pdu") == "0");

  const auto by_priority = pair_with(device_xml("a", "n1") + device_xml("b", "n2"),
                                     R"(<nvpair id="p" name="priority-fencing-delay" value="10s"/>)");
  CHECK(delay_of(after_edit(by_priority, add_devices({by_priority}, {.preferred_node = "n1"}, {})), "a") == "5s");

  const auto other_wins = pair_with(device_xml("a", "n1") + device_xml("b", "n2", "15s"));
  const auto changed = after_edit(other_wins, add_devices({other_wins}, {.preferred_node = "n1"}, {}));
  CHECK(delay_of(changed, "a") == "10s");
  CHECK(delay_of(changed, "b").empty());
  CHECK(delay_of(after_edit(changed, revert_devices({changed}, other_wins, {})), "b") == "15s");
}

TEST_CASE("the setup enables fencing only if every node can be fenced") {
  const auto partial = pair_with(device_xml("a", "n1"));
  CHECK(enable_fencing({partial}, false, {}).errors.at(0) == msg::fencing_setup::node_without_device("n2"));
}

TEST_CASE("the watchdog becomes the last fencing level, and a revert removes the levels") {
  const auto before = pair_with(device_xml("a", "n1") + device_xml("b", "n1 n2"),
                                R"(<nvpair id="w" name="have-watchdog" value="true"/>)");
  const auto enabled = after_edit(before, enable_fencing({before}, true, {}));
  const auto levels = fencer::fencing_levels_for(enabled, {"n1", false, {"n1", "n2"}}, {}).levels;
  REQUIRE(levels.size() == 3);
  CHECK(levels.back().front().self_fencing);
  CHECK(enable_fencing({enabled}, true, {}).errors.empty());
  const auto reverted = after_edit(enabled, revert_fencing({enabled}, before));
  CHECK_FALSE(cib::bool_option(reverted, "stonith-enabled"));
  CHECK(reverted.section("fencing-topology").first_child().empty());
}

TEST_CASE("the setup uses only the parameters that the agent has, and adds the others after an upgrade") {
  const Hosts hosts{{"n1", {.uuid = "101"}}};
  const auto document = with_devices(pair_with(""), "proxmox", hosts);
  auto devices = devices_for(document, "proxmox", hosts);
  CHECK(device_warnings(devices, hosts).at(0).is(msg::fencing_change::certificate_never_verified));
  CHECK(differences(existing_devices(document).at(0), devices, devices.nodes.at(0)).empty());
  for (const auto* name : {"pve_node_auto", "ssl_secure"}) devices.metadata.parameters.emplace_back().name = name;
  CHECK(differences(existing_devices(document).at(0), devices, devices.nodes.at(0)).size() == 2);
}

TEST_CASE("the device of a replaced node gets the new UUID, and a revert restores the old one") {
  const auto before = with_devices(pair_with(""), "libvirt", {{"n1", {.uuid = "1-1-1-1-1"}}});
  const auto devices = devices_for(before, "libvirt", {{"n1", {.uuid = "2-2-2-2-2"}}, {"n2", {}}});
  CHECK(devices.nodes.at(1).address == "10.0.0.1");
  CHECK(devices.nodes.at(1).machine.empty());
  const auto changed = after_edit(before, add_devices({before}, {devices}, {}));
  CHECK(edit::value_or(existing_devices(changed).at(0).parameters, "plug") == "2-2-2-2-2");
  const auto reverted = existing_devices(after_edit(changed, revert_devices({changed}, before, devices)));
  REQUIRE(reverted.size() == 1);
  CHECK(reverted[0].parameters == existing_devices(before).at(0).parameters);
}

TEST_CASE("a new node never gets the BMC of another node, and a replaced node gets its own") {
  const auto document = with_devices(pair_with(""), "ipmi", {{"n1", {}}});
  const auto devices = devices_for(document, "ipmi", {{"n1", {.bmc_address = "10.0.0.9"}}, {"n2", {}}});
  CHECK(devices.nodes.at(0).address == "10.0.0.9");
  CHECK(devices.nodes.at(1).address.empty());
}

TEST_CASE("a trial device fences no node, and only such a device of the setup is deleted as stale") {
  const Hosts hosts{{"n1", {}}, {"n2", {}}};
  const auto before =
      with_devices(pair_with(device_xml("fence-n2", "n2") + device_xml("fence-n3", "n3")), "ipmi", hosts);
  const auto tried = after_edit(before, add_trial_devices({before}, {devices_for(before, "ipmi", hosts)}));
  CHECK(existing_devices(tried).size() == 2);
  CHECK(fencer::fencing_levels_for(tried, {"n1", false, {"n2"}}, {}).levels.size() == 1);
  CHECK(remove_stale_devices({tried}).warnings.empty());
  const auto devices = existing_devices(tried);
  const auto ban = fmt::format(R"(<rsc_location id="mine" rsc="{}" node="n2" score="-INFINITY"/>)",
                               std::ranges::find_if(devices, [](const auto& one) { return one.is_stale; })->id);
  REQUIRE(tried.section("constraints").append_buffer(ban.data(), ban.size()));
  CHECK(remove_stale_devices({tried}).warnings == std::vector{msg::edit::removing_constraint("mine")});
  const auto cleaned = after_edit(tried, remove_stale_devices({tried}));
  CHECK(existing_devices(cleaned).size() == 1);
  CHECK(edit::find_resource(cleaned, "fence-n3"));
}

TEST_CASE("the watchdog levels follow the nodes that join and leave") {
  const auto first =
      with_devices(pair_with("", R"(<nvpair id="w" name="have-watchdog" value="true"/>)"), "ipmi", {{"n1", {}}});
  const auto second = with_devices(after_edit(first, enable_fencing({first}, true, {})), "ipmi", {{"n2", {}}});
  const auto grown = after_edit(second, enable_fencing({second}, true, {}));
  const auto count_levels = [](const cib::Document& document) {
    const auto levels = document.section("fencing-topology").children("fencing-level");
    return std::distance(levels.begin(), levels.end());
  };
  CHECK(count_levels(grown) == 4);
  CHECK(count_levels(after_edit(grown, revert_fencing({grown}, second))) == 2);
  grown.section("nodes").remove_child("node");
  CHECK(count_levels(after_edit(grown, remove_stale_devices({grown}))) == 2);
}

TEST_CASE("the device of a remote node is not stale") {
  const auto document = with_devices(pair_with(""), "ipmi", {{"n1", {}}});
  document.section("nodes").remove_child("node");
  CHECK(existing_devices(document).at(0).is_stale);
  const auto remote = pair_with(R"(<primitive id="n1" class="ocf" provider="pacemaker" type="remote"/>)");
  document.section("resources").append_copy(remote.section("resources").first_child());
  CHECK_FALSE(existing_devices(document).at(0).is_stale);
}

TEST_CASE("a trial device has a location, and never replaces the device of a node") {
  const Hosts hosts{{"n1", {}}};
  const auto before = with_devices(pair_with(""), "ipmi", hosts);
  const auto devices = devices_for(before, "ipmi", hosts);
  const auto tried = after_edit(before, add_trial_devices({before}, {devices}));
  CHECK(existing_devices(tried).at(1).has_location);
  tried.section("nodes").last_child().attribute("uname").set_value("trial-n1");
  CHECK_FALSE(add_trial_devices({tried}, {devices}).errors.empty());
}

TEST_CASE("a revert keeps a new machine unless a test has disproved it, and undoes a swap as a whole") {
  using Nodes = std::set<std::string>;
  const auto before =
      with_devices(pair_with(""), "libvirt", {{"n1", {.uuid = "1-1-1-1-1"}}, {"n2", {.uuid = "2-2-2-2-2"}}});
  const auto kept = [&](const char* first, const char* second, const char* disproved, const Nodes& tested = {}) {
    return nodes_that_keep_new_machine(
        existing_devices(before), devices_for(before, "libvirt", {{"n1", {.uuid = first}}, {"n2", {.uuid = second}}}),
        disproved, tested);
  };
  CHECK(kept("3-3-3-3-3", "2-2-2-2-2", "") == Nodes{"n1"});
  CHECK(kept("3-3-3-3-3", "4-4-4-4-4", "n1") == Nodes{"n2"});
  CHECK(kept("2-2-2-2-2", "1-1-1-1-1", "n1").empty());
  CHECK(kept("3-3-3-3-3", "1-1-1-1-1", "n1", {"n2"}) == Nodes{"n1", "n2"});
}

TEST_CASE("a new device is monitored every 10 minutes, and an existing one keeps its interval") {
  const auto interval = [](const cib::Document& document, const char* id) {
    return edit::find_resource(document, id).value().child("operations").child("op").attribute("interval");
  };
  const auto before = with_devices(pair_with(""), "libvirt", {{"n1", {.uuid = "1-1-1-1-1"}}});
  interval(before, "fence-n1").set_value("60s");
  const auto after = with_devices(before, "libvirt", {{"n1", {.uuid = "2-2-2-2-2"}}, {"n2", {.uuid = "3-3-3-3-3"}}});
  CHECK(std::string(interval(after, "fence-n1").value()) == "60s");
  CHECK(std::string(interval(after, "fence-n2").value()) == "10min");
}
