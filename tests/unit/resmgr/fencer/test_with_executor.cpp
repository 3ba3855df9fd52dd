// Tests for storage fencing, unfencing, power checks and host maps, from the CIB to the agent's standard input.
#include "executors.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"

using namespace relevo;
using namespace relevo::fencer;
using namespace relevo::fencer::testing;
using namespace std::chrono_literals;
using model::HostMapEntry;
using model::parse_host_map;

namespace {

const std::string for_n2 = "pcmk_host_list=n2";
const std::string unfencing = "provides=unfencing";

JobRequest with_purpose(Purpose purpose) { return {"n2", "reboot", 5s, 0ms, {}, purpose}; }

std::string ban(const std::string& device, const std::string& node, const std::string& score) {
  return fmt::format("<constraints><rsc_location id='ban' rsc='{}' node='{}' score='{}'/></constraints>", device, node,
                     score);
}

/// Returns whether one device, whose `status` call has the given result, proves that n2 is off.
bool proves(const std::string& id, const std::string& options, const std::string& agent, const Exit& status = is_off) {
  Executors nodes;
  nodes.agents[id] = agent;
  nodes.behaviour = [&](const AgentRun&) { return status; };
  nodes.run(cluster(device(id, options)), with_purpose(Purpose::check_power));
  return nodes.outcome.success;
}

}  // namespace

TEST_CASE("a reboot sends 'off' and never 'on' to a storage fence device") {
  const auto agent = GENERATE(std::string(fabric_switch), std::string(scsi_disk), metadata("on off monitor"),
                              metadata("on off reboot monitor", "automatic='1'"));
  const auto meta = GENERATE(std::string(), std::string(unfencing));
  Executors nodes;
  nodes.agents["s"] = agent;
  CHECK(nodes.run(cluster(device("s", for_n2, meta)), reboot()) == "s off on n1");
  CHECK(nodes.outcome.success);
  CHECK(nodes.run(cluster(device("p") + device("s", "", meta), topology(level(1, "target='n2'", "s,p"))), reboot()) ==
        "s off on n1, p off on n1, p on on n1");
  CHECK(nodes.outcome.success);
  CHECK(nodes.outcome.reason.empty());
}

TEST_CASE("a reboot sends 'off' to a device that provides unfencing, even if its agent supports 'reboot'") {
  CHECK(Executors().run(cluster(device("s", for_n2, unfencing)), reboot()) == "s off on n1");
}

TEST_CASE("unfencing uses every unfencing device of the node, regardless of the fencing levels") {
  Executors nodes;
  nodes.agents = {{"s", scsi_disk}, {"f", fabric_switch}};
  const auto devices = device("p") + device("s", "", unfencing) + device("f", "", unfencing) +
                       device("other", "pcmk_host_list=n1", unfencing);
  const auto levels = topology(level(1, "target='n2'", "p") + level(2, "target='n2'", "s"));
  CHECK(nodes.run(cluster(devices, levels), {"n2", "on"}, all_nodes) == "s on on n2, f on on n2");
  CHECK(nodes.outcome.success);

  nodes.behaviour = [](const AgentRun& run) { return Exit{run.device == "s" ? 1 : 0}; };
  CHECK(nodes.run(cluster(devices, levels), {"n2", "on"}, all_nodes) == "s on on n2, s on on n2");
  CHECK_FALSE(nodes.outcome.success);
}

TEST_CASE("another node unfences a node only if the agent does not declare on_target") {
  Executors nodes;
  const auto banned = cluster(device("s", for_n2, unfencing) + device("p", for_n2), ban("s", "n2", "-INFINITY"));
  nodes.agents["s"] = fabric_switch;
  CHECK(nodes.run(banned, {"n2", "on"}, all_nodes) == "s on on n1");
  nodes.agents["s"] = scsi_disk;
  CHECK(nodes.run(banned, {"n2", "on"}, all_nodes).empty());
  CHECK(nodes.outcome.reason.text() == "s: fence_s can unfence a node only when it runs on that node");
  CHECK(nodes.run(cluster(device("s", for_n2)), {"n2", "on"}).empty());
}

