// Tests for the values in keepalived.conf, the calculation of priorities, and combining the files of several nodes.
#include <catch2/catch.hpp>

#include "cli/import/keepalived/plan.hpp"
#include "cli/import/keepalived/priority.hpp"

using namespace relevo;
using namespace relevo::cli::keepalived;

namespace {

Configuration values(const std::string& text) {
  const Include none = [](const std::string&, const std::string&) { return Result<std::vector<SourceFile>>(); };
  return read_configuration("k.conf", parse_config({"k.conf", text}, "n1", none));
}

/// Returns the text of all findings for a line.
std::string said(const Findings& findings, std::size_t line) {
  std::string out;
  for (const auto& finding : findings.list())
    if (finding.at.line == line) out += finding.message.text() + "\n";
  return out;
}

std::string instance(const std::string& lines) {
  return "vrrp_instance V {\ninterface eth0\nvirtual_router_id 5\nvirtual_ipaddress { 10.0.0.1 }\n" + lines + "\n}\n";
}

EffectivePriority stands(int base, Weight weight, bool fails) {
  const CheckId check{CheckKind::script, "c"};
  SimulatedFailures trouble;
  if (fails) trouble.failed.insert(check);
  return effective_priority({"n1", base, false, {}, {{check, weight, {}}}}, trouble);
}

ImportPlan plan_of(const std::vector<std::string>& texts, bool checks_decide = false) {
  std::vector<NodeFile> servers;
  for (const auto& text : texts) servers.push_back({"n" + std::to_string(servers.size() + 1), values(text)});
  return make_plan(std::move(servers), checks_decide);
}

}  // namespace

TEST_CASE("keepalived: the priority is validated, and its default depends on the state keyword", "[keepalived]") {
  CHECK(values(instance("state MASTER")).instances.at(0).priority == 255);
  CHECK(values(instance("state BACKUP")).instances.at(0).priority == 100);
  CHECK(values(instance("state MASTER\npriority 7")).instances.at(0).priority == 7);
  const auto quoted = values(instance("priority '200'"));
  CHECK(quoted.instances.at(0).priority == 200);
  CHECK(said(quoted.findings, 5).find("as a number, because of the quotes") != std::string::npos);
  const auto wrong = values(instance("priority 300"));
  CHECK(wrong.instances.at(0).priority == 100);
  CHECK(said(wrong.findings, 5).find("not a number from 1 to 255") != std::string::npos);
  CHECK(values(instance("priority $PRIORITY")).findings.has_errors());
}

TEST_CASE("keepalived: state MASTER disables nopreempt, and the nopreempt line is reported", "[keepalived]") {
  const auto dropped = values(instance("nopreempt\nstate MASTER"));
  CHECK_FALSE(dropped.instances.at(0).nopreempt);
  CHECK(said(dropped.findings, 5).starts_with("nopreempt has no effect"));
  CHECK(values(instance("nopreempt\nstate BACKUP")).instances.at(0).nopreempt);
}

TEST_CASE("keepalived: virtual_routes are imported without unsupported options and route types", "[keepalived]") {
  const auto read = values(
      "vrrp_instance V {\ninterface e0\nvirtual_routes {\n10.9.0.0/16 via 10.0.0.1 dev e1 metric 5\n"
      "src 10.0.0.5 to 10.8.0.0/16 via 10.0.0.1\nblackhole 10.7.0.0/16\n}\n}");
  const auto& routes = read.instances.at(0).routes;
  REQUIRE(routes.size() == 2);
  CHECK(routes[0].destination + " " + routes[0].gateway + " " + routes[0].interface == "10.9.0.0/16 10.0.0.1 e1");
  CHECK(routes[1].destination + " " + routes[1].source + " " + routes[1].interface == "10.8.0.0/16 10.0.0.5 e0");
  CHECK(said(read.findings, 4).find("without 'metric'") != std::string::npos);
}

TEST_CASE("keepalived: unsupported, unknown and ineffective settings are reported with their lines", "[keepalived]") {
  const auto read = values(instance("use_vmac\nlvs_sync_daemon_inteface eth0\ngarp_master_delay 5\nnotify /a ; /b"));
  CHECK(said(read.findings, 5).starts_with("use_vmac: the virtual IP will use the node's own MAC"));
  CHECK(said(read.findings, 6).starts_with("'lvs_sync_daemon_inteface' is not a keepalived keyword"));
  CHECK(said(read.findings, 7).starts_with("garp_master_delay: this ARP setting is not imported"));
  CHECK(said(read.findings, 8).starts_with("keepalived never ran this command, because it reads ';' as a user name"));
}

