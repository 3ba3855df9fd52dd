// Tests for the CIB changes that a keepalived import makes. Importing the same files again must change nothing.
#include <catch2/catch.hpp>

#include "agents/tracker/score_calculator.hpp"
#include "cli/import/keepalived/import_change.hpp"
#include "cli/import/keepalived/node_matching.hpp"
#include "cli/import/keepalived/preflight.hpp"
#include "cli/import/keepalived/rollback.hpp"
#include "cli/import/keepalived/timers.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/keepalived.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/vip/checks.hpp"

using namespace relevo;
using namespace relevo::cli;
using namespace relevo::cli::keepalived;
using namespace std::chrono_literals;

namespace {

cib::Document three_nodes() {
  return std::move(
      cib::Document::parse(
          "<cib epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\" validate-with=\"pacemaker-3.9\">"
          "<configuration><crm_config/><nodes><node id=\"1\" uname=\"nodo1\"/><node id=\"2\" uname=\"nodo2\"/>"
          "<node id=\"3\" uname=\"nodo3\"/></nodes><resources/><constraints/></configuration><status/></cib>")
          .value());
}

ImportPlan imported(const std::vector<std::pair<std::string, std::string>>& files) {
  const Include none = [](const std::string&, const std::string&) { return Result<std::vector<SourceFile>>(); };
  std::vector<NodeFile> servers;
  for (const auto& [name, text] : files)
    servers.push_back({name, read_configuration(name, parse_config({name, text}, name, none))});
  return make_plan(std::move(servers), false);
}

std::string file_with(int priority, const std::string& addresses = "172.31.0.20") {
  return "vrrp_script release {\nscript \"/usr/bin/test ! -e /tmp/releasevip\"\ninterval 5\nweight 100\n}\n"
         "vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 21\npriority " +
         std::to_string(priority) + "\nvirtual_ipaddress {\n" + addresses +
         "\n}\ntrack_script {\nrelease\n}\nnotify_master \"/tmp/n master\"\nnotify \"/tmp/n any\"\n}\n";
}

cib::Document changed(const cib::Document& document, const ImportPlan& plan) {
  auto wanted = build_import_change(document, plan);
  REQUIRE(wanted.conflicts.empty());
  REQUIRE_FALSE(wanted.operations.empty());
  auto applied = cib::apply(document, {std::move(wanted.operations), "nodo1", "import", "root", WallTime{1}});
  if (!applied) FAIL(applied.error().message);
  return std::move(applied->document);
}

std::string members_of(const cib::Document& document, const std::string& group) {
  std::vector<std::string> ids;
  for (const auto& member : xml::find(document.section("resources"), "group", group).children("primitive"))
    ids.push_back(edit::vip::id_of(member));
  return join(ids, " ");
}

}  // namespace

TEST_CASE("keepalived: importing the same files again changes nothing", "[keepalived]") {
  const auto plan = imported({{"nodo1", file_with(3)}, {"nodo2", file_with(2)}, {"nodo3", file_with(1)}});
  const auto first = changed(three_nodes(), plan);
  CHECK(edit::find_resource(first, "VI_1")->name() == std::string_view("primitive"));
  CHECK(build_import_change(first, plan).operations.empty());
  // A changed priority on one node must affect only the tracker, not the virtual IP or the constraints.
  const auto other = imported({{"nodo1", file_with(3)}, {"nodo2", file_with(2)}, {"nodo3", file_with(200)}});
  const auto second = changed(first, other);
  CHECK(xml::equal(*edit::find_resource(first, "VI_1"), *edit::find_resource(second, "VI_1")));
  CHECK(xml::equal(first.section("constraints"), second.section("constraints")));
}

