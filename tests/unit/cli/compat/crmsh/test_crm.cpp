// Tests for the crmsh configuration syntax. Parsing a configuration and printing it again must preserve its meaning.
#include <catch2/catch.hpp>

#include "cli/compat/crmsh/language/load.hpp"
#include "cli/compat/crmsh/language/show.hpp"
#include "common/message/codes/cib.hpp"
#include "common/message/codes/crm.hpp"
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

std::string text_of(const cib::Document& document, const crmsh::Words& filters = {}) {
  const auto objects = crmsh::select_objects(document, document, filters);
  REQUIRE(objects);
  return crmsh::statements_text(document, *objects);
}

cib::Document read(const std::string& text, const cib::Document& from = {}) {
  const auto statements = crmsh::read_statements(text);
  REQUIRE(statements);
  edit::Draft draft(from);
  edit::EditResult change;
  const auto loaded = crmsh::load_statements(draft, *statements, {.method = crmsh::LoadMethod::update}, change);
  INFO((loaded ? "" : loaded.error().message));
  REQUIRE(loaded);
  const auto valid = cib::validate(draft.document());
  INFO((valid ? "" : valid.error().message));
  REQUIRE(valid);
  return draft.document().clone();
}

UserMessage refusal(const std::string& text, const cib::Document& from) {
  const auto statements = crmsh::read_statements(text);
  if (!statements) return statements.error().reason;
  edit::Draft draft(from);
  edit::EditResult change;
  const auto loaded = crmsh::load_statements(draft, *statements, {}, change);
  return loaded ? UserMessage() : loaded.error().reason;
}

bool is_refused(const std::string& text, MessageId code) {
  return !refusal(text, read("primitive a Dummy")).find(code).empty();
}

std::string repeated(const std::string& text, std::size_t count) {
  std::string all;
  while (count-- > 0) all += text;
  return all;
}

}  // namespace

TEST_CASE("crm: a parsed configuration is printed unchanged", "[crm]") { CHECK(text_of(read(shop)) == shop); }

TEST_CASE("crm: loading the same configuration again changes nothing", "[crm]") {
  const auto document = read(shop);
  CHECK(text_of(read(shop, document)) == shop);
}

TEST_CASE("crm: a bundle is loaded from XML and printed as statements", "[crm]") {
  const std::string bundle =
      R"(xml <bundle id="web"><docker image="httpd" replicas="2"/><primitive id="httpd" class="ocf" provider="heartbeat" type="apache"/></bundle>)";
  CHECK(text_of(read(bundle)) ==
        "primitive httpd apache\nbundle web \\\n\tdocker image=httpd replicas=2 \\\n\tprimitive httpd\n");
}

TEST_CASE("crm: redefining a group adds and removes members, and keeps a removed member as a primitive", "[crm]") {
  auto document = read("primitive a Dummy\nprimitive b Dummy\nprimitive c Dummy\ngroup g a b\n");
  document = read("group g b c\n", document);
  CHECK(text_of(document, {"g"}) == "group g b c\n");
  CHECK(text_of(document, {"a"}) == "primitive a Dummy\n");
}

TEST_CASE("crm: an invalid statement is rejected with the reason", "[crm]") {
  CHECK(is_refused("primitive a Dummy", msg::crm::statement_id_in_use));
  CHECK(is_refused("primitve b Dummy", msg::crm::unknown_statement));
  CHECK(is_refused("group g nosuch", msg::crm::object_missing));
  CHECK(is_refused("group g a\ngroup h a", msg::crm::already_member));
  CHECK(is_refused("clone c c", msg::crm::invalid_member));
  CHECK(is_refused("tag t a\ntag t a", msg::crm::defined_twice));
  CHECK(is_refused("location l a often: n1", msg::crm::not_a_score));
  CHECK(is_refused("location l a 1: n1 n2", msg::crm::unexpected_word));
  CHECK(is_refused("primitive b Dummy params x = 1", msg::crm::wrong_word));
  CHECK(is_refused("primitive b Dummy op start timeout=1 timeout=2", msg::crm::option_repeated));
  CHECK(is_refused("primitive b Dummy operations $id-ref=a", msg::crm::reference_target_missing));
  CHECK(is_refused("primitive b \"Dummy", msg::crm::quote_not_closed));
}