TEST_CASE("keepalived: an address is parsed with its prefix length, interface and label", "[keepalived]") {
  const auto read = values(
      "vrrp_instance V {\ninterface eth0\nvirtual_ipaddress {\n10.0.0.1\n10.0.0.2/24 dev eth1 label eth1:x no_track\n"
      "fd00::1\n}\n}\n");
  const auto& all = read.instances.at(0).addresses;
  REQUIRE(all.size() == 3);
  CHECK((all[0].prefix == 32 && all[0].interface == "eth0" && all[0].is_tracked));
  CHECK((all[1].prefix == 24 && all[1].interface == "eth1" && all[1].label == "eth1:x" && !all[1].is_tracked));
  CHECK(all[2].prefix == 128);
  CHECK(values("vrrp_instance V {\nvirtual_ipaddress {\n10.0.0.300\n}\n}").findings.has_errors());
}

TEST_CASE("keepalived: a duplicate instance name or too many instances is an error", "[keepalived]") {
  CHECK(values("vrrp_instance V {\n}\nvrrp_instance V {\n}").findings.has_errors());
  std::string many;
  for (std::size_t i = 0; i <= max_instances; ++i) many += "vrrp_instance V" + std::to_string(i) + " {\n}\n";
  const auto read = values(many);
  CHECK(read.findings.has_errors());
  CHECK(read.instances.size() == max_instances);
}

TEST_CASE("keepalived: a check changes the priority according to its weight and reverse option", "[keepalived]") {
  struct Row {
    Weight weight;
    int good, failed;
  };
  for (const auto& row :
       {Row{{20, false}, 120, 100}, Row{{-20, false}, 100, 80}, Row{{20, true}, 80, 100}, Row{{-20, true}, 100, 120}}) {
    INFO(row.weight.points << " " << row.weight.reverse);
    CHECK(stands(100, row.weight, false).priority == row.good);
    CHECK(stands(100, row.weight, true).priority == row.failed);
    // The state with the lower priority counts as unhealthy, even if the check passes in that state.
    CHECK(stands(100, row.weight, true).is_degraded == (row.failed < row.good));
    CHECK(stands(100, row.weight, false).is_degraded == (row.good < row.failed));
  }
  CHECK(stands(100, {0, false}, false).is_eligible);
  CHECK_FALSE(stands(100, {0, false}, true).is_eligible);
  CHECK_FALSE(stands(100, {0, true}, false).is_eligible);
  CHECK(stands(255, {-20, false}, true).priority == 255);
  CHECK(stands(250, {20, false}, false).priority == 254);
  CHECK(stands(10, {-20, false}, true).priority == 1);
}

TEST_CASE("keepalived: the value of a tracked file is multiplied by its weight", "[keepalived]") {
  const auto with = [](int points, std::int64_t number) {
    SimulatedFailures trouble;
    trouble.file_values["f"] = number;
    return effective_priority({"n1", 100, false, {}, {{{CheckKind::file, "f"}, {points, false}, {}}}}, trouble);
  };
  CHECK(with(-10, 3).priority == 70);
  CHECK(with(1, 5).priority == 105);
  CHECK(with(0, 0).is_eligible);
  CHECK_FALSE(with(0, 7).is_eligible);
  CHECK_FALSE(with(1, -254).is_eligible);
}

TEST_CASE("keepalived: instances on different nodes are matched by address or router ID", "[keepalived]") {
  const std::string a = "vrrp_instance A {\nvirtual_router_id 1\nvirtual_ipaddress { 10.0.0.1 }\n}\n";
  const std::string b = "vrrp_instance B {\nvirtual_router_id 2\nvirtual_ipaddress { 10.0.0.1 }\n}\n";
  const std::string c = "vrrp_instance C {\nvirtual_router_id 1\nvirtual_ipaddress { 10.0.0.9 }\n}\n";
  const std::string v6 = "vrrp_instance D {\nvirtual_router_id 1\nvirtual_ipaddress { fd00::1 }\n}\n";
  const auto common = plan_of({a, b});
  REQUIRE(common.services.size() == 1);
  CHECK(common.services[0].name == "A");
  CHECK(said(common.findings, 1).find("both nodes held the virtual IP") != std::string::npos);
  const auto by_id = plan_of({a, c});
  REQUIRE(by_id.services.size() == 1);
  CHECK(by_id.services[0].addresses.size() == 2);
  CHECK(plan_of({a, v6}).services.size() == 2);
}

