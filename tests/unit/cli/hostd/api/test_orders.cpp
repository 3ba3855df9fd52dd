// Tests for the change requests of the web UI: their validation, their effect on the CIB, and their previews.
#include <algorithm>
#include <catch2/catch.hpp>

#include "cli/hostd/api/preview.hpp"
#include "common/io/child.hpp"
#include "tests/unit/cli/hostd/api/cluster.hpp"

using namespace relevo;
using namespace relevo::cli::hostd;
using namespace relevo::cli::hostd::api;
using nlohmann::json;
using test::today;

namespace {

Result<edit::AgentMetadata> no_agent(const edit::Agent&) { return fail(verbatim("no agents here")); }

struct Planned {
  PlannedChange intention;
  Preview preview;
};

Result<Planned> planned(const json& body, const cib::Document& document) {
  const auto order = parse_change_request(body);
  if (!order) return pass(order.error());
  auto intention = plan_change(*order, document, {forecast::Conditions::of_file(today), no_agent, {}, {}});
  if (!intention) return pass(intention.error());
  auto preview = preview_of(*order, document, *intention, forecast::Conditions::of_file(today), "172.31.0.100");
  if (!preview) return pass(preview.error());
  return Planned{std::move(*intention), std::move(*preview)};
}

}  // namespace

TEST_CASE("change request: an unknown action or a missing, unknown or non-string member is rejected", "[hostd_page]") {
  CHECK(parse_change_request({{"do", "standby"}, {"node", "nodo1"}, {"digest", "x"}}));
  for (const auto& wrong :
       {json{{"node", "nodo1"}}, json{{"do", "dance"}}, json{{"do", "standby"}}, json{{"do", "standby"}, {"node", 1}},
        json{{"do", "standby"}, {"node", "nodo1"}, {"force", "yes"}},
        json{{"do", "update"}, {"resource", "VIP"}, {"parameters", {{"ip", 1}}}}}) {
    INFO(wrong.dump());
    CHECK_FALSE(parse_change_request(wrong));
  }
}

TEST_CASE("change request: configuration changes and fencing require the administrator role", "[hostd_page]") {
  for (const auto* what :
       {"standby", "unstandby", "maintenance", "unmaintenance", "move", "ban", "clear", "cleanup", "enable", "disable"})
    CHECK(minimum_role({what, json::object()}) == Role::operating);
  for (const auto* what : {"create", "update", "meta", "operation", "delete", "prefer", "together", "apart", "after",
                           "bring", "constraint", "constraint_delete", "property", "undo", "fence", "fence_confirm"})
    CHECK(minimum_role({what, json::object()}) == Role::admin);
  CHECK(minimum_role({"dance", json::object()}) == Role::admin);
}

TEST_CASE("change request: private and password parameters are marked as secret and hidden in the equivalent command",
          "[hostd_page]") {
  const auto agent = [](const edit::Agent&) {
    return edit::parse_metadata(
        R"(<resource-agent name="Dummy"><parameters><parameter name="ip"/><parameter name="passwd"/><parameter name="seed" private="1"/></parameters></resource-agent>)");
  };
  const auto intention = [&](const char* parameter) {
    const auto order =
        parse_change_request({{"do", "update"}, {"resource", "VIP"}, {"parameters", {{parameter, "10.0.0.7"}}}});
    REQUIRE(order);
    auto made = plan_change(*order, test::cluster(), {forecast::Conditions::of_file(today), agent, {}, {}});
    INFO((made ? "" : made.error().message));
    REQUIRE(made);
    return std::move(*made);
  };
  for (const auto* parameter : {"seed", "passwd"}) {
    CHECK(intention(parameter).writes_secret);
    CHECK(intention(parameter).equivalent_command == fmt::format("relevo resource update VIP {}=...", parameter));
  }
  CHECK_FALSE(intention("ip").writes_secret);
}

TEST_CASE("change request: shell metacharacters are preserved in the CIB and by the equivalent command",
          "[hostd_page]") {
  for (const std::string text :
       {"$(id)", "`id`", "it's \"5\"", "two\nlines", "-rf", "a; b & c | d > e", "* ? ~ #", "%s \\n", "$HOME", "!!"}) {
    const auto order = parse_change_request({{"do", "update"}, {"resource", "VIP"}, {"parameters", {{"label", text}}}});
    REQUIRE(order);
    const auto agent = [](const edit::Agent&) {
      return edit::parse_metadata(
          R"(<resource-agent name="IPaddr2"><parameters><parameter name="label"/></parameters></resource-agent>)");
    };
    const auto made = plan_change(*order, test::cluster(), {forecast::Conditions::of_file(today), agent, {}, {}});
    INFO(text << (made ? "" : made.error().message));
    REQUIRE(made);
    const auto after = cib::Document::parse(made->after.text());
    REQUIRE(after);
    const auto pair = after->root().find_node([](const pugi::xml_node& node) {
      return std::string_view(node.name()) == "nvpair" && std::string_view(node.attribute("name").value()) == "label";
    });
    CHECK(pair.attribute("value").value() == text);
    io::ChildSpec shell;
    shell.program = "/bin/sh";
    shell.arguments = {"-c", "set -- " + made->equivalent_command + "; printf '%s' \"$5\""};
    CHECK(io::run_and_wait(shell).out == "label=" + text);
  }
}