TEST_CASE("keepalived: the tracker parameters contain the priority, checks and scripts of each node", "[keepalived]") {
  const auto plan = imported({{"nodo1", file_with(3)}, {"nodo2", file_with(2)}});
  const auto told = tracker_parameters(plan, "nodo2");
  CHECK(edit::value_or(told, "instance-VI_1") ==
        "priority=2 checks=interface-eth0:0,release:100 addresses=172.31.0.20");
  CHECK(edit::value_or(told, "check-release") == "interval=5.000 timeout=5.000 fall=1 rise=1");
  CHECK(edit::value_or(told, "script-release") == "/usr/bin/test ! -e /tmp/releasevip");
  CHECK(edit::value_or(told, "notify-VI_1-master") == "/tmp/n master");
  CHECK(edit::value_or(told, "notify-VI_1-any") == "/tmp/n any");
  CHECK(tracker_parameters(plan, "nodo3").empty());
}

TEST_CASE("keepalived: a node with a higher priority preempts only after its own preempt_delay has expired",
          "[keepalived]") {
  const auto file = [](int priority) {
    return "vrrp_instance V {\npreempt_delay 30\npriority " + std::to_string(priority) +
           "\nvirtual_ipaddress {\n172.31.0.20\n}\n}\n";
  };
  const auto plan = imported({{"nodo1", file(150)}, {"nodo2", file(100)}});
  const auto document = changed(three_nodes(), plan);
  std::int64_t stays = 0;
  for (const auto& pair : edit::find_resource(document, "V")->child("meta_attributes").children("nvpair"))
    if (xml::attribute_or(pair, "name") == "resource-stickiness")
      stays = parse_int(xml::attribute_or(pair, "value")).value_or(0);
  // Returns the score that a node's tracker publishes at the time `after` from its start.
  const auto says = [&plan](const std::string& server, std::chrono::seconds after) {
    const auto pairs = tracker_parameters(plan, server);
    agents::tracker::ScoreCalculator judge(agents::tracker::read_rules({pairs.begin(), pairs.end()}).value());
    const auto first = judge.changes(Instant{} + std::chrono::seconds(1)).at("V").value();
    const auto later = judge.changes(Instant{} + std::chrono::seconds(1) + after);
    return later.empty() ? first : later.at("V").value();
  };
  CHECK(says("nodo2", 5s) + stays > says("nodo1", 5s));
  CHECK(says("nodo2", 30s) + stays > says("nodo1", 5s));
  CHECK(says("nodo2", 5s) + stays < says("nodo1", 30s));
  CHECK(says("nodo2", 30s) + stays < says("nodo1", 30s));
}

TEST_CASE("keepalived: an import adds and removes virtual IPs to match the files", "[keepalived]") {
  const auto one = imported({{"nodo1", file_with(3)}}),
             two = imported({{"nodo1", file_with(3, "172.31.0.20\nfd00::2")}});
  const auto none = imported({{"nodo1", "vrrp_instance X {\nvirtual_ipaddress {\n172.31.0.30\n}\n}\n"}});
  const auto both = changed(three_nodes(), two);
  CHECK(members_of(both, "VI_1") == "VI_1-172.31.0.20 VI_1-fd00--2");
  const auto shrunk = changed(both, one);
  // The remaining address stays in its group, because moving it out would restart it.
  CHECK(edit::find_resource(shrunk, "VI_1-172.31.0.20"));
  CHECK_FALSE(edit::find_resource(shrunk, "VI_1-fd00--2"));
  const auto other = changed(shrunk, none);
  CHECK_FALSE(edit::find_resource(other, "VI_1"));
  CHECK(edit::find_resource(other, "X"));
}