TEST_CASE("crm: a script that exceeds a limit is refused", "[crm]") {
  CHECK(is_refused(repeated("node n\n", crmsh::max_statements + 1), msg::crm::script_too_large));
  CHECK(is_refused("tag t" + repeated(" a", crmsh::max_statement_words), msg::crm::too_many_words));
  CHECK(is_refused("location l a rule defined x" + repeated(" or defined x", 2000), msg::cib::rule_too_large));
  CHECK(is_refused("location l a rule " + repeated("(", 30'000) + "defined x", msg::crm::wrong_word));
  CHECK(is_refused("xml " + repeated("<group>", 100) + repeated("</group>", 100), msg::crm::xml_malformed));
}

TEST_CASE("crm: rules, references, fencing levels, ACLs and alerts are printed as they were written", "[crm]") {
  const std::string text = R"(primitive a Dummy \
	params $id=shared 2: rule #uname eq n1 $v:state=1 \
	operations $id=ops \
	op monitor interval=5 \
	op_params OCF_CHECK_LEVEL=10
primitive b Dummy \
	params $id-ref=shared \
	params @v:fake \
	operations $id-ref=ops
location l { a b } \
	rule pingd: date in start=2020-01-01 years=1 or date spec hours=9-16 or x number:lt param{y}
fencing_topology \
	n1: a,b b \
	attr:rack=1 a
role r \
	write location:a \
	read type:node attr:uname
acl_target joe r
alert mail /bin/mail \
	select fencing attributes { site } \
	to { root meta timeout=5 }
rsc_defaults night: rule date spec hours=0-5 \
	resource-stickiness=0
)";
  CHECK(text_of(read(text)) == text);
}

TEST_CASE("crm: a property is updated under the name that the CIB already uses", "[crm]") {
  const auto document = read("property stonith-enabled=true", read("property fencing-enabled=false"));
  CHECK(text_of(document) == "property cib-bootstrap-options: \\\n\tfencing-enabled=true\n");
}

TEST_CASE("crm: a location rule may use the syntax of pcs", "[crm]") {
  const auto document = read("primitive a Dummy\nlocation l a rule 1: x lt integer 1 and ( defined y or defined z )");
  CHECK(document.section("constraints").select_nodes(".//rule/rule/expression").size() == 2U);
}

TEST_CASE("crm: resource sets keep their boundaries and options", "[crm]") {
  const auto resources = read("primitive a Dummy\nprimitive b Dummy\nprimitive c Dummy\n");
  const std::string adjacent = "order o a ( b sequential=true ) c\n";
  const auto three_sets = read(adjacent, resources);
  CHECK(three_sets.section("constraints").select_nodes(".//resource_set").size() == 3U);
  CHECK(text_of(three_sets, {"o"}) == adjacent);

  const std::string any = "order o [ a b sequential=true ] c\n";
  const auto two_sets = read(any, resources);
  const auto first = xml::find(two_sets.configuration(), "resource_set");
  CHECK(first.attribute("sequential").as_bool(true));
  CHECK(std::string(first.attribute("require-all").value()) == "false");
  CHECK(text_of(two_sets, {"o"}) == any);

  const std::string with_kind =
      R"(xml <rsc_order id="o"><resource_set id="s" kind="Optional"><resource_ref id="a"/></resource_set></rsc_order>)";
  CHECK(text_of(read(with_kind, resources), {"o"}) == with_kind + "\n");
}

TEST_CASE("crm: xml statements for groups and defaults can be loaded again", "[crm]") {
  const std::string text =
      R"(xml <group id="g" description="two&#10;lines"><primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/><meta_attributes id="m" score="1"/></group>
clone c g
xml <rsc_defaults><meta_attributes id="r"><nvpair id="r1" name="a" value="&#10;"/></meta_attributes></rsc_defaults>
xml <op_defaults><meta_attributes id="o"><nvpair id="o1" name="a" value="&#10;"/></meta_attributes></op_defaults>
)";
  const auto document = read(text);
  CHECK(text_of(document) == text);
  CHECK(text_of(document, {"a"}) == "primitive a Dummy\n");
  CHECK(text_of(read(text, document)) == text);
  CHECK(text_of(read(text, read("primitive a Dummy"))) == text);
  CHECK(is_refused("xml <meta_attributes id=\"x\"/>", msg::crm::xml_section_unknown));
}

TEST_CASE("an agent is shown with its provider if its type alone would select another one") {
  const auto document = read("primitive disk ocf:heartbeat:drbd\nprimitive web ocf:heartbeat:nginx\n");
  const auto find_provider = [](const std::string& type) { return type == "drbd" ? "linbit" : "heartbeat"; };
  CHECK(crmsh::statements_text(document, crmsh::objects_of(document), {.find_provider = find_provider}) ==
        "primitive disk ocf:heartbeat:drbd\nprimitive web nginx\n");
}