TEST_CASE("change request: meta attributes and operations can be changed", "[hostd_page]") {
  const auto document = test::cluster();
  const auto done =
      planned({{"do", "meta"}, {"resource", "web"}, {"parameters", {{"resource-stickiness", "7"}, {"priority", ""}}}},
              document);
  REQUIRE(done);
  CHECK(done->preview.body["same_as"] == "relevo resource meta web priority= resource-stickiness=7");
  CHECK(done->intention.after.text().find(R"(name="resource-stickiness" value="7")") != std::string::npos);
  const auto asked = planned({{"do", "operation"},
                              {"resource", "web"},
                              {"name", "monitor"},
                              {"parameters", {{"interval", "7s"}, {"timeout", "9s"}}}},
                             document);
  REQUIRE(asked);
  CHECK(asked->preview.body["same_as"] == "relevo resource update web op monitor interval=7s timeout=9s");
  CHECK(asked->intention.after.text().find(R"(interval="7s")") != std::string::npos);
  CHECK_FALSE(planned({{"do", "meta"}, {"resource", "nothing"}, {"parameters", {{"priority", "1"}}}}, document));
}

TEST_CASE("change request: a standby preview lists moves and downtime, and warns that the web UI's address moves",
          "[hostd_page]") {
  const auto document = test::cluster();
  const auto done = planned({{"do", "standby"}, {"node", "nodo1"}}, document);
  REQUIRE(done);
  const auto& answer = done->preview.body;
  INFO(answer.dump(2));
  REQUIRE(answer["actions"].size() == 2);
  CHECK(answer["actions"][0]["resource"] == "VIP");
  CHECK(answer["actions"][0]["from"] == "nodo1.example.com");
  CHECK(answer["actions"][0]["to"] == "nodo2.example.com");
  CHECK(answer["actions"][0]["about_ms"] == 80);
  CHECK(answer["warnings"][0]["id"] == "page_moves");
  CHECK(answer["warnings"][1]["id"] == "no_spare");
  CHECK(answer["warnings"][1]["values"]["node"] == "nodo2.example.com");
  CHECK(answer["same_as"] == "relevo node standby nodo1");
  CHECK(answer["confirm_name"] == "");
  CHECK(answer["version"] == "0.7.3");
}

TEST_CASE("change request: standby requires typing the node name if a resource cannot fail over", "[hostd_page]") {
  const auto document = test::cluster(R"(<rsc_location id="l" rsc="VIP" node="nodo2.example.com" score="-INFINITY"/>)");
  const auto done = planned({{"do", "standby"}, {"node", "nodo1"}}, document);
  REQUIRE(done);
  INFO(done->preview.body.dump(2));
  CHECK(done->preview.body["confirm_name"] == "nodo1");
}

TEST_CASE("change request: fencing and confirming fencing require typing the node name, and preview the failover",
          "[hostd_page]") {
  const auto without_device = planned({{"do", "fence"}, {"node", "nodo1"}}, test::cluster());
  REQUIRE(without_device);
  CHECK(without_device->preview.body.dump().find("forecast.fence_fails") != std::string::npos);
  auto text = test::cluster_text();
  text.insert(text.find("</resources>"), R"(<primitive id="power" class="stonith" type="fence_x">
    <instance_attributes id="p"><nvpair id="p-h" name="pcmk_host_list" value="nodo1.example.com"/></instance_attributes>
    </primitive>)");
  for (const auto* what : {"fence", "fence_confirm"}) {
    const json order{{"do", what}, {"node", "nodo1"}};
    CHECK(minimum_role(*parse_change_request(order)) == Role::admin);
    const auto done = planned(order, cib::Document::parse(text).value());
    REQUIRE(done);
    INFO(done->preview.body.dump(2));
    CHECK(done->intention.node == "nodo1.example.com");
    CHECK(done->intention.operations.empty());
    CHECK(done->preview.body["confirm_name"] == "nodo1");
    CHECK(done->preview.body["actions"].size() == 3);  // the third one starts the device
    for (const auto& action : done->preview.body["actions"]) CHECK(action["to"] == "nodo2.example.com");
    CHECK(done->preview.body["in_force"] == false);
    CHECK_FALSE(planned({{"do", what}, {"node", "nodo9"}}, test::cluster()));
  }
}