TEST_CASE("keepalived: adding a second address leaves the first resource unchanged", "[keepalived]") {
  const auto with = [](const std::string& addresses) { return imported({{"nodo1", file_with(3, addresses)}}); };
  const auto alone = changed(three_nodes(), with("172.31.0.20"));
  const auto two = with("172.31.0.19\n172.31.0.20");
  const auto grown = changed(alone, two);
  CHECK(members_of(grown, "VI_1-group") == "VI_1 VI_1-172.31.0.19");
  // The existing address keeps its stickiness. The new address is not active yet, so its stickiness would not count.
  CHECK(xml::equal(*edit::find_resource(alone, "VI_1"), *edit::find_resource(grown, "VI_1")));
  CHECK(edit::vip::instance_of(grown, "VI_1-group") == "VI_1");
  CHECK(build_import_change(grown, two).operations.empty());
  CHECK_FALSE(has_new_address(grown, two));

  const auto second = with("172.31.0.19");
  const auto left = changed(grown, second);
  CHECK(members_of(left, "VI_1-group") == "VI_1-172.31.0.19");
  CHECK(build_import_change(left, second).operations.empty());
  CHECK_FALSE(has_new_address(left, second));

  const auto other = imported({{"nodo1", "vrrp_instance X {\nvirtual_ipaddress {\n172.31.0.30\n}\n}\n"}});
  for (const auto* document : {&grown, &left}) {
    CHECK(changed(*document, other).text().find("VI_1") == std::string::npos);
    const auto without = changed(*document, with(""));
    CHECK(xml::attribute_or(*edit::find_resource(without, "VI_1"), "type") == std::string_view("Dummy"));
    CHECK(without.text().find("VI_1-group") == std::string::npos);
  }
}

TEST_CASE("keepalived: an administrator's group is not treated as imported because of its ID", "[keepalived]") {
  auto document = changed(three_nodes(), imported({{"nodo1", file_with(3)}}));
  auto own = edit::vip::element(document.section("resources"), "group", "VI_1-group");
  edit::vip::set_primitive(edit::vip::element(own, "primitive", "mine"), "pacemaker", "Dummy");
  CHECK_FALSE(edit::vip::is_imported(document, "VI_1-group"));
  const auto grown = changed(document, imported({{"nodo1", file_with(3, "172.31.0.20\n172.31.0.21")}}));
  CHECK(members_of(grown, "VI_1-group") == "mine");
  CHECK(members_of(grown, "VI_1") == "VI_1-172.31.0.20 VI_1-172.31.0.21");
}

TEST_CASE("keepalived: a replacement address precedes the routes in its group, and an added one follows them",
          "[keepalived]") {
  const auto with = [](const std::string& addresses) {
    return imported({{"nodo1", "vrrp_instance V {\nvirtual_ipaddress {\n" + addresses +
                                   "\n}\nvirtual_routes {\n10.9.0.0/16 via 10.0.0.254\n}\n}\n"}});
  };
  const auto first = changed(three_nodes(), with("10.0.0.1/24"));
  CHECK(members_of(changed(first, with("10.0.0.2/24")), "V") == "V-10.0.0.2 V-to-10.9.0.0-16");
  CHECK(members_of(changed(first, with("10.0.0.2/24\n10.0.0.1/24")), "V") == "V-10.0.0.1 V-to-10.9.0.0-16 V-10.0.0.2");
}

TEST_CASE("keepalived: removing an address also removes its location constraints", "[keepalived]") {
  auto document = changed(three_nodes(), imported({{"nodo1", file_with(3, "172.31.0.20\n172.31.0.21")}}));
  auto wish = edit::vip::element(document.section("constraints"), "rsc_location", "cli-prefer-VI_1-172.31.0.21");
  for (const auto& [name, value] : {std::pair("rsc", "VI_1-172.31.0.21"), {"node", "nodo1"}, {"score", "INFINITY"}})
    xml::set_attribute(wish, name, value);
  const auto other = imported({{"nodo1", "vrrp_instance X {\nvirtual_ipaddress {\n172.31.0.30\n}\n}\n"}});
  for (const auto& plan : {imported({{"nodo1", file_with(3)}}), other})
    CHECK(changed(document, plan).text().find("172.31.0.21") == std::string::npos);
}

