// Tests for the health checks of `relevo vip`: their syntax, their representation in the CIB, and their status output.
#include <catch2/catch.hpp>

#include "agents/tracker/score_calculator.hpp"
#include "cli/reports/vip_status.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/checks.hpp"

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

cib::Document with_checks(const cib::Document& document, const std::string& id, const std::vector<std::string>& typed) {
  edit::Draft draft(document);
  std::vector<std::string> scripts;
  for (const auto& one : typed) scripts.push_back(edit::vip::script_for(one).value());
  edit::vip::set_checks(draft, id, scripts);
  if (!scripts.empty()) edit::vip::add_check_constraint(draft, id);
  auto applied = cib::apply(document, {draft.operations(), "nodo1", "vip", "root", WallTime{1}});
  if (!applied) FAIL(applied.error().message);
  return std::move(applied->document);
}

/// Returns the score that a node publishes for the address `a` when all checks pass, or when all checks fail.
std::int64_t worth_with(const cib::Document& document, bool all_well) {
  std::map<std::string, std::string> parameters;
  for (const auto& pair : xml::find(document.section("resources"), "primitive", "vip-checks")
                              .child("instance_attributes")
                              .children("nvpair"))
    parameters[std::string(xml::attribute_or(pair, "name"))] = xml::attribute_or(pair, "value");
  agents::tracker::ScoreCalculator judge(agents::tracker::read_rules(parameters).value());
  for (const auto& [name, check] : judge.checks()) judge.on_check_result(name, all_well);
  return judge.changes().at("a").value();
}

}  // namespace

TEST_CASE("vip: process, file and command checks are accepted, and invalid checks are rejected", "[vip]") {
  CHECK(edit::vip::script_for("process nginx").value() == "pidof nginx");
  CHECK(edit::vip::script_for(" file  /run/ready ").value() == "test -e /run/ready");
  CHECK(edit::vip::script_for("command curl -fs http://x | grep ok").value() == "curl -fs http://x | grep ok");
  for (const auto* wrong : {"nginx", "process", "process a b", "process $(x)", "file ready", "command", ""})
    CHECK_FALSE(edit::vip::script_for(wrong));
  for (const auto* text : {"process nginx", "file /run/ready"})
    CHECK(edit::vip::check_display_name(edit::vip::script_for(text).value()) == text);
}

TEST_CASE("vip: checks can be added and replaced, and removing all of them removes their resource and constraints",
          "[vip]") {
  const auto first = with_checks(two_nodes(), "a", {"process nginx", "command a b", "command a-b"});
  CHECK(edit::vip::checks_of(first, "a") == std::vector<std::string>{"pidof nginx", "a b", "a-b"});
  const auto both = with_checks(first, "b", {"process nginx"});
  const auto other = with_checks(both, "a", {"file /x"});
  CHECK(edit::vip::checks_of(other, "a") == std::vector<std::string>{"test -e /x"});
  CHECK(edit::vip::checks_of(other, "b") == std::vector<std::string>{"pidof nginx"});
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
