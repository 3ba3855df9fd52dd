// Tests for API tokens, idempotency keys, the OpenAPI document and the settings routes.
#include <catch2/catch.hpp>

#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/schema/openapi.hpp"
#include "tests/unit/cli/hostd/api/world.hpp"

namespace relevo::cli::hostd {
namespace {

using nlohmann::json;
using test::World;

std::string new_admin_token(World& world, const std::string& name) {
  return create_api_token(world.book, world.surroundings().write, {name, Role::admin, "root"}, {}).value();
}

io::HttpRequest with_header(io::HttpRequest request, const std::string& name, const std::string& value) {
  request.headers.emplace_back(name, value);
  return request;
}

/// Plans and applies a change, and returns its equivalent command.
std::string apply_and_wait(World& world, json change) {
  const auto login = world.log_in("ana");
  const auto plan = json::parse(world.post("plan", change, login).body);
  INFO(plan);
  change["digest"] = plan.at("digest");
  REQUIRE(world.post("apply?wait=20", change, login).status == 200);
  return plan.at("same_as");
}

/// One host that receives requests with idempotency keys.
struct KeyedHost {
  World world;
  DaemonServices services = world.surroundings();
  api::IdempotentRequests requests{services};
  io::HttpResponse result = api::json_response({{"version", "1"}}), received;
  int executions = 0;