TEST_CASE("keepalived: the higher node address breaks a priority tie, regardless of the order of the files",
          "[keepalived]") {
  const auto server = [](int number, int priority) {
    return std::pair(fmt::format("nodo{}", number),
                     fmt::format("vrrp_instance V {{\npriority {}\nunicast_src_ip 10.0.0.{}\nvirtual_ipaddress {{\n"
                                 "10.0.0.99\n}}\n}}\n",
                                 priority, 5 * number));
  };
  const auto points = [](const cib::Document& document) {
    std::string out;
    for (const auto& place : document.section("constraints").children("rsc_location"))
      if (place.attribute("node"))
        out += fmt::format("{}={} ", xml::attribute_or(place, "node"), xml::attribute_or(place, "score"));
    return out;
  };
  const auto equal = changed(three_nodes(), imported({server(1, 100), server(2, 100), server(3, 100)}));
  CHECK(points(equal) == "nodo2=1 nodo3=2 ");
  CHECK(points(changed(equal, imported({server(3, 90), server(2, 100), server(1, 100)}))) == "nodo2=1 ");
  CHECK(points(changed(equal, imported({server(1, 100), server(2, 95), server(3, 90)}))).empty());
}

TEST_CASE("keepalived: process checks, file checks and notifications are converted to tracker parameters",
          "[keepalived]") {
  const auto plan = imported({{"nodo1", R"(global_defs {
  router_id gw1
  notification_email { a@x
    b@x
  }
  smtp_server 10.0.0.9 2525
  vrrp_notify_fifo /run/f
  vrrp_notify_fifo_script "/usr/bin/reader x"
}
interface_up_down_delays { eth0 2 }
vrrp_track_process p {
  process haproxy -f /x
  param_match partial
  quorum 2
  quorum_max 3
  terminate_delay 2.5
}
vrrp_track_file f {
  file /run/f
  init_file 7 overwrite
}
vrrp_script b {
  script "[[ -f /down ]] && exit 1 || exit 0"
}
vrrp_sync_group G {
  group { V W }
  track_file { f }
  notify /g
}
vrrp_instance V {
  interface eth0
  smtp_alert
  virtual_ipaddress { 10.0.0.1/24 brd 10.0.0.255 noprefixroute }
  track_process { p }
  track_script { b }
  notify /v nobody
}
vrrp_instance W {
  interface eth0
  virtual_ipaddress { 10.0.0.2/24 }
}
)"}});
  const auto told = tracker_parameters(plan, "nodo1");
  const auto value = [&told](const char* name) { return edit::value_or(told, name); };
  CHECK(value("script-b") == "bash -c '[[ -f /down ]] && exit 1 || exit 0'");
  CHECK(value("script-process-p") == "processes 2 3 partial haproxy -f /x");
  CHECK(value("check-process-p") == "interval=1.000 timeout=1.000 fall=4 rise=1");
  CHECK(value("init-file-f") == "7 overwrite");
  CHECK(value("check-interface-eth0") == "interval=0.500 fall=5 rise=5");
  CHECK(value("mail") == "to=a@x,b@x server=10.0.0.9 port=2525 about=gw1");
  CHECK(value("mail-G") == "yes");
  CHECK(value("pipe-vrrp_notify_fifo") == "/run/f");
  CHECK(value("reader-vrrp_notify_fifo") == "/usr/bin/reader x");
  CHECK(value("members-G") == "V W");
  CHECK(value("notify-V-any") == "/v");
  CHECK(value("user-V-any") == "nobody");
  CHECK(value("notify-G-any") == "/g");
  const auto rules = agents::tracker::read_rules({told.begin(), told.end()});
  REQUIRE(rules);
  CHECK(rules->mail.port == "2525");
  CHECK(rules->checks.at("file-f").overwrites_file);
  const auto document = changed(three_nodes(), plan);
  const auto address = *edit::find_resource(document, "G-10.0.0.1");
  std::map<std::string, std::string> given;
  for (const auto& pair : address.child("instance_attributes").children("nvpair"))
    given[std::string(xml::attribute_or(pair, "name"))] = xml::attribute_or(pair, "value");
  CHECK((given["broadcast"] == "10.0.0.255" && given["noprefixroute"] == "true"));
}

TEST_CASE("keepalived: an instance with scripts but no addresses becomes a Dummy resource", "[keepalived]") {
  const auto plan = imported({{"nodo1", "vrrp_instance V {\nvirtual_router_id 5\nnotify_master /m\n}\n"},
                              {"nodo2", "vrrp_instance V {\nvirtual_router_id 5\n}\n"}});
  const auto document = changed(three_nodes(), plan);
  REQUIRE(edit::find_resource(document, "V"));
  CHECK(xml::attribute_or(*edit::find_resource(document, "V"), "type") == std::string_view("Dummy"));
  CHECK(build_import_change(document, plan).operations.empty());
  CHECK(build_import_change(three_nodes(), imported({{"nodo1", "vrrp_instance V {\n}\n"}})).operations.empty());
}

TEST_CASE("keepalived: a short advert_int shortens the heartbeat interval unless the administrator set timers",
          "[keepalived]") {
  const auto plan = [](const std::string& lines) {
    return imported({{"nodo1", "vrrp_instance V {\nvirtual_ipaddress {\n10.0.0.1\n}\n" + lines + "\n}\n"}});
  };
  CHECK(wanted_heartbeat_interval(plan("version 3\nadvert_int 0.05").services) == 50ms);
  CHECK(wanted_heartbeat_interval(plan("version 3\nadvert_int 0.25").services) == 100ms);
  CHECK_FALSE(wanted_heartbeat_interval(plan("advert_int 0.1").services));  // VRRP version 2 allows only whole seconds
  CHECK_FALSE(wanted_heartbeat_interval(plan("").services));
  const std::string usual = "totem {\n    version: 2\n}\n", own = "totem {\n    token: 5000\n}\n",
                    chosen = "totem {\n    profile: fast\n}\n";
  const auto quick = with_heartbeat_interval(usual, 50ms).value();
  CHECK(quick.find("\n    profile: fast\n    heartbeat_interval: 50\n    link_timeout: 100\n    version: 2\n") !=
        std::string::npos);
  CHECK(with_heartbeat_interval(with_heartbeat_interval(usual, 100ms).value(), 50ms).value() == quick);
  CHECK(with_heartbeat_interval(own, 50ms).value() == own);
  // If later files have no short advert_int, the import removes its own timers and keeps those of the administrator.
  CHECK(with_heartbeat_interval(quick, std::nullopt).value() == usual);
  // Release 00b17e40 wrote a different comment before the timers.
  const std::string released =
      "totem {\n    # by 'relevo import keepalived' for advert_int: the next one writes these 3 lines anew\n"
      "    profile: fast\n    heartbeat_interval: 50\n    link_timeout: 100\n    version: 2\n}\n";
  CHECK(with_heartbeat_interval(released, std::nullopt).value() == usual);
  for (const auto& text : {usual, own, chosen}) CHECK(with_heartbeat_interval(text, std::nullopt).value() == text);
  const auto told = [](const ImportPlan& after) {
    const auto list = after.findings.list();
    return std::any_of(list.begin(), list.end(), [](const Finding& one) {
      return one.message.text().find("returns to its default") != std::string::npos;
    });
  };
  CHECK(told(make_plan(plan("").node_files, false, true)));
  CHECK_FALSE(told(make_plan(plan("").node_files, false, false)));
  CHECK_FALSE(told(make_plan(plan("version 3\nadvert_int 0.1").node_files, false, true)));
}

TEST_CASE("keepalived: a static route runs only on nodes whose files define it, and is removed with its line",
          "[keepalived]") {
  const std::string address = "vrrp_instance V {\nvirtual_ipaddress {\n10.0.0.1\n}\n}\n",
                    routes =
                        "static_routes {\n10.8.0.0/16 via 10.0.0.254 dev eth0 track_group G\ndefault via 10.0.0.9\n}\n";
  const auto both = imported({{"nodo1", routes + address}, {"nodo2", address}});
  const auto document = changed(three_nodes(), both);
  const auto clone = *edit::find_resource(document, "vip-route-10.8.0.0-16-clone");
  CHECK(clone.name() == std::string_view("clone"));
  CHECK(xml::attribute_or(clone.child("primitive"), "type") == std::string_view("Route"));
  CHECK(edit::find_resource(document, "vip-route-default"));
  std::vector<std::string> places;
  for (const auto& place : document.section("constraints").children("rsc_location"))
    if (xml::attribute_or(place, "rsc") == "vip-route-default-clone")
      places.push_back(std::string(xml::attribute_or(place, "node")) + " " +
                       std::string(xml::attribute_or(place, "resource-discovery")));
  CHECK(places == std::vector<std::string>{"nodo1 exclusive"});
  CHECK(build_import_change(document, both).operations.empty());
  const auto without = changed(document, imported({{"nodo1", address}, {"nodo2", address}}));
  CHECK_FALSE(edit::find_resource(without, "vip-route-default"));
  CHECK(xml::equal(without.section("constraints"),
                   changed(three_nodes(), imported({{"nodo1", address}, {"nodo2", address}})).section("constraints")));
}

TEST_CASE("keepalived: the import is refused if a resource that was not imported has the same ID", "[keepalived]") {
  auto document = three_nodes();
  auto other = document.section("resources").append_child("primitive");
  for (const auto& [name, value] : {std::pair("id", "VI_1"), std::pair("class", "ocf"),
                                    std::pair("provider", "pacemaker"), std::pair("type", "Dummy")})
    xml::set_attribute(other, name, value);
  const auto refused = build_import_change(document, imported({{"nodo1", file_with(3)}}));
  CHECK(refused.operations.empty());
  REQUIRE(refused.conflicts.size() == 1);
  CHECK(refused.conflicts[0].text().starts_with("the ID VI_1 is already used"));
}

TEST_CASE("keepalived: a manually added virtual IP with the same address is replaced, not duplicated", "[keepalived]") {
  auto document = three_nodes();
  auto other = document.section("resources").append_child("primitive");
  for (const auto& [name, value] : {std::pair("id", "address-172.31.0.20"), std::pair("class", "ocf"),
                                    std::pair("provider", "heartbeat"), std::pair("type", "IPaddr2")})
    xml::set_attribute(other, name, value);
  auto set = other.append_child("instance_attributes");
  xml::set_attribute(set, "id", "set");
  auto pair = set.append_child("nvpair");
  for (const auto& [name, value] :
       {std::pair("id", "pair"), std::pair("name", "ip"), std::pair("value", "172.31.0.20")})
    xml::set_attribute(pair, name, value);
  const auto plan = imported({{"nodo1", file_with(3)}});
  const auto after = changed(document, plan);
  CHECK_FALSE(edit::find_resource(after, "address-172.31.0.20"));
  CHECK(edit::find_resource(after, "VI_1"));
  // With another ID, the resource belongs to the administrator, so the import is refused.
  xml::set_attribute(other, "id", "mine");
  CHECK(build_import_change(document, plan).conflicts.size() == 1);
}

TEST_CASE("keepalived: a file is matched to a node by source address, router_id or path", "[keepalived]") {
  const std::vector<Host> hosts = {{"nodo1", {"10.0.0.1"}}, {"nodo2.example.com", {"10.0.0.2"}}, {"nodo3", {}}};
  const auto file = [](const std::string& path, const std::string& text) {
    return NodeFile{"", read_configuration(path, parse_config({path, text}, "x", {}))};
  };
  std::vector<NodeFile> servers;
  servers.push_back(file("a", "vrrp_instance V {\nunicast_src_ip 10.0.0.2\n}"));
  servers.push_back(file("b", "global_defs {\nrouter_id nodo1\n}"));
  servers.push_back(file("etc/nodo3/keepalived.conf", "global_defs {\nrouter_id LVS\n}"));
  REQUIRE(match_files_to_nodes(servers, hosts, "nodo1"));
  CHECK(servers[0].name == "nodo2");
  CHECK(servers[0].node == "nodo2.example.com");
  CHECK(servers[1].name == "nodo1");
  CHECK(servers[2].name == "nodo3");
  std::vector<NodeFile> unknown;
  unknown.push_back(file("a", ""));
  unknown.push_back(file("nodo12", ""));
  CHECK(match_files_to_nodes(unknown, hosts, "nodo1")
            .error()
            .message.find("import keepalived nodo1=a nodo2.example.com=nodo12") != std::string::npos);
}

TEST_CASE("keepalived: the plan is adjusted to the preflight results of each node", "[keepalived]") {
  const std::string text =
      "vrrp_script c {\nscript /c\n}\nvrrp_instance V {\ninterface e1\nvirtual_ipaddress {\n10.0.0.1\n}\n"
      "track_script {\nc\n}\n}\n";
  const auto report = read_report(" running check:c=missing nic:e1=eth0.");
  CHECK(report.runs_keepalived);
  CHECK(has_broken_program(report));
  std::vector<Finding> news;
  // With enable_script_security, a script that other users can modify must not run as root.
  const auto open = read_report(" open:c=/opt/c");
  CHECK(forbidden_program(imported({{"a", text}}), {{"a", open}}).empty());
  CHECK(forbidden_program(imported({{"a", "global_defs {\nenable_script_security\n}\n" + text}}), {{"a", open}})
            .text()
            .starts_with("cannot run a script on a: enable_script_security is set (a:2), and users other than root can "
                         "modify /opt/c."));
  const auto one_fails =
      apply_preflight_results(imported({{"a", text}, {"b", text}}), {{"a", report}, {"b", {}}}, news);
  REQUIRE(news.size() == 3);
  CHECK((news[1].kind == Finding::Kind::note && news[1].message.text() == "c was tested and passed on b"));
  CHECK(edit::value_or(tracker_parameters(one_fails, "a"), "instance-V") ==
        "priority=100 checks=interface-eth0:0,c:0 addresses=10.0.0.1");
  CHECK(edit::value_or(tracker_parameters(one_fails, "b"), "instance-V") ==
        "priority=100 checks=interface-e1:0,c:0 addresses=10.0.0.1");
  CHECK(edit::value_or(tracker_parameters(one_fails, "a"), "check-c").find("sleeps") == std::string::npos);
  const auto all_fail =
      apply_preflight_results(imported({{"a", text}, {"b", text}}), {{"a", report}, {"b", report}}, news);
  CHECK(edit::value_or(tracker_parameters(all_fail, "b"), "check-c").ends_with(" sleeps"));
}

TEST_CASE("keepalived: a rollback restores the resources of earlier imports", "[keepalived]") {
  const auto applied = [](const cib::Document& document, std::vector<cib::Operation> operations) {
    auto result = cib::apply(document, {std::move(operations), "nodo1", "import", "root", WallTime{1}});
    if (!result) FAIL(result.error().message);
    return std::move(result->document);
  };
  const std::string route = "static_routes {\n10.8.0.0/16 via 10.0.0.254\n}\n";
  const std::string added = "vrrp_instance NEW {\nvirtual_router_id 9\nvirtual_ipaddress {\n10.0.0.9\n}\n}\n";
  const auto first = imported({{"nodo1", route + file_with(3)}});
  const auto original = changed(three_nodes(), first);
  // The second import adds an instance, converts VI_1 to a group and removes the route.
  const auto second = imported({{"nodo1", file_with(4, "172.31.0.20\n172.31.0.21") + added}});
  for (const auto extent : {ImportScope::checks_without_notify, ImportScope::all}) {
    auto operations = build_import_change(original, second, extent).operations;
    operations.push_back(
        {cib::Verb::create, "resources", R"(<primitive id="other" class="ocf" provider="heartbeat" type="Dummy"/>)"});
    const auto current = applied(original, std::move(operations));
    const auto restored = applied(current, undo_operations(current, original, second));
    CHECK(edit::find_resource(restored, "VI_1"));
    CHECK(edit::find_resource(restored, "other"));
    CHECK_FALSE(edit::find_resource(restored, "NEW"));
    CHECK_FALSE(edit::find_resource(restored, "VI_1-group"));
    CHECK(build_import_change(restored, first).operations.empty());
  }
  const auto empty = applied(original, undo_operations(original, three_nodes(), first));
  CHECK_FALSE(empty.section("resources").first_child());
  CHECK_FALSE(empty.section("constraints").first_child());
}

TEST_CASE("keepalived: IPv4 and IPv6 default routes are separate resources", "[keepalived]") {
  const auto plan_with = [](const std::string& routes) {
    return imported({{"nodo1", "static_routes {\n" + routes +
                                   "}\nvrrp_instance V {\nvirtual_ipaddress {\n10.0.0.1\n}\nvirtual_routes {\n" +
                                   routes + "}\n}\n"}});
  };
  const auto conflicts = [](const ImportPlan& plan) {
    int count = 0;
    for (const auto& finding : plan.findings.list())
      if (finding.message.text().find("same destination and table") != std::string::npos) ++count;
    return count;
  };
  const std::string v4 = "default via 10.0.0.9\n", v6 = "default via fe80::1 dev eth0\n";
  const auto both = plan_with(v4 + v6);
  // The IPv6 route exists first, and keeps its ID when the IPv4 route is added.
  const auto document = changed(changed(three_nodes(), plan_with(v6)), both);
  for (const auto* id : {"vip-route-default", "V-to-default"}) {
    const auto older = edit::find_resource(document, id), newer = edit::find_resource(document, std::string(id) + "-2");
    REQUIRE(older);
    REQUIRE(newer);
    CHECK(cib::ResourceView(*older).parameter("gateway") == "fe80::1");
    CHECK(cib::ResourceView(*newer).parameter("gateway") == "10.0.0.9");
  }
  CHECK(build_import_change(document, both).operations.empty());
  CHECK(conflicts(both) == 0);
  CHECK(conflicts(plan_with(v4 + "default via 10.0.0.8\n")) == 2);
}

TEST_CASE("keepalived: the warning about a failing check names the file that defines it", "[keepalived]") {
  const std::string start = "vrrp_instance V {\nvirtual_ipaddress {\n10.0.0.1\n}\n";
  auto plan =
      imported({{"a", start + "}\n"}, {"b", "vrrp_script c {\nscript /c\n}\n" + start + "track_script {\nc\n}\n}\n"}});
  std::vector<Finding> news;
  (void)apply_preflight_results(std::move(plan), {{"a", PreflightReport{}}, {"b", read_report(" check:c=fails")}},
                                news);
  REQUIRE_FALSE(news.empty());
  CHECK(news.back().message.text().starts_with("c fails on every"));
  CHECK(to_string(news.back().at) == "b:1");
}

TEST_CASE("keepalived: the rollback error drops the final period of an agent's exit reason", "[keepalived]") {
  const auto failure = [](const char* reason) {
    return msg::keepalived::operation_failed_with_reason("start", "VI_1", "node1", reason);
  };
  CHECK(without_final_period(failure("No such device.")) == failure("No such device"));
  CHECK(without_final_period(failure("No such device")) == failure("No such device"));
  CHECK(without_final_period(verbatim("Timed out.")) == verbatim("Timed out"));
  CHECK(without_final_period(msg::keepalived::interrupted()) == msg::keepalived::interrupted());
}
