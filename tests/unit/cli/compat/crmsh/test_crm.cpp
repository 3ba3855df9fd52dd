// Tests for the crmsh configuration syntax. Parsing a configuration and printing it again must preserve its meaning.
#include <catch2/catch.hpp>

#include "cli/compat/crmsh/text.hpp"
#include "common/xml/tree.hpp"

using namespace relevo;
using namespace relevo::cli;

namespace {

const char* const shop = R"(node 1: n1 \
	attributes site=a standby=off \
	utilization cpu=4
node 2: n2
primitive VIP IPaddr2 \
	description="the address" \
	params cidr_netmask=16 ip=10.0.0.1 \
	op monitor interval=10s timeout=20s \
	op start interval=0 timeout=40s on-fail=restart \
	meta target-role=Stopped
primitive a ocf:pacemaker:Dummy
primitive b systemd:nginx
primitive p ocf:pacemaker:Stateful
group g a b \
	meta is-managed=true
clone c p \
	meta promotable=true
tag tg VIP g
colocation co1 inf: VIP c:Promoted
colocation co2 -inf: ( a VIP ) b:Started
location l1 VIP 50: n1
location l2 VIP role=Started inf: n2
location l3 g \
	rule -inf: pingd lt 1 or not_defined pingd
order o1 Mandatory: VIP g
order o2 Optional: c:promote VIP:start symmetrical=false
order o3 Serialize: _rsc_set_ VIP a
order o4 [ a VIP ] b
rsc_ticket t1 T: VIP loss-policy=stop
property cib-bootstrap-options: \
	stonith-enabled=false \
	cluster-name="my shop"
rsc_defaults rsc-options: \
	resource-stickiness=1
)";

std::string agent(const std::string& type) { return "ocf:heartbeat:" + type; }

cib::Document read(const std::string& text, const cib::Document& from = {}) {
  const auto statements = crmsh::read_statements(text);
  REQUIRE(statements);
  edit::Draft draft(from);
  edit::EditResult change;
  for (const auto& statement : *statements) crmsh::apply(draft, statement, crmsh::Existing::replace, agent, change);
  INFO((change.errors.empty() ? "" : change.errors.front().text()));
  REQUIRE(change.errors.empty());
  const auto valid = cib::validate(draft.document());
  INFO((valid ? "" : valid.error().message));
  REQUIRE(valid);
  return draft.document().clone();
}

std::string refusal(const std::string& text, const cib::Document& from) {
  const auto statements = crmsh::read_statements(text);
  if (!statements) return statements.error().message;
  edit::Draft draft(from);
  edit::EditResult change;
  crmsh::apply(draft, statements->front(), crmsh::Existing::refuse, agent, change);
  return change.errors.empty() ? "" : change.errors.front().text();
}

}  // namespace

TEST_CASE("crm: a parsed configuration is printed unchanged", "[crm]") {
  CHECK(crmsh::configuration_text(read(shop)) == shop);
}

TEST_CASE("crm: loading the same configuration again changes nothing", "[crm]") {
  const auto document = read(shop);
  CHECK(crmsh::configuration_text(read(shop, document)) == shop);
}

TEST_CASE("crm: a bundle is loaded and printed as an xml statement", "[crm]") {
  const std::string bundle =
      R"(xml <bundle id="web"><docker image="httpd" replicas="2"/><primitive id="httpd" class="ocf" provider="heartbeat" type="apache"/></bundle>)";
  CHECK(crmsh::configuration_text(read(bundle)) == bundle + "\n");
}

TEST_CASE("crm: redefining a group adds and removes members, and keeps a removed member as a primitive", "[crm]") {
  auto document = read("primitive a Dummy\nprimitive b Dummy\nprimitive c Dummy\ngroup g a b\n");
  document = read("group g b c\n", document);
  CHECK(crmsh::configuration_text(document, {"g"}) == "group g b c\n");
  CHECK(crmsh::configuration_text(document, {"a"}) == "primitive a Dummy\n");
}

TEST_CASE("crm: an invalid statement is rejected with the reason", "[crm]") {
  const auto document = read("primitive a Dummy\n");
  CHECK_THAT(refusal("primitive a Dummy", document), Catch::Contains("the ID is already used"));
  CHECK_THAT(refusal("primitve b Dummy", document), Catch::Contains("did you mean 'primitive'?"));
  CHECK_THAT(refusal("group g nosuch", document), Catch::Contains("nosuch"));
  CHECK_THAT(refusal("location l a often: n1", document), Catch::Contains("is not a valid score"));
  CHECK_THAT(refusal("primitive b Dummy params x", document), Catch::Contains("not in the form NAME=VALUE"));
  CHECK_THAT(refusal("primitive b \"Dummy", document), Catch::Contains("missing closing \" in:"));
}

TEST_CASE("crm: resource sets keep their boundaries and options", "[crm]") {
  const auto resources = read("primitive a Dummy\nprimitive b Dummy\nprimitive c Dummy\n");
  const std::string adjacent = "order o a ( b sequential=true ) c\n";
  const auto three_sets = read(adjacent, resources);
  CHECK(three_sets.section("constraints").select_nodes(".//resource_set").size() == 3U);
  CHECK(crmsh::configuration_text(three_sets, {"o"}) == adjacent);

  const std::string any = "order o [ a b sequential=true ] c\n";
  const auto two_sets = read(any, resources);
  const auto first = xml::find(two_sets.configuration(), "resource_set");
  CHECK(std::string(first.attribute("sequential").value()) == "true");
  CHECK(std::string(first.attribute("require-all").value()) == "false");
  CHECK(crmsh::configuration_text(two_sets, {"o"}) == any);

  const std::string with_kind =
      R"(xml <rsc_order id="o"><resource_set id="s" kind="Optional"><resource_ref id="a"/></resource_set></rsc_order>)";
  CHECK(crmsh::configuration_text(read(with_kind, resources), {"o"}) == with_kind + "\n");
}

TEST_CASE("crm: xml statements for groups and defaults can be loaded again", "[crm]") {
  const std::string text =
      R"(xml <group id="g"><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/><meta_attributes id="m" score="1"/></group>
clone c g
xml <rsc_defaults><meta_attributes id="r" score="1"/></rsc_defaults>
xml <op_defaults><meta_attributes id="o" score="2"/></op_defaults>
)";
  const auto document = read(text);
  CHECK(crmsh::configuration_text(document) == text);
  CHECK(crmsh::configuration_text(document, {"a"}) == "primitive a Dummy\n");
  CHECK(crmsh::configuration_text(read(text, document)) == text);
  CHECK(crmsh::configuration_text(read("primitive a Dummy\n" + text)) == text);
  CHECK_THAT(refusal("xml <meta_attributes id=\"x\"/>", document), Catch::Contains("<rsc_defaults> or <op_defaults>"));
}