  void send(const std::string& key, const std::string& owner = "ana") {
    requests.run(owner, with_header({}, "idempotency-key", key),
                 {[this](io::HttpResponse response) { received = std::move(response); }, {}, {}, {}},
                 [this](const api::ResponseChannel& channel) {
                   ++executions;
                   channel.answer(result);
                 });
  }
};

}  // namespace

TEST_CASE("API tokens: a lifetime is a bounded duration or 'never'", "[hostd_page]") {
  CHECK(parse_token_expiry("90d", {5})->seconds == 7'776'005);
  CHECK(parse_token_expiry("2h", {5})->seconds == 7205);
  CHECK(parse_token_expiry("never", {5})->seconds == 0);
  for (const auto* text : {"", "d", "0", "0d", "-1d", "3651d", "999999999999999d", "soon"})
    CHECK_FALSE(parse_token_expiry(text, {5}));
}

TEST_CASE("API tokens: an invalid name, a duplicate name and a missing role are refused", "[hostd_page]") {
  World world;
  new_admin_token(world, "ci");
  const auto write = world.surroundings().write;
  for (const auto* name : {"ci", "", "-x", "a b", "a\nb"})
    CHECK_FALSE(create_api_token(world.book, write, {name, Role::viewer, "root"}, {}));
  CHECK_FALSE(create_api_token(world.book, write, {"other", Role::none, "root"}, {}));
}

TEST_CASE("API tokens: neither a use on a disconnected host nor a reused name restores a token", "[hostd_page]") {
  World one, two;
  const auto request = with_header(one.request("me", {}), "authorization", "bearer " + new_admin_token(one, "ci"));
  two.book.merge(one.book);
  REQUIRE(revoke_api_token(one.book, one.surroundings().write, "ci"));
  new_admin_token(one, "ci");
  CHECK(two.send(request).status == 200);
  one.book.merge(two.book);
  two.book.merge(one.book);
  CHECK(one.send(request).status == 401);
  CHECK(two.send(request).status == 401);
}

TEST_CASE("API tokens: an invalid token does not fall back to the session", "[hostd_page]") {
  World world;
  const auto request = world.request("me", {}, world.log_in("ana"));
  CHECK(world.send(with_header(request, "authorization", "Bearer wrong")).status == 401);
  CHECK(world.send(with_header(request, "authorization", "Basic for-a-proxy")).status == 200);
}

TEST_CASE("idempotency: a key is executed once for each owner, unless the refusal was temporary", "[hostd_page]") {
  KeyedHost host;
  for (const auto* owner : {"ana", "ana", "olga"}) host.send("a", owner);
  CHECK(host.executions == 2);
  for (const auto kind : {ErrorKind::no_quorum, ErrorKind::timeout, ErrorKind::failed}) {
    host.result = api::error_response(Error{verbatim("refused"), kind});
    host.send("b");
  }
  CHECK(host.executions == 4);
  CHECK(json::parse(host.received.body)["error"]["id"] == "timeout");
}

TEST_CASE("idempotency: a host that learns of another claim during the exchange does not execute", "[hostd_page]") {
  KeyedHost one, two;
  two.services.host_key = "second";
  two.services.synchronize = [&](const auto& done) {
    two.world.book.merge(one.world.book);
    done();
  };
  one.send("a");
  two.send("a");
  two.send("a");
  CHECK(two.executions == 0);
  CHECK(two.received.body == one.received.body);
}

TEST_CASE("idempotency: the records are bounded, and only an expired one is dropped", "[hostd_page]") {
  KeyedHost host;
  host.result = api::json_response({{"version", "1"}, {"actions", std::vector<int>(9000)}});
  host.send("large");
  host.result = api::json_response({{"text", std::string(8000, 'x')}});
  for (int i = 0; i < 20; ++i) host.send(std::to_string(i));
  CHECK(host.received.status == 429);
  host.send("large");
  CHECK(json::parse(host.received.body) == json{{"version", "1"}, {"actions", json::array()}, {"truncated", true}});
  auto records = host.world.book.get("api-requests/key");
  for (auto& record : records) record["until"] = 1;
  host.services.write("api-requests/key", records);
  host.send("large");
  CHECK(host.received.body == host.result.body);
  CHECK(host.world.book.get("api-requests/key").size() == 1);
}

TEST_CASE("OpenAPI: every reference resolves, and every route has its own operation ID", "[hostd_page]") {
  const auto document = json::parse(api::openapi_document()), flat = document.flatten();
  std::set<std::string> ids;
  for (const auto& [path, value] : flat.items()) {
    if (path.ends_with("/$ref")) CHECK(document.contains(json::json_pointer(value.get<std::string>().substr(1))));
    if (path.ends_with("/operationId")) ids.insert(value.get<std::string>());
  }
  CHECK(ids.size() == api::routes().size());
}

TEST_CASE("router: a restart restores the previous target-role", "[hostd_page]") {
  World world;
  apply_and_wait(world, {{"do", "meta"}, {"resource", "web"}, {"parameters", {{"target-role", "Started"}}}});
  // The fake resource manager runs no actions, so the test records the stop and the start.
  world.manager->before_idle = [&document = world.manager->document] {
    const bool is_disabled = document.root().select_node("//nvpair[@name='target-role'][@value='Stopped']");
    const auto entry = document.root().select_node("//node_state[@id='1']//lrm_rsc_op[@id='web_last_0']").node();
    entry.attribute("operation").set_value(is_disabled ? "stop" : "start");
  };
  apply_and_wait(world, {{"do", "restart"}, {"resource", "web"}});
  CHECK(world.manager->changes.size() == 3);
  CHECK(world.manager->document.root().select_node("//nvpair[@name='target-role'][@value='Started']"));
}

TEST_CASE("router: a restart, a move or a deletion that has no effect is reverted and reported as incomplete",
          "[hostd_page]") {
  for (auto change : {json{{"do", "restart"}, {"resource", "web"}}, json{{"do", "delete"}, {"resource", "web"}},
                      json{{"do", "move"}, {"resource", "web"}, {"node", "nodo2"}}}) {
    World world;
    const auto login = world.log_in("ana");
    change["digest"] = json::parse(world.post("plan", change, login).body).at("digest");
    const auto answer = world.post("apply?wait=20", change, login);
    CHECK(answer.status == 202);
    CHECK(json::parse(answer.body)["settled"] == false);
    CHECK(world.manager->changes.size() == 2);
    CHECK_FALSE(world.manager->document.root().select_node("//nvpair[@name='target-role'] | //rsc_location"));
  }
}

TEST_CASE("router: fencing levels and properties can be changed and listed", "[hostd_page]") {
  World world;
  const auto login = world.log_in("vera");
  auto text = test::cluster_text();
  text.insert(text.find("</resources>"), R"(<primitive id="pdu" class="stonith" type="fence_dummy"/>)");
  world.manager->document = cib::Document::parse(text).value();
  apply_and_wait(world, {{"do", "level_add"}, {"level", "2"}, {"target", "attrib%site=a"}, {"devices", "pdu"}});
  const auto fencing = json::parse(world.get("fencing", login).body);
  CHECK(fencing["devices"].at(0)["agent"] == "stonith:fence_dummy");
  CHECK(world.post("plan", {{"do", "level_delete"}, {"id", "missing"}}, login).status == 400);
  CHECK(apply_and_wait(world, {{"do", "level_delete"}, {"id", fencing["levels"].at(0)["id"]}}) ==
        "relevo stonith level delete 2 target attrib%site=a stonith pdu");
  CHECK(json::parse(world.get("fencing", login).body)["levels"].empty());
  apply_and_wait(world, {{"do", "properties"}, {"parameters", {{"batch-limit", "17"}}}});
  CHECK(world.get("properties", login).body.find(R"("value":"17")") != std::string::npos);
}

TEST_CASE("router: the equivalent command omits the members that a request omits", "[hostd_page]") {
  World world;
  CHECK(apply_and_wait(world, {{"do", "alert_create"}, {"path", "/bin/true"}, {"id", "mail"}}) ==
        "relevo alert create path=/bin/true id=mail");
}

}  // namespace relevo::cli::hostd
