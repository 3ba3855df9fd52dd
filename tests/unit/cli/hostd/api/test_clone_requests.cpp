// Tests for change requests on clones: switchovers, roles and actions in constraints, and names of instances.
#include <catch2/catch.hpp>

#include "cli/hostd/api/constraints.hpp"
#include "cli/hostd/api/details.hpp"
#include "cli/hostd/api/preview.hpp"
#include "common/message/codes/clone_request.hpp"
#include "tests/unit/cli/hostd/api/cluster.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;

/// Returns the test cluster with `web` as a promotable clone, which is promoted on the first node.
/// `replica_score` is the agent's promotion score on the second node.
cib::Document database_cluster(const std::string& constraints = "", const std::string& replica_score = "5") {
  auto text = test::cluster_text(constraints);
  const auto replace = [&](const std::string& old, const std::string& now) {
    REQUIRE(text.find(old) != std::string::npos);
    text.replace(text.find(old), old.size(), now);
  };
  const std::string web = R"(<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>)";
  replace(web,
          R"(<clone id="web-clone">)" + web +
              R"(<meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes></clone>)");
  replace(test::operation("web", "start", 0, 2, "Dummy"), test::operation("web", "promote", 0, 2, "Dummy"));
  replace(test::record("web", "Dummy", false, 2), test::record("web", "Dummy", true, 2));
  // Without the digest of its parameters, the scheduler would restart each instance.
  const std::string no_parameters = R"(op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" )";
  for (const std::string key : {R"(operation_key="web_promote_0")", R"(operation_key="web_start_0")"})
    replace(key, no_parameters + key);
  for (const auto& [id, score] : {std::pair<std::string, std::string>("1", "10"), {"2", replica_score}})
    replace(fmt::format(R"(<lrm id="{}">)", id),
            fmt::format(R"(<transient_attributes id="{0}"><instance_attributes id="s{0}">
<nvpair id="s{0}-m" name="master-web" value="{1}"/></instance_attributes></transient_attributes><lrm id="{0}">)",
                        id, score));
  return cib::Document::parse(text).value();
}

Result<edit::AgentMetadata> no_metadata(const edit::Agent&) { return fail(verbatim("no agents")); }

auto plan_of(const json& body, const cib::Document& document) {
  return plan_change(parse_change_request(body).value(), document,
                     {forecast::Conditions::of_file(test::today), no_metadata, {}, {}});
}

json switchover_to(const std::string& node, const std::string& resource = "web-clone") {
  return {{"do", "switchover"}, {"resource", resource}, {"node", node}};
}

std::string promoted_location(const std::string& node, const std::string& score) {
  return fmt::format(R"(<rsc_location id="l" rsc="web-clone" role="Promoted" node="{}.example.com" score="{}"/>)", node,
                     score);
}

}  // namespace

TEST_CASE("switchover: the preview lists the demotion and the promotion for each name of the clone", "[hostd_page]") {
  const auto document = database_cluster();
  for (const auto* name : {"web-clone", "web", "web:0"}) {
    const auto request = switchover_to("nodo2", name);
    const auto planned = plan_of(request, document);
    REQUIRE(planned);
    CHECK(planned->equivalent_command == "relevo resource move web-clone nodo2 --promoted");
    CHECK(planned->warnings.empty());
    CHECK(planned->final_operations.at(0).verb == cib::Verb::remove);
    const auto preview = preview_of(parse_change_request(request).value(), document, *planned,
                                    forecast::Conditions::of_file(test::today), "")
                             .value();
    std::map<std::string, std::string> roles;
    INFO(preview.body["actions"]);
    for (const auto& action : preview.body["actions"]) roles[action["to"]] = action.value("role", "");
    CHECK(roles == decltype(roles){{"nodo1.example.com", "Unpromoted"}, {"nodo2.example.com", "Promoted"}});
    CHECK(preview.body["in_force"] == false);
  }
  CHECK(minimum_role({"switchover", json::object()}) == Role::operating);
}

TEST_CASE("switchover: an impossible target is refused, and a risky one has a warning", "[hostd_page]") {
  using namespace msg::clone_request;
  CHECK(plan_of(switchover_to("nodo2", "VIP"), database_cluster()).error().reason.is(switchover_not_promotable));
  CHECK(plan_of(switchover_to("nodo2"), database_cluster(promoted_location("nodo2", "-INFINITY")))
            .error()
            .reason.is(switchover_impossible));
  CHECK(plan_of(switchover_to("nodo2"), database_cluster("", "-1000"))->warnings.at(0).is(switchover_no_score));
  CHECK(plan_of(switchover_to("nodo2"), database_cluster(promoted_location("nodo1", "500")))
            ->warnings.at(0)
            .is(switchover_may_return));
  CHECK(plan_of({{"do", "move"}, {"resource", "web:1"}, {"node", "nodo2"}}, database_cluster())
            ->warnings.at(0)
            .is(move_has_instance));
}