TEST_CASE("change request: the preview distinguishes a change that is already in effect from one that moves nothing",
          "[hostd_page]") {
  const json standby{{"do", "standby"}, {"node", "nodo2"}};
  const auto first = planned(standby, test::cluster());
  REQUIRE(first);
  CHECK(first->preview.body["actions"].empty());
  CHECK(first->preview.body["in_force"] == false);
  const auto again = planned(standby, first->intention.after);
  REQUIRE(again);
  CHECK(again->preview.body["in_force"] == true);
  const auto cleaned = planned({{"do", "cleanup"}, {"resource", "VIP"}}, test::cluster());
  REQUIRE(cleaned);
  CHECK(cleaned->preview.body["in_force"] == true);
}

TEST_CASE("change request: stopping one of two clone instances does not require typing the node name", "[hostd_page]") {
  auto text = test::cluster_text();
  const std::string web = R"(<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>)";
  text.replace(text.find(web), web.size(), "<clone id=\"webs\">" + web + "</clone>");
  const auto stopped = test::record("web", "Dummy", false, 2), started = test::record("web", "Dummy", true, 2);
  text.replace(text.find(stopped), stopped.size(), started);
  const auto document = cib::Document::parse(text);
  REQUIRE(document);
  const auto done = planned({{"do", "standby"}, {"node", "nodo1"}}, *document);
  REQUIRE(done);
  INFO(done->preview.body.dump(2));
  CHECK(done->preview.body["actions"].size() == 2);
  CHECK(done->preview.body["confirm_name"] == "");
}

TEST_CASE("change request: identical plans have the same digest, and different plans do not", "[hostd_page]") {
  const json standby{{"do", "standby"}, {"node", "nodo1"}};
  const auto one = planned(standby, test::cluster()), again = planned(standby, test::cluster());
  const auto other =
      planned(standby, test::cluster(R"(<rsc_location id="l" rsc="web" node="nodo2.example.com" score="-INFINITY"/>)"));
  REQUIRE((one && again && other));
  CHECK(one->preview.digest == again->preview.digest);
  CHECK(one->preview.digest != other->preview.digest);
}

TEST_CASE("change request: a move removes its temporary constraint, and is rejected if the resource would move back",
          "[hostd_page]") {
  const auto document = test::cluster();
  const json move{{"do", "move"}, {"resource", "VIP"}, {"node", "nodo2"}};
  const auto done = planned(move, document);
  REQUIRE(done);
  CHECK(done->intention.procedure);
  CHECK(done->preview.body["actions"][0]["to"] == "nodo2.example.com");
  const auto& rest = done->intention.final_operations;
  REQUIRE(rest.size() == 1);
  CHECK(rest[0].xml.find("cli-prefer-VIP") != std::string::npos);

  const auto bound = test::cluster(R"(<rsc_location id="l" rsc="VIP" node="nodo1.example.com" score="INFINITY"/>)");
  const auto refused = planned(move, bound);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("Nothing was changed") != std::string::npos);
}

TEST_CASE("change request: the preview of a restart warns if the resource starts on another node", "[hostd_page]") {
  const auto warns = [](const char* node) {
    const auto preference = fmt::format(R"(<rsc_location id="p" rsc="web" node="{}.example.com" score="1"/>)", node);
    const auto restart = planned({{"do", "restart"}, {"resource", "web"}}, test::cluster(preference)).value();
    return restart.preview.body["said"].dump().find("prediction.later_action") != std::string::npos;
  };
  CHECK_FALSE(warns("nodo1"));
  CHECK(warns("nodo2"));
}

TEST_CASE("change request: the preview warns if a new constraint contradicts an existing one", "[hostd_page]") {
  const auto said = [](const json& order, const char* constraint) {
    const auto document = test::cluster(constraint);
    const auto done = planned(order, document);
    REQUIRE(done);
    INFO(done->preview.body.dump(2));
    const auto& warnings = done->preview.body["warnings"];
    return std::any_of(warnings.begin(), warnings.end(), [](const json& one) { return one["id"] == "contradiction"; });
  };
  const json together{{"do", "together"}, {"resource", "web"}, {"other", "VIP"}};
  CHECK_FALSE(said(together, ""));
  CHECK(said(together, R"(<rsc_colocation id="c" rsc="VIP" with-rsc="web" score="-INFINITY"/>)"));
  const auto* first = R"(<rsc_order id="order" first="web" then="VIP"/>)";
  CHECK(said({{"do", "after"}, {"resource", "web"}, {"other", "VIP"}}, first));
  CHECK_FALSE(said({{"do", "apart"}, {"resource", "web"}, {"other", "VIP"}}, first));
}