TEST_CASE("an agent with automatic unfencing provides unfencing without the meta attribute") {
  const auto provides = [](const cib::Document& document) {
    return scheduler::provides_unfencing(scheduler::read_cluster_state(document, {}), scheduler::ResourceIndex(0));
  };
  CHECK(provides(cluster(device("scsi"))));
  CHECK_FALSE(provides(cluster(device("scsi", "", "target-role=Stopped"))));
  CHECK_FALSE(provides(cluster(device("s"))));

  executor::Operation probe;
  probe.resource = "s";
  probe.klass = "stonith";
  probe.type = "fence_s";
  probe.task = "monitor";
  const auto after_probe = [&](const std::string& agent) {
    Executors nodes;
    nodes.agents["s"] = agent;
    return cluster(
        device("s"), "<constraints/>",
        fmt::format("<node_state id='3' uname='n3' in_ccm='true' crmd='online' join='member' expected='member'>"
                    "<lrm id='3'><lrm_resources><lrm_resource id='s' class='stonith' type='fence_s'><lrm_rsc_op id='x' "
                    "operation='monitor' interval='0' call-id='1' rc-code='7' op-status='0' transition-key='1:1:7:u' "
                    "exit-reason='{}'/></lrm_resource></lrm_resources></lrm></node_state>",
                    nodes.execute({"n3", probe}).exit_reason));
  };
  CHECK(provides(after_probe(scsi_disk)));
  CHECK_FALSE(provides(after_probe(power_switch)));
}

TEST_CASE("any negative location score prevents a node from running the device") {
  CHECK(Executors().run(cluster(device("a", for_n2), ban("a", "n1", "-1")), reboot()) == "a reboot on n3");
  CHECK(Executors().run(cluster(device("a", for_n2), ban("a", "n1", "0")), reboot()) == "a reboot on n1");
}

TEST_CASE("a power check runs 'status' once, without delay, and never on the target") {
  Executors nodes;
  const auto document = cluster(device("a", for_n2 + " pcmk_delay_base=9s"));
  nodes.behaviour = [](const AgentRun&) { return is_off; };
  CHECK(nodes.run(document, with_purpose(Purpose::check_power), {"n2", "n3"}) == "a status on n3");
  CHECK(nodes.outcome.success);
  CHECK(nodes.outcome.devices == "a");
  CHECK(nodes.runs.at(0).at == Instant{});
  CHECK(nodes.run(document, with_purpose(Purpose::check_power), {"n2"}).empty());
  CHECK_FALSE(nodes.outcome.success);
  nodes.behaviour = [](const AgentRun&) { return Exit{1}; };
  CHECK(nodes.run(document, with_purpose(Purpose::check_power)) == "a status on n1");
  CHECK_FALSE(nodes.outcome.success);
}

TEST_CASE("a power check succeeds only if the first level reports off and no device reports on") {
  const auto document = cluster(device("a") + device("b") + device("spare"),
                                topology(level(1, "target='n2'", "a,b") + level(2, "target='n2'", "spare")));
  const std::map<char, Exit> answers{{'0', is_off}, {'1', Exit{0, "Status: ON\n"}}, {'?', Exit{1}}};
  for (const auto& [a, a_answer] : answers)
    for (const auto& [b, b_answer] : answers)
      for (const auto& [spare, spare_answer] : answers) {
        CAPTURE(a, b, spare);
        const std::map<std::string, Exit> by_device{{"a", a_answer}, {"b", b_answer}, {"spare", spare_answer}};
        Executors nodes;
        nodes.behaviour = [&](const AgentRun& run) { return by_device.at(run.device); };
        nodes.run(document, with_purpose(Purpose::check_power));
        CHECK(nodes.outcome.success == (a == '0' && b == '0' && spare != '1'));
        if (nodes.outcome.success) CHECK(nodes.outcome.devices == "a,b");
      }
}

TEST_CASE("a power check accepts only exit code 2, and only if the agent prints no error or usage text") {
  CHECK(proves("a", for_n2, power_switch, {2}));
  CHECK(proves("a", for_n2, power_switch, {2, "n2.example.com,n2,OFF\n"}));
  CHECK(proves("a", for_n2, power_switch, {2, "Status: OFF\n", "WARNING: unverified certificate\n"}));
  CHECK_FALSE(proves("a", for_n2, power_switch, {0, "Status: OFF\n"}));
  CHECK_FALSE(proves("a", for_n2, power_switch, {7}));
  CHECK_FALSE(proves("a", for_n2, power_switch, {2, "", "fence_a: 3: Syntax error: \"(\" unexpected\n"}));
  CHECK_FALSE(proves("a", for_n2, power_switch, {2, "usage: fence_a on|off|status\n"}));
  CHECK_FALSE(proves("a", for_n2, power_switch, {2, "Status: OFF\n", "ERROR: no such machine\n"}));
}

