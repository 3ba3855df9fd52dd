// Tests for the health checks of `relevo vip`: their syntax, their representation in the CIB, and their status output.
#include <catch2/catch.hpp>

#include "agents/tracker/score_calculator.hpp"
#include "cli/reports/vip_status.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"

using namespace relevo;
using namespace relevo::cli;
using namespace relevo::cli::reports;

namespace {

cib::Document two_nodes() {
  return std::move(
      cib::Document::parse(
          "<cib epoch=\"1\" num_updates=\"0\" admin_epoch=\"0\" validate-with=\"pacemaker-3.9\">"
          "<configuration><crm_config/><nodes><node id=\"1\" uname=\"nodo1\"/><node id=\"2\" uname=\"nodo2\"/></nodes>"
          "<resources><primitive id=\"a\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr2\"/>"
          "<primitive id=\"b\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr2\"/></resources><constraints/>"
          "</configuration><status/></cib>")
          .value());
}

edit::vip::Checks parsed_checks(const std::vector<std::string>& texts) {
  edit::vip::Checks checks;
  for (const auto& one : texts) checks.push_back(health::parse_check(one, health::loopback_address).value());
  return checks;
}

cib::Document with_checks(const cib::Document& document, const std::string& id, const std::vector<std::string>& typed,
                          edit::vip::CheckForm form = edit::vip::CheckForm::typed) {
  edit::Draft draft(document);
  edit::vip::set_checks(draft, id, parsed_checks(typed), form);
  if (!typed.empty()) edit::vip::add_check_constraint(draft, id);
  auto applied = cib::apply(document, {draft.operations(), "nodo1", "vip", "root", WallTime{1}});
  if (!applied) FAIL(applied.error().message);
  return std::move(applied->document);
}

std::map<std::string, std::string> tracker_parameters(const cib::Document& document) {
  std::map<std::string, std::string> parameters;
  for (const auto& pair : xml::find(document.section("resources"), "primitive", "vip-checks")
                              .child("instance_attributes")
                              .children("nvpair"))
    parameters[std::string(xml::attribute_or(pair, "name"))] = xml::attribute_or(pair, "value");
  return parameters;
}

/// Returns the score that a node publishes for the address `a` when all checks pass, or when all checks fail.
std::int64_t worth_with(const cib::Document& document, bool all_well) {
  agents::tracker::ScoreCalculator judge(agents::tracker::read_rules(tracker_parameters(document)).value());
  for (const auto& [name, check] : judge.checks()) judge.on_check_result(name, all_well);
  return judge.changes().at("a").value();
}

}  // namespace

TEST_CASE("vip: the tracker runs the same checks from both stored forms, and no name has a secret", "[vip]") {
  const std::vector<std::string> texts{"http /?key=sesame", "https /", "tcp 53",
                                       "process nginx",     "file /x", "command db -psesame"};
  const auto old_form = with_checks(two_nodes(), "a", texts, edit::vip::CheckForm::script);
  const auto new_form = with_checks(old_form, "a", texts);
  const auto old_rules = agents::tracker::read_rules(tracker_parameters(old_form)).value();
  const auto new_rules = agents::tracker::read_rules(tracker_parameters(new_form)).value();
  REQUIRE(new_rules.checks.size() == texts.size());
  for (const auto& [name, check] : new_rules.checks) {
    CHECK(name.find("sesame") == std::string::npos);
    CHECK(check.script == old_rules.checks.at(name).script);
    CHECK(check.agent_check == old_rules.checks.at(name).agent_check);
    CHECK(check.script.empty() == name.starts_with("http"));
    CHECK_FALSE(tracker_parameters(new_form).contains("script-" + name));
    CHECK_FALSE(tracker_parameters(old_form).contains("relevo_check-" + name));
  }
  CHECK(edit::vip::checks_of(old_form, "a") == parsed_checks(texts));
  CHECK(edit::vip::checks_of(new_form, "a") == parsed_checks(texts));
}

TEST_CASE("vip: a check that an earlier release has named after a secret is renamed by the next change", "[vip]") {
  auto document = two_nodes();
  edit::Draft draft(document);
  edit::vip::set_tracker(draft, "vip-checks",
                         {{"",
                           {{"check-db--psesame", "fall=7"},
                            {"script-db--psesame", "db -psesame"},
                            {"instance-a", "checks=db--psesame:-10"}}}});
  CHECK(agents::tracker::read_rules(tracker_parameters(draft.document()))->checks.at("db--psesame").has_secret_name);
  CHECK(edit::vip::reported_check(draft.document(), "a", "#1") == "db -psesame");
  const auto changed = with_checks(draft.document(), "b", {"command true"});
  CHECK(edit::vip::checks_of(changed, "a") == parsed_checks({"command db -psesame"}));
  CHECK(tracker_parameters(changed).at("instance-a") == "checks=command:-10");
  CHECK(tracker_parameters(changed).at("check-command") == "fall=7");
  CHECK_FALSE(tracker_parameters(changed).contains("script-db--psesame"));
}

TEST_CASE("vip: the typed form needs every node to be online with release 0.5", "[vip]") {
  auto document = two_nodes();
  for (const auto* node : {"nodo1", "nodo2"}) {
    CHECK(edit::vip::check_form(document, true) == edit::vip::CheckForm::script);
    const auto state = document.section("status").append_child("node_state");
    xml::set_attribute(state, "uname", node);
    xml::set_attribute(state, "crmd", "online");
  }
  CHECK(edit::vip::check_form(document, true) == edit::vip::CheckForm::typed);
  CHECK(edit::vip::check_form(document, false) == edit::vip::CheckForm::script);
}