TEST_CASE("change request: colocation and order constraints are created with an equivalent command", "[hostd_page]") {
  const auto made = [](const char* how) {
    const auto done = planned({{"do", how}, {"resource", "web"}, {"other", "VIP"}}, test::cluster());
    REQUIRE(done);
    REQUIRE(done->intention.operations.size() == 1);
    return std::pair(done->intention.operations[0].xml, done->intention.equivalent_command);
  };
  CHECK(made("together").second == "relevo constraint colocation add web with VIP INFINITY");
  CHECK(made("apart").second == "relevo constraint colocation add web with VIP -INFINITY");
  CHECK(made("apart").first.find("score=\"-INFINITY\"") != std::string::npos);
  CHECK(made("after").second == "relevo constraint order VIP then web");
  CHECK(made("after").first.find("first=\"VIP\"") != std::string::npos);
  const auto loose =
      planned({{"do", "after"}, {"resource", "web"}, {"other", "VIP"}, {"kind", "Optional"}}, test::cluster());
  REQUIRE(loose);
  CHECK(loose->intention.equivalent_command == "relevo constraint order VIP then web kind=Optional");
  const auto near =
      planned({{"do", "together"}, {"resource", "web"}, {"other", "VIP"}, {"score", "5"}}, test::cluster());
  REQUIRE(near);
  CHECK(near->intention.equivalent_command == "relevo constraint colocation add web with VIP 5");
  CHECK_FALSE(planned({{"do", "after"}, {"resource", "web"}, {"other", "nothing"}}, test::cluster()));
}

TEST_CASE("change request: creating a fence device is equivalent to 'relevo stonith create'", "[hostd_page]") {
  const auto order = parse_change_request({{"do", "create"},
                                           {"id", "power"},
                                           {"agent", "stonith:fence_ipmilan"},
                                           {"parameters", {{"ip", "10.0.0.9"}, {"password", "x"}}}});
  const auto any_agent = [](const edit::Agent&) -> Result<edit::AgentMetadata> {
    edit::AgentMetadata facts;
    facts.parameters.resize(2);
    facts.parameters[0].name = "ip";
    facts.parameters[1].name = "password";
    return facts;
  };
  auto document = test::cluster();
  const auto made = plan_change(*order, document, {forecast::Conditions::of_file(today), any_agent, {}, {}});
  INFO((made ? std::string() : made.error().message));
  REQUIRE(made);
  CHECK(made->equivalent_command == "relevo stonith create power fence_ipmilan ip=10.0.0.9 password=...");
  CHECK(made->operations.at(0).xml.find("class=\"stonith\"") != std::string::npos);
}

TEST_CASE("change request: the preview warns if the web UI's certificate does not cover a new address",
          "[hostd_page]") {
  const auto agent = [](const edit::Agent&) {
    return edit::parse_metadata(
        R"(<resource-agent name="IPaddr2"><parameters><parameter name="ip" required="1"/></parameters></resource-agent>)");
  };
  const auto document = test::cluster();
  const auto told = [&](const json& body, const std::vector<std::string>& certified) {
    const auto order = parse_change_request(body);
    REQUIRE(order);
    const auto intention = plan_change(*order, document, {forecast::Conditions::of_file(today), agent, {}, {}});
    REQUIRE(intention);
    const auto preview =
        preview_of(*order, document, *intention, forecast::Conditions::of_file(today), "172.31.0.100", certified);
    REQUIRE(preview);
    const auto& warnings = preview->body["warnings"];
    return std::count_if(warnings.begin(), warnings.end(), [](const json& one) {
      return one["id"] == "uncertified" && one["values"]["address"] == "10.0.0.7";
    });
  };
  const json create{
      {"do", "create"}, {"id", "new"}, {"agent", "ocf:heartbeat:IPaddr2"}, {"parameters", {{"ip", "10.0.0.7"}}}};
  CHECK(told(create, {"nodo1"}) == 1);
  CHECK(told(create, {"10.0.0.7", "nodo1"}) == 0);
  CHECK(told(create, {}) == 0);  // no warning for an administrator's certificate
  CHECK(told({{"do", "disable"}, {"resource", "VIP"}}, {"nodo1"}) == 0);
}