TEST_CASE("a power check rejects a device that may report a running node as off") {
  for (const auto* id :
       {"dummy", "kdump", "sbd", "heuristics_ping", "vmware", "virsh", "apc_snmp", "ilo_ssh", "cisco_ucs", "scsi"})
    CHECK_FALSE(proves(id, for_n2, power_switch));
  for (const auto& agent : {fabric_switch, scsi_disk, metadata("on off status"), metadata("on off reboot"),
                            std::string("no XML"), metadata("on off reboot status", "", "status_file")})
    CHECK_FALSE(proves("a", for_n2, agent));
  for (const auto* option : {" missing_as_off=1", " missing-as-off=true", " network_fencing=1", " pcmk_off_action=on",
                             " pcmk_status_action=monitor"})
    CHECK_FALSE(proves("a", for_n2 + option, power_switch));
  CHECK(proves("a", for_n2 + " missing_as_off=0 pcmk_reboot_action=off", power_switch));

  Executors nodes;
  nodes.behaviour = [](const AgentRun&) { return is_off; };
  CHECK(nodes.run(cluster(device("a", for_n2, unfencing)), with_purpose(Purpose::check_power)).empty());
  CHECK_FALSE(nodes.outcome.success);
}

TEST_CASE("a power check rejects the other names of an agent whose status is unreliable") {
  for (const auto* id : {"ilo3_ssh", "ilo4_ssh", "ilo5_ssh", "tripplite_snmp"})
    CHECK_FALSE(proves(id, for_n2, power_switch));
}

TEST_CASE("a power check accepts a Redfish device only if it names its system") {
  CHECK_FALSE(proves("redfish", "ip=bmc2 " + for_n2, management_board));
  CHECK(proves("redfish", "ip=bmc2 systems_uri=/redfish/v1/Systems/1 " + for_n2, management_board));
}

TEST_CASE("a power check rejects a device that may report the state of another machine") {
  CHECK(proves("a", "ip=bmc2 " + for_n2, management_board));
  CHECK(proves("a", "pcmk_host_map=n1:bmc1;n2:bmc2", management_board));
  CHECK(proves("a", "pcmk_host_check=none", power_switch));
  CHECK_FALSE(proves("a", "ip=bmc1", management_board));
  CHECK_FALSE(proves("a", "ip=bmc1 pcmk_host_check=none", management_board));
  CHECK_FALSE(proves("a", "ip=bmc1 pcmk_host_list=n1,n2", management_board));
  CHECK_FALSE(proves("a", "port=3 pcmk_host_list=n1,n2", power_switch));

  const auto listed = GENERATE(std::string("n1"), std::string("n2"));
  Executors nodes;
  nodes.behaviour = [&](const AgentRun& run) { return run.get("action") == "list" ? Exit{0, listed} : is_off; };
  nodes.run(cluster(device("a")), with_purpose(Purpose::check_power));
  CHECK(nodes.outcome.success == (listed == "n2"));
}

TEST_CASE("a power check rejects a result from an executor of an earlier release") {
  Carrier it(cluster(device("a", for_n2)), with_purpose(Purpose::check_power));
  CHECK(it.run([](const Call&) { return is_no; }) == "a status on n1");
  CHECK_FALSE(it.job.outcome()->success);
}

TEST_CASE("power is restored through the first level of power devices that works") {
  const auto levels = topology(level(1, "target='n2'", "s") + level(2, "target='n2'", "bmc") +
                               level(3, "target='n2'", "a,b") + level(4, "target='n2'", "c"));
  const auto others = device("s") + device("a") + device("b") + device("c");
  Executors nodes;
  nodes.agents["s"] = fabric_switch;
  nodes.behaviour = [](const AgentRun& run) { return Exit{run.device == "bmc" ? 1 : 0}; };
  CHECK(nodes.run(cluster(device("bmc") + others, levels), with_purpose(Purpose::restore_power)) ==
        "bmc on on n1, bmc on on n3, a on on n1, b on on n1");
  CHECK(nodes.outcome.devices == "a,b");
  for (const auto* stays_off : {"pcmk_reboot_action=off", "action=off"})
    CHECK(nodes.run(cluster(device("bmc", stays_off) + others, levels), with_purpose(Purpose::restore_power)).empty());
}

TEST_CASE("a host map accepts colons, equals signs and escapes") {
  using Entries = std::vector<HostMapEntry>;
  CHECK(parse_host_map("n1:1;n2=2,3 \t n3:3;") == Entries{{"n1", "1"}, {"n2", "2,3"}, {"n3", "3"}});
  CHECK(parse_host_map(R"(n1:DB\ 3;n2:urn\:vm\:3;n3:a\;b\\c)") ==
        Entries{{"n1", "DB 3"}, {"n2", "urn:vm:3"}, {"n3", R"(a;b\c)"}});
  CHECK(parse_host_map("n1=fd00::1 n2 :4 n3:\\") == Entries{{"n1", "fd00::1"}, {"n2", ""}, {"n3", ""}});
}