TEST_CASE("keepalived: a weight that is too small to cause a failover is reported with a suggestion", "[keepalived]") {
  const auto text = [](int priority) {
    return "vrrp_script c {\nscript /c\nweight 2\n}\n" +
           instance("priority " + std::to_string(priority) + "\ntrack_script {\nc\n}");
  };
  const auto plan = plan_of({text(150), text(140), text(130)});
  CHECK(said(plan.findings, 11)
            .find("(priority 150 versus 142), or when the same happens on n2 (priority 140 versus 132)") !=
        std::string::npos);
  CHECK(said(plan.findings, 11).find("'weight -20' on all nodes") != std::string::npos);
  const auto decided = plan_of({text(150), text(140), text(130)}, true);
  CHECK(said(decided.findings, 11).empty());
}

TEST_CASE("keepalived: with 'reverse', a successful check can cause a failover", "[keepalived]") {
  const auto text = [](int priority) {
    return "vrrp_script c {\nscript /c\nweight -30 reverse\n}\nvrrp_script d {\nscript /d\nweight 0 reverse\n}\n" +
           instance("priority " + std::to_string(priority) + "\ntrack_script {\nc\nd\n}");
  };
  const auto plan = plan_of({text(120), text(100)});
  const auto outcomes = failover_scenarios(plan.services.at(0), false);
  REQUIRE(outcomes.size() == 5);
  CHECK((outcomes[0].holder == "n1" && outcomes[1].holder == "n2"));
  CHECK((outcomes[3].event == "c succeeds on n1" && outcomes[3].holder == "n2"));
  CHECK((outcomes[4].event == "d succeeds on n1" && outcomes[4].holder == "n2"));
}

TEST_CASE("keepalived: text after a quoted script and arguments of an unquoted script are reported", "[keepalived]") {
  const auto check = [](const std::string& line) {
    const auto read = values("vrrp_script c {\nscript " + line + "\n}\n");
    const auto& found = read.checks.at({CheckKind::script, "c"});
    return std::pair(found.command, said(read.findings, 2));
  };
  CHECK(check("\"/c a\"") == std::pair<std::string, std::string>("/c a", ""));
  const auto [one_line, passed_over] = check("\"/c a\" interval 5 weight 2");
  CHECK((one_line == "/c a" && passed_over.find("'interval 5 weight 2' has no effect") != std::string::npos));
  const auto [open, told] = check("/c a");
  CHECK((open == "/c a" && told.find("without its arguments") != std::string::npos));
}

TEST_CASE("keepalived: a script that uses /dev/tcp is reported because it requires bash", "[keepalived]") {
  const auto read = values("vrrp_script c {\nscript \"</dev/tcp/10.0.0.1/80\"\n}\n");
  CHECK(said(read.findings, 1).find("if sh is dash") != std::string::npos);
}

TEST_CASE("keepalived: a backslash that escapes a quote is removed from the command", "[keepalived]") {
  const auto read = values("vrrp_script c {\nscript \"/bin/sh -c \\\"exit 0\\\"\"\n}\n" +
                           instance("notify_master \"/bin/n \\\"a b\\\"\""));
  CHECK(read.checks.at({CheckKind::script, "c"}).command == "/bin/sh -c \"exit 0\"");
  CHECK(read.instances.at(0).scripts.at(0).command == "/bin/n \"a b\"");
}

TEST_CASE("keepalived: a misspelled keyword is reported with a suggested correction", "[keepalived]") {
  CHECK(said(values("vrrp_instanc V {\n}\n").findings, 1).find("did you mean 'vrrp_instance'?") != std::string::npos);
  CHECK(said(values(instance("priorty 5")).findings, 5).find("did you mean 'priority'?") != std::string::npos);
  CHECK_THAT(said(values("global_defs {\nvrrp_higher_prio_send_advert true\n}\n").findings, 2),
             Catch::Contains("no effect"));
}

TEST_CASE("keepalived: different advert_int values are reported for VRRP version 2 but not version 3", "[keepalived]") {
  const auto told = [](const std::string& version) {
    const auto plan = plan_of({instance(version + "advert_int 1"), instance(version + "advert_int 2")});
    return !said(plan.findings, 1).empty();
  };
  CHECK(told(""));
  CHECK_FALSE(told("version 3\n"));
}

TEST_CASE("keepalived: an interval or timeout of 0 is ignored with a warning", "[keepalived]") {
  const auto read = values("vrrp_track_process p {\nprocess x\ninterval 0\ntimeout 0\ndelay 1\n}\n" +
                           instance("track_process {\np\n}"));
  const auto& check = read.checks.at(CheckId{CheckKind::process, "p"});
  CHECK(check.interval == std::chrono::seconds(1));
  CHECK(check.fall == 2);
  CHECK(said(read.findings, 3).starts_with("interval must be greater than 0"));
  CHECK(said(read.findings, 4).starts_with("timeout must be greater than 0"));
}