TEST_CASE("constraint request: a resource in a clone stands for the clone", "[hostd_page]") {
  const auto document = database_cluster();
  const auto planned = plan_of({{"do", "prefer"}, {"resource", "web:0"}, {"node", "nodo2"}}, document);
  REQUIRE(planned);
  CHECK(planned->equivalent_command == "relevo constraint location web-clone prefers nodo2=INFINITY");
  CHECK(planned->warnings.at(0).is(msg::clone_request::applies_to_clone));
  CHECK(plan_of({{"do", "after"}, {"resource", "web:0"}, {"other", "web-clone"}}, document)
            .error()
            .reason.is(msg::clone_request::same_clone));
  CHECK(settings_of(document, "web:1", no_metadata).value()["clone"] == "web-clone");
}

TEST_CASE("constraint request: a role or an action must fit its resource", "[hostd_page]") {
  const auto document = database_cluster();
  const std::vector<std::pair<json, std::string>> cases{
      {{{"do", "prefer"}, {"resource", "VIP"}, {"node", "nodo1"}, {"role", "Promoted"}}, "role"},
      {{{"do", "prefer"}, {"resource", "web"}, {"node", "nodo1"}, {"role", "Unpromoted"}}, "role"},
      {{{"do", "together"}, {"resource", "web"}, {"other", "VIP"}, {"other_role", "Promoted"}}, "other_role"},
      {{{"do", "apart"}, {"resource", "web"}, {"other", "VIP"}, {"role", "primary"}}, "role"},
      {{{"do", "after"}, {"resource", "VIP"}, {"other", "web"}, {"action", "promote"}}, "action"}};
  for (const auto& [request, member] : cases) {
    INFO(request);
    const auto planned = plan_of(request, document);
    REQUIRE_FALSE(planned);
    CHECK(planned.error().fields.contains(member));
  }
}

TEST_CASE("constraint request: a location replaces only the constraint for the same role", "[hostd_page]") {
  const auto document = database_cluster(promoted_location("nodo2", "50"));
  json request{{"do", "prefer"}, {"resource", "web-clone"}, {"node", "nodo2"}, {"score", "7"}};
  const auto locations = [&] {
    const auto planned = plan_of(request, document);
    std::vector<std::string> texts;
    for (const auto& one : planned.value().after.section("constraints").children())
      texts.push_back(describe_constraint(one)["text"]);
    return texts;
  };
  CHECK(locations() == std::vector<std::string>{"web-clone (Promoted) prefers nodo2.example.com with score 50",
                                                "web-clone prefers nodo2.example.com with score 7"});
  request["role"] = "Promoted";
  CHECK(locations() == std::vector<std::string>{"web-clone (Promoted) prefers nodo2.example.com with score 7"});
}

TEST_CASE("constraint request: roles and actions are described and can be edited", "[hostd_page]") {
  const auto document = database_cluster(
      R"(<rsc_colocation id="c" rsc="VIP" with-rsc="web-clone" with-rsc-role="Master" score="INFINITY"/>
<rsc_order id="order" first="web-clone" then="VIP"/>)");
  CHECK(describe_constraint(document.section("constraints").first_child())["values"]["other_role"] == "Promoted");
  CHECK(editable_attributes(document, "c") == json{{"score", "INFINITY"}, {"other_role", "Promoted"}});
  // Without an explicit then-action, the edit would also change the action of VIP.
  const auto planned = plan_of({{"do", "constraint"}, {"id", "order"}, {"other_action", "promote"}}, document);
  REQUIRE(planned);
  CHECK(describe_constraint(planned->after.section("constraints").child("rsc_order"))["text"] ==
        "promote web-clone, then start VIP");
  CHECK_FALSE(plan_of({{"do", "constraint"}, {"id", "order"}, {"action", "promote"}}, document));
  CHECK_FALSE(plan_of({{"do", "constraint"}, {"id", "c"}, {"other_role", "Stopped"}}, document));
}

}  // namespace relevo::cli::hostd::api