TEST_CASE("random escaped names are parsed from a host map unchanged") {
  Rng rng(1);
  constexpr std::string_view alphabet = "ab1:=;, \t\\";
  for (int round = 0; round < 2000; ++round) {
    std::vector<HostMapEntry> entries(rng.below(4));
    std::string map;
    const auto draw = [&](std::string& name) {
      for (auto n = 1 + rng.below(5); n > 0; --n) {
        name += alphabet[rng.below(alphabet.size())];
        map += std::isalnum(name.back()) != 0 ? std::string{name.back()} : std::string{'\\', name.back()};
      }
    };
    for (auto& entry : entries) {
      draw(entry.node);
      map += rng.chance(1, 2) ? ":" : "=";
      draw(entry.value);
      map += rng.chance(1, 2) ? ";" : " ";
    }
    INFO(map);
    REQUIRE(parse_host_map(map) == entries);
  }
}

TEST_CASE("the agent receives the target's plug in the configured parameter") {
  const auto plug = [](const std::string& options) {
    Executors nodes;
    nodes.run(cluster(device("a", options)), reboot());
    const auto& run = nodes.runs.at(0);
    return fmt::format("port={} plug={} vm={}", run.get("port"), run.get("plug"), run.get("vm"));
  };
  CHECK(plug(R"(pcmk_host_map=n2=db\_3)") == "port=db 3 plug= vm=");
  CHECK(plug(for_n2 + " port=dynamic") == "port=n2 plug= vm=");
  CHECK(plug(for_n2 + " plug=dynamic") == "port=n2 plug= vm=");
  CHECK(plug(for_n2 + " plug=4") == "port= plug=4 vm=");
  CHECK(plug(for_n2 + " port=8443 pcmk_host_argument=vm") == "port=8443 plug= vm=n2");
  CHECK(plug("pcmk_host_map=n2:5 port=3 pcmk_host_argument=plug") == "port= plug=5 vm=");
}

TEST_CASE("a device can fence the target if its 'list' output contains all plugs of the target") {
  const auto reaches = [](const std::string& list, const std::string& options = {}) {
    Executors nodes;
    nodes.behaviour = [&](const AgentRun&) { return Exit{0, list}; };
    nodes.run(cluster(device("a", options)), reboot());
    return nodes.outcome.success;
  };
  CHECK(reaches("n1   0b8f-1 on\nN2   0b8f-2 on\n"));
  CHECK(reaches("n1;n2;n3"));
  CHECK(reaches(std::string(1 << 20, 'x') + "\nn2,\r\n"));
  CHECK_FALSE(reaches("n22,\nan2\n"));
  CHECK(reaches("db 3,uuid\n", R"(pcmk_host_check=dynamic-list pcmk_host_map=n2:db\_3)"));
  CHECK(reaches("2,a\n3,b\n", "pcmk_host_check=dynamic-list pcmk_host_map=n2:2,3"));
  CHECK_FALSE(reaches("2,a\n", "pcmk_host_check=dynamic-list pcmk_host_map=n2:2,3"));
}

TEST_CASE("'status' replaces a failed 'list' unless dynamic-list is configured or the agent lacks 'status'") {
  Executors nodes;
  nodes.behaviour = [](const AgentRun& run) { return Exit{run.get("action") == "list" ? 1 : 0}; };
  CHECK(nodes.run(cluster(device("a")), reboot()) == "a list on n1, a list on n3, a status on n1, a reboot on n1");
  CHECK(nodes.run(cluster(device("a", "pcmk_host_check=dynamic-list")), reboot()) == "a list on n1, a list on n3");
  nodes.agents["a"] = metadata("off reboot list");
  CHECK(nodes.run(cluster(device("a")), reboot()) == "a list on n1, a list on n3");
}

TEST_CASE("the 'action' parameter replaces 'reboot', unless that action would leave the node running") {
  const auto calls = [](const std::string& options) {
    return Executors().run(cluster(device("a", for_n2 + " " + options)), reboot());
  };
  CHECK(calls("action=off") == "a off on n1");
  CHECK(calls("action=diag") == "a diag on n1");
  CHECK(calls("action=off pcmk_reboot_action=reboot") == "a reboot on n1");
  for (const auto* harmless : {"action=on", "action=status", "action=monitor", "action=reboot"})
    CHECK(calls(harmless) == "a reboot on n1");
}
