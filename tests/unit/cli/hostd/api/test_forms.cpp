// Tests for the forms of the web UI: editing constraints, applying remedies, and validation errors for each field.
#include <catch2/catch.hpp>

#include "cli/hostd/api/change_request.hpp"
#include "cli/hostd/api/constraints.hpp"
#include "tests/unit/cli/hostd/api/cluster.hpp"

using namespace relevo;
using namespace relevo::cli::hostd::api;
using nlohmann::json;
using test::today;

namespace {

Result<edit::AgentMetadata> address_agent(const edit::Agent&) {
  return edit::parse_metadata(
      R"(<resource-agent name="IPaddr2"><parameters><parameter name="ip" required="1"><content type="string"/></parameter>
<parameter name="cidr_netmask"><content type="integer"/></parameter><parameter name="lvs"><content type="boolean" default="false"/></parameter>
<parameter name="label" unique="1"><content type="string"/></parameter><parameter name="passwd"/></parameters></resource-agent>)");
}

auto intended(const json& body, const cib::Document& document) {
  const auto order = parse_change_request(body);
  REQUIRE(order);
  return plan_change(*order, document, {forecast::Conditions::of_file(today), address_agent, {}, {}});
}

constexpr const char* constraints =
    R"(<rsc_location id="l" rsc="VIP" node="nodo1.example.com" score="INFINITY" resource-discovery="always"/>
<rsc_colocation id="c" rsc="web" with-rsc="VIP" score="INFINITY"/><rsc_order id="order" first="VIP" then="web" score="0"/>
<rsc_location id="r" rsc="web"><rule id="rr" score="5"><expression id="re" attribute="#uname" operation="eq" value="a"/></rule></rsc_location>)";

}  // namespace

TEST_CASE("forms: editing a constraint preserves its ID and its other attributes", "[hostd_page]") {
  const auto document = test::cluster(constraints);
  const auto text_after = [&](const json& body) {
    const auto done = intended(body, document);
    INFO((done ? std::string() : done.error().message));
    REQUIRE(done);
    const auto changed =
        done->after.section("constraints").find_child_by_attribute("id", body["id"].get<std::string>().c_str());
    return std::pair(describe_constraint(changed)["text"].get<std::string>(), done->equivalent_command);
  };
  const auto place = text_after({{"do", "constraint"}, {"id", "l"}, {"node", "nodo2"}, {"score", "50"}});
  CHECK(place.first == "VIP prefers nodo2.example.com with score 50");
  CHECK(place.second ==
        R"(relevo cibadmin --modify --xml-text '<rsc_location id="l" node="nodo2.example.com" score="50"/>')");
  CHECK(text_after({{"do", "constraint"}, {"id", "c"}, {"score", "-7"}}).first ==
        "web does not run on the same node as VIP if possible (score -7)");
  CHECK(text_after({{"do", "constraint"}, {"id", "order"}, {"kind", "Serialize"}}).first ==
        "web starts after VIP (Serialize)");
  const auto moved = intended({{"do", "constraint"}, {"id", "l"}, {"score", "1"}}, document);
  REQUIRE(moved);
  CHECK(moved->after.text().find("resource-discovery=\"always\"") != std::string::npos);
}

TEST_CASE("forms: only the attributes that apply to a constraint can be edited", "[hostd_page]") {
  const auto document = test::cluster(constraints);
  CHECK(editable_attributes(document, "l") == json{{"node", "nodo1.example.com"}, {"score", "INFINITY"}});
  CHECK(editable_attributes(document, "c") == json{{"score", "INFINITY"}});
  CHECK(editable_attributes(document, "order") == json{{"kind", "Optional"}});
  CHECK(editable_attributes(document, "r").empty());
  CHECK(editable_attributes(document, "nothing").empty());
  for (const auto& [id, name] : {std::pair("r", "score"), {"order", "score"}, {"c", "kind"}, {"nothing", "score"}})
    CHECK_FALSE(intended({{"do", "constraint"}, {"id", id}, {name, "5"}}, document));
}

TEST_CASE("forms: the 'bring' remedy removes a ban, and is rejected for an offline node", "[hostd_page]") {
  const auto document = test::cluster(R"(<rsc_location id="l" rsc="VIP" node="nodo2.example.com" score="-INFINITY"/>)");
  const auto done = intended({{"do", "bring"}, {"resource", "VIP"}, {"node", "nodo2"}}, document);
  INFO((done ? std::string() : done.error().message));
  REQUIRE(done);
  CHECK(done->equivalent_command.find("relevo constraint ") == 0);
  CHECK(done->after.text().find("score=\"-INFINITY\"") == std::string::npos);
  auto text = test::cluster_text();
  const std::string there = R"(uname="nodo2.example.com" in_ccm="true" crmd="online")";
  text.replace(text.find(there), there.size(), R"(uname="nodo2.example.com" in_ccm="false" crmd="offline")");
  const auto gone = cib::Document::parse(text);
  REQUIRE(gone);
  CHECK_FALSE(intended({{"do", "bring"}, {"resource", "VIP"}, {"node", "nodo2"}}, *gone));
}

TEST_CASE("forms: an invalid value is reported for its field, and other errors are reported separately",
          "[hostd_page]") {
  const auto document = test::cluster(constraints);
  const auto said = [&](const json& body) {
    const auto done = intended(body, document);
    REQUIRE_FALSE(done);
    CHECK_FALSE(done.error().message.empty());
    return done.error();
  };
  const auto update = [](const json& parameters) {
    return json{{"do", "update"}, {"resource", "VIP"}, {"parameters", parameters}};
  };
  const auto types = said(update({{"ip", ""}, {"cidr_netmask", "wide"}, {"lvs", "maybe"}}));
  CHECK(types.fields["ip"]["id"] == "required");
  CHECK(types.fields["cidr_netmask"]["id"] == "integer");
  CHECK(types.fields["lvs"]["id"] == "boolean");
  CHECK(said(update({{"ip", "10.0.0.300"}})).fields["ip"]["text"] == "'10.0.0.300' is not an IPv4 or IPv6 address");
  const json score{{"do", "constraint"}, {"id", "l"}, {"score", "much"}};
  CHECK(said(score).fields.contains("score"));
  CHECK(said({{"do", "together"}, {"resource", "web"}, {"other", "VIP"}, {"score", "-5"}}).fields.contains("score"));
  const auto taken =
      said({{"do", "create"}, {"id", "web"}, {"agent", "ocf:heartbeat:IPaddr2"}, {"parameters", {{"ip", "10.0.0.7"}}}});
  CHECK(taken.fields["id"]["text"] == "'web' already exists");
  CHECK(taken.other_errors.empty());
  const auto meta = said({{"do", "meta"}, {"resource", "web"}, {"parameters", {{"is-managed", "perhaps"}}}});
  CHECK(meta.fields["is-managed"]["id"] == "boolean");
  const auto operation = [](const json& parameters) {
    return json{{"do", "operation"}, {"resource", "VIP"}, {"name", "monitor"}, {"parameters", parameters}};
  };
  const auto times = said(operation({{"interval", "10s"}, {"timeout", "soon"}}));
  CHECK(times.fields.size() == 1);
  CHECK(times.fields["timeout"]["id"] == "time");
  CHECK(said(operation({{"interval", "10s"}, {"on-fail", "explode"}})).fields.contains("on-fail"));
  CHECK(intended(operation({{"interval", "PT10S"}, {"timeout", "2min"}}), document));
  const auto unknown = said(update({{"color", "red"}}));
  CHECK(unknown.fields.empty());
  CHECK(unknown.other_errors.text().find("color") != std::string::npos);
}