TEST_CASE("change request: the error for an unknown property does not suggest --force", "[hostd_page]") {
  const auto refused = planned({{"do", "property"}, {"name", "no-such-option"}, {"value", "1"}}, test::cluster());
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("no-such-option") != std::string::npos);
  CHECK(refused.error().message.find("--force") == std::string::npos);
}

TEST_CASE("change request: a running resource is stopped before it is deleted", "[hostd_page]") {
  const auto document = test::cluster();
  const json removal{{"do", "delete"}, {"resource", "web"}};
  const auto done = planned(removal, document);
  REQUIRE(done);
  REQUIRE(done->intention.operations.size() == 1);
  CHECK(done->intention.operations[0].xml.find("target-role") != std::string::npos);
  CHECK(done->intention.final_operations.at(0).verb == cib::Verb::remove);
}

TEST_CASE("change request: the name of a clone instance stands for its resource", "[hostd_page]") {
  const auto cloned = planned({{"do", "clone"}, {"resource", "web"}}, test::cluster());
  REQUIRE(cloned);
  const auto& document = cloned->intention.after;
  for (const std::string action : {"restart", "disable", "cleanup", "delete"}) {
    const auto done = planned({{"do", action}, {"resource", "web:0"}}, document);
    REQUIRE(done);
    CHECK(done->intention.resource == "web");
    CHECK(done->preview.body["same_as"] == "relevo resource " + action + " web");
  }
  CHECK_FALSE(planned({{"do", "delete"}, {"resource", "VIP:0"}}, document));
}

TEST_CASE("change request: a property value is stored verbatim and quoted in the equivalent command", "[hostd_page]") {
  const std::string odd = "-$(reboot) 'x' \"y\"\n";
  const auto done = planned({{"do", "property"}, {"name", "cluster-name"}, {"value", odd}}, test::cluster());
  REQUIRE(done);
  CHECK(done->intention.after.text().find("-$(reboot) 'x' &quot;y&quot;") != std::string::npos);
  CHECK(done->preview.body["same_as"] == "relevo property set cluster-name='-$(reboot) '\\''x'\\'' \"y\"\n'");
}

TEST_CASE("change request: arbitrary strings produce either a valid CIB or an error message", "[hostd_page]") {
  const auto document = test::cluster(R"(<rsc_location id="l" rsc="VIP" node="nodo1.example.com" score="5"/>)");
  const std::vector<std::string> texts{"VIP",
                                       "nodo1",
                                       "nodo2.example.com",
                                       "l",
                                       "",
                                       " ",
                                       "INFINITY",
                                       "-5",
                                       "'",
                                       "<x/>",
                                       "a:b",
                                       "ocf:heartbeat:Dummy",
                                       "../../etc/passwd",
                                       std::string(5000, 'x'),
                                       "\x01",
                                       "\xff"};
  const std::vector<std::vector<std::string>> orders{{"standby", "node"},
                                                     {"unstandby", "node"},
                                                     {"maintenance", "node"},
                                                     {"move", "resource", "node"},
                                                     {"ban", "resource", "node"},
                                                     {"clear", "resource"},
                                                     {"cleanup", "resource"},
                                                     {"enable", "resource"},
                                                     {"disable", "resource"},
                                                     {"create", "id", "agent", "group"},
                                                     {"update", "resource"},
                                                     {"delete", "resource"},
                                                     {"prefer", "resource", "node", "score"},
                                                     {"constraint", "id", "node", "score"},
                                                     {"constraint_delete", "id"},
                                                     {"property", "name", "value"},
                                                     {"undo"}};
  std::size_t planned_well = 0;
  for (const auto& order : orders)
    for (std::size_t i = 0; i < texts.size(); ++i) {
      json body{{"do", order[0]}};
      for (std::size_t member = 1; member < order.size(); ++member)
        body[order[member]] = texts[(i + member * i / 3) % texts.size()];
      if (order[0] == "update") body["parameters"] = {{texts[(i + 5) % 13], texts[i]}};
      const auto done = planned(body, document);
      if (!done) {
        CHECK_FALSE(done.error().message.empty());
        continue;
      }
      ++planned_well;
      CHECK(cib::validate(done->intention.after));
    }
  CHECK(planned_well > 20);
}

TEST_CASE("change request: a malformed fence agent name is rejected", "[hostd_page]") {
  for (const auto* agent : {"stonith:stonith:fence_x", "stonith:stonith:", "stonith:"}) {
    INFO(agent);
    CHECK_FALSE(planned({{"do", "create"}, {"id", "x"}, {"agent", agent}}, test::cluster()));
  }
}