TEST_CASE("vip: checks can be added and replaced, and removing all of them removes their resource and constraints",
          "[vip]") {
  const auto first = with_checks(two_nodes(), "a", {"process nginx", "command a b", "command a-b"});
  CHECK(edit::vip::checks_of(first, "a") == parsed_checks({"process nginx", "command a b", "command a-b"}));
  const auto both = with_checks(first, "b", {"process nginx"});
  const auto other = with_checks(both, "a", {"file /x"});
  CHECK(edit::vip::checks_of(other, "a") == parsed_checks({"file /x"}));
  CHECK(edit::vip::checks_of(other, "b") == parsed_checks({"process nginx"}));
  const auto none = with_checks(with_checks(other, "a", {}), "b", {});
  CHECK_FALSE(edit::id_exists(none, "vip-checks"));
  CHECK(xml::equal(none.section("constraints"), two_nodes().section("constraints")));
}

TEST_CASE("vip: the tracker's parameters contain the normalized address of a VIP that has health checks", "[vip]") {
  auto document = two_nodes();
  auto set = edit::find_resource(document, "a")->append_child("instance_attributes");
  xml::set_attribute(set, "id", "a-ia");
  auto pair = set.append_child("nvpair");
  for (const auto& [name, value] : {std::pair("id", "a-ip"), std::pair("name", "ip"), std::pair("value", "FD00:0::1")})
    xml::set_attribute(pair, name, value);
  const auto checked = with_checks(document, "a", {"process nginx"});
  std::string told;
  for (const auto& one : xml::find(checked.section("resources"), "primitive", "vip-checks")
                             .child("instance_attributes")
                             .children("nvpair"))
    if (xml::attribute_or(one, "name") == "instance-a") told = xml::attribute_or(one, "value");
  CHECK(told.ends_with(" addresses=fd00::1"));
}

TEST_CASE("vip: failed checks outweigh any node preference, but do not ban the node", "[vip]") {
  const auto document = with_checks(two_nodes(), "a", {"process nginx", "file /x"});
  const auto well = worth_with(document, true), failed = worth_with(document, false);
  CHECK(failed > 0);
  CHECK(well - failed > 64 * 100 + 100);  // `relevo vip prefer` adds 100 per position in its node list
}

TEST_CASE("vip: the status shows how the priority of each node is calculated", "[vip]") {
  VipStatus shared{"10.0.0.1", "V", "nodo1", "Started", 1000, "V"};
  shared.priorities = {{"nodo1", 103, false, vip_score::Reasons{3, {{"release", 100, 0}}}},
                       {"nodo2", 80, false, vip_score::Reasons{100, {{"haproxy", -20, 990}}}},
                       {"nodo3", std::nullopt, false, vip_score::Reasons{100, {{"interface eth0", std::nullopt, 880}}}},
                       {"nodo4", 150, true}};
  auto other = shared;
  other.unit_id = "W";
  other.checks = {"process nginx"};
  other.priorities.clear();
  const auto lines = status_lines({shared, shared, other}, 1060);
  const std::string gap(19, ' ');
  CHECK(lines == std::vector<std::string>{"10.0.0.1           nodo1, for 60 s", gap + "nodo1 103 (3, +100 release)",
                                          gap + "nodo2 80 (100, -20 haproxy failing for 70 s)",
                                          gap + "nodo3 none (interface eth0 failing for 3 min)",
                                          gap + "nodo4 150 (waiting for the preemption delay)",
                                          "10.0.0.1           nodo1, for 60 s", "10.0.0.1           nodo1, for 60 s",
                                          gap + "health checks: process nginx"});
}

TEST_CASE("vip: the tracker gets the options of a check from both stored forms", "[vip]") {
  const std::vector<std::string> texts{"interval=1500ms timeout=15s fall=4 rise=3 command slow", "fall=1 process nginx",
                                       "timeout=9s status=401 http /", "tcp 53 at node"};
  const auto form = GENERATE(edit::vip::CheckForm::script, edit::vip::CheckForm::typed);
  const auto document = with_checks(two_nodes(), "a", texts, form);
  CHECK(edit::vip::checks_of(document, "a") == parsed_checks(texts));
  const auto checks = agents::tracker::read_rules(tracker_parameters(document)).value().checks;
  const auto& command = checks.at("command");
  CHECK(std::tie(command.script, command.interval, command.timeout, command.fall, command.rise) ==
        std::tuple("slow", 1500ms, 15s, 4U, 3U));
  CHECK(checks.at("process-nginx").script == "pidof nginx");
  CHECK(checks.at("http").agent_check == texts[2]);
  CHECK(checks.at("http").timeout > 9s);
  CHECK(checks.at("tcp-53-at-node").agent_check == texts[3]);
}

TEST_CASE("vip: a check without options has the parameters of release 0.4.0", "[vip]") {
  CHECK(tracker_parameters(with_checks(two_nodes(), "a", {"http /"})).at("check-http") ==
        "interval=1 timeout=5 fall=2 user=root");
}

TEST_CASE("vip: a new check with options is refused while a member runs release 0.4.0", "[vip]") {
  const auto form = GENERATE(edit::vip::CheckForm::script, edit::vip::CheckForm::typed);
  const auto plain = with_checks(two_nodes(), "a", {"http /"}, form);
  const auto with_option = with_checks(plain, "b", {"fall=3 http /"}, form);
  CHECK(edit::vip::require_supported_checks(two_nodes(), plain, false));
  CHECK_FALSE(edit::vip::require_supported_checks(plain, with_option, false));
  CHECK(edit::vip::require_supported_checks(plain, with_option, true));
  CHECK(edit::vip::require_supported_checks(with_option, with_option, false));
  CHECK_FALSE(edit::vip::require_supported_checks(parsed_checks({"tcp 1 at node"}), false));
}
