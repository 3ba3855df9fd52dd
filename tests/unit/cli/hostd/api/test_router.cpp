// Tests for the HTTP API of the web UI: logins, sessions, roles, configuration changes and the event stream.
#include <catch2/catch.hpp>
#include <future>

#include "cli/hostd/api/routes.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/event.hpp"
#include "tests/unit/cli/hostd/api/world.hpp"

using namespace relevo;
using namespace relevo::test;
namespace page = relevo::cli::hostd::api;

namespace {

std::string id_of(const io::HttpResponse& answer) {
  const auto body = json::parse(answer.body, nullptr, false);
  return body.is_object() && body.contains("error") ? body["error"]["id"].get<std::string>() : "";
}

/// Returns a request body that the route accepts, or null for a GET route.
json body_for(const cli::hostd::api::Route& route) {
  if (route.method == "GET") return {};
  if (route.endpoint == cli::hostd::api::Endpoint::plan || route.endpoint == cli::hostd::api::Endpoint::apply)
    return {{"do", "standby"}, {"node", "nodo1"}, {"digest", "none"}};
  return json::object();
}

/// Makes another client change the configuration just before the resource manager receives change number `attempt`.
void change_concurrently_before(ResourceManager& manager, int attempt) {
  manager.before_change = [&manager, attempt, seen = 0]() mutable {
    if (++seen != attempt) return;
    auto bumped = cib::apply(manager.document, {{{cib::Verb::bump, "", ""}}, "", "", "", {}});
    REQUIRE(bumped);
    manager.document = std::move(bumped->document);
  };
}

}  // namespace

TEST_CASE("router: reading the state requires both the cookie and the browser key of the same login", "[hostd_page]") {
  World world;
  CHECK(world.get("state").status == 401);
  const auto login = world.log_in("ana");
  const auto state = world.get("state", login);
  REQUIRE(state.status == 200);
  CHECK(json::parse(state.body)["cluster"]["name"] == "shop");
  CHECK(world.get("state", {login.cookie, ""}).status == 401);
  CHECK(world.get("state", {"", login.key}).status == 401);
  CHECK(world.get("state", {login.cookie, world.log_in("ana").key}).status == 401);
  const auto me = json::parse(world.get("me", login).body);
  CHECK(me["role"] == "admin");
  CHECK(me["cluster"] == "shop");
}

TEST_CASE("router: an unknown user and a wrong password get the same response, and each login gets a new session ID",
          "[hostd_page]") {
  World world;
  const auto wrong = world.post("login", {{"user", "ana"}, {"password", "x"}});
  const auto unknown = world.post("login", {{"user", "nobody"}, {"password", "x"}});
  CHECK(wrong.status == 401);
  CHECK(wrong.body == unknown.body);
  const auto first = world.log_in("ana"), second = world.log_in("ana", first);
  const auto number_of = [&](const Login& login) {
    const auto key = cli::hostd::api::read_key(world.book.get("session/key").get<std::string>());
    const auto session = cli::hostd::api::decrypt_session(cli::hostd::api::find_cookie(login.cookie), login.key, *key,
                                                          world.loop.wall());
    REQUIRE(session);
    return session->id;
  };
  CHECK(second.key != first.key);
  CHECK(number_of(second) != number_of(first));
}

TEST_CASE("router: a logout invalidates that session but not the user's other sessions", "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana"), other = world.log_in("ana");
  CHECK(world.post("logout", json::object(), login).status == 200);
  CHECK(world.get("state", login).status == 401);
  CHECK(world.get("state", other).status == 200);
}

TEST_CASE("router: the session of a removed account gets 401, or 503 if the account cannot be checked",
          "[hostd_page]") {
  World world;
  const auto login = world.log_in("vera");
  world.accounts.roles.erase("vera");
  World other;  // a second server, which has not cached the role
  other.accounts.roles.erase("vera");
  other.book = world.book;
  CHECK(other.get("state", login).status == 401);
  other.accounts.is_busy = true;
  CHECK(other.get("state", login).status == 503);  // the account may be valid, so the web UI should retry
}

TEST_CASE("router: a POST request with a foreign or missing Origin header is rejected", "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  auto request = world.request("apply", {{"do", "standby"}, {"node", "nodo1"}}, login);
  for (auto& [name, value] : request.headers)
    if (name == "origin") value = "https://172.31.0.100";
  CHECK(id_of(world.send(request)) == "origin");
  for (const auto& route : cli::hostd::api::routes()) {
    if (route.method == "GET") continue;
    auto bare = world.request(std::string(route.path), body_for(route), login);
    bare.method = route.method;
    std::erase_if(bare.headers, [](const auto& header) { return header.first == "origin"; });
    INFO(route.path);
    CHECK(id_of(world.send(bare)) == "origin");
  }
  CHECK(world.get("state", login).status == 200);  // the logout was refused too
  CHECK(world.carried_out.empty());
  CHECK(world.manager->changes.empty());
}

TEST_CASE("router: every route enforces its minimum role, and only the export contains a configured password",
          "[hostd_page]") {
  World world;
  const std::map<Role, Login> logins{{Role::none, {}},
                                     {Role::viewer, world.log_in("vera")},
                                     {Role::operating, world.log_in("olga")},
                                     {Role::admin, world.log_in("ana")}};
  for (const auto& route : cli::hostd::api::routes()) {
    if (route.endpoint == cli::hostd::api::Endpoint::logout) continue;
    for (const auto& [role, login] : logins) {
      const auto path = std::string(route.path) + (route.path.ends_with('/') ? "VIP" : "");
      auto request = world.request(path, body_for(route), login);
      request.method = route.method;
      const auto answer = world.send(request);
      INFO(path << " as " << cli::hostd::role_name(role) << ": " << answer.status << " " << answer.body);
      const bool is_export = route.endpoint == page::Endpoint::export_config && role == Role::admin;
      CHECK((answer.body.find("hunter2") != std::string::npos) == is_export);  // a password in the configuration
      if (route.role > Role::none && role == Role::none)
        CHECK(id_of(answer) == "no_session");
      else
        CHECK((id_of(answer) == "role") == (role < route.role));
    }
  }
  CHECK(world.manager->changes.empty());
  CHECK(world.streamed.find("hunter2") == std::string::npos);
  CHECK(world.carried_out == std::vector<std::string>{"vera doctor ", "olga doctor ", "ana doctor ", "ana all start",
                                                      "ana all stop", "ana states ", "ana invite ",
                                                      "ana api-token list", "ana api-token create",
                                                      "ana api-token revoke"});
}

TEST_CASE("router: a previewed change is applied once and is attributed to the user who confirmed it", "[hostd_page]") {
  World world;
  const auto login = world.log_in("olga");
  json order{{"do", "standby"}, {"node", "nodo1"}};
  const auto plan = json::parse(world.post("plan", order, login).body);
  CHECK(world.manager->changes.empty());
  order["digest"] = plan["digest"];
  const auto done = world.post("apply", order, login);
  INFO(done.body);
  CHECK(done.status == 200);
  REQUIRE(world.manager->changes.size() == 1);
  CHECK(world.manager->changes[0].user == "olga");
  CHECK(world.manager->changes[0].client == "web page");
  CHECK(json::parse(done.body)["version"] == cib::to_string(world.manager->document.version()));
}

TEST_CASE("router: if the plan has changed since the preview, nothing is applied and the new plan is returned",
          "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  json order{{"do", "standby"}, {"node", "nodo1"}};
  order["digest"] = json::parse(world.post("plan", order, login).body)["digest"];
  world.manager->document = cluster(R"(<rsc_location id="l" rsc="web" node="nodo2.example.com" score="-INFINITY"/>)");
  const auto refused = world.post("apply", order, login);
  CHECK(refused.status == 409);
  CHECK(world.manager->changes.empty());
  const auto shown = json::parse(refused.body)["error"]["details"];
  CHECK(shown["digest"] != order["digest"]);
  order["digest"] = shown["digest"];
  CHECK(world.post("apply", order, login).status == 200);
}

TEST_CASE("router: an operator cannot delete a resource, although the role has access to the apply route",
          "[hostd_page]") {
  World world;
  const json removal{{"do", "delete"}, {"resource", "web"}, {"digest", ""}};
  CHECK(id_of(world.post("apply", removal, world.log_in("olga"))) == "role");
  CHECK(id_of(world.post("apply", removal, world.log_in("ana"))) == "changed");
}

TEST_CASE("router: an idle session is read-only until the password is confirmed, and setting a secret needs it too",
          "[hostd_page]") {
  World world;
  (void)world.log_in("ana");  // the first login creates the session key
  const auto now = world.loop.wall().seconds;
  const auto login_with = [&](std::int64_t typed, std::int64_t change_until) {
    const cli::hostd::api::Session session{"ana",          "1",         cli::hostd::api::digest_of("page key"), {typed},
                                           {change_until}, {now + 1000}};
    const auto key = cli::hostd::api::read_key(world.book.get("session/key").get<std::string>());
    return Login{"__Host-relevo=" + cli::hostd::api::encrypt_session(session, *key, {}), "page key"};
  };
  const json standby{{"do", "standby"}, {"node", "nodo1"}};
  const json password{{"do", "update"}, {"resource", "VIP"}, {"parameters", {{"passwd", ""}}}};
  const auto away = login_with(now - 2000, now - 1), busy = login_with(now - 2000, now + 60);
  CHECK(world.get("state", away).status == 200);
  CHECK(id_of(world.post("apply", standby, away)) == "confirm");
  const auto still = json::parse(world.post("me", {{"active", true}}, away).body);
  CHECK(still["change_until"] == now - 1);
  CHECK(json::parse(world.post("me", {{"active", true}}, busy).body)["change_until"] >= now + 900);
  CHECK(id_of(world.post("apply", standby, busy)) == "changed");
  CHECK(id_of(world.post("apply", password, busy)) == "confirm");
  CHECK(world.post("confirm", {{"password", "wrong"}}, away).status == 401);
  const auto confirmed = world.post("confirm", {{"password", "anaana"}}, away);
  CHECK(json::parse(confirmed.body)["change_until"] >= now + 900);
}

TEST_CASE("router: an event stream is closed after a logout, the removal of the account or the session's expiry",
          "[hostd_page]") {
  World world;
  const auto ana = world.log_in("ana"), vera = world.log_in("vera"), olga = world.log_in("olga");
  const cli::hostd::api::Session short_one{"ana", "1", cli::hostd::api::digest_of("key"),
                                           {},    {},  {world.loop.wall().seconds + 3}};
  const auto seal = cli::hostd::api::read_key(world.book.get("session/key").get<std::string>());
  for (const auto& login :
       {ana, vera, olga, Login{"__Host-relevo=" + cli::hostd::api::encrypt_session(short_one, *seal, {}), "key"}})
    CHECK(world.get("live", login).status == 200);
  CHECK(world.post("logout", json::object(), ana).status == 200);
  world.accounts.roles.erase("vera");
  io::Timer limit(world.loop);
  bool in_time = true;
  limit.after(30s, [&] {
    in_time = false;
    world.loop.stop();
  });
  while (world.ended < 3 && in_time) world.loop.run();
  CHECK(world.ended == 3);
  world.streamed.clear();
  world.await("event: beat");  // only olga's stream is still open
}

TEST_CASE("router: every POST route rejects a body with an unknown member", "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  for (const auto& route : cli::hostd::api::routes()) {
    if (route.method != "POST" || route.endpoint == cli::hostd::api::Endpoint::logout) continue;
    auto body = body_for(route);
    body["color"] = "red";
    const auto answer = world.post(std::string(route.path), body, login);
    INFO(route.path << ": " << answer.body);
    CHECK(answer.status == 400);
    CHECK(answer.body.find("color") != std::string::npos);
  }
  CHECK(world.post("logout", {{"color", "red"}}, login).status == 400);
  CHECK(world.carried_out.empty());
}

TEST_CASE("router: an event stream sends the state, then changes and heartbeats, and a ninth stream is refused",
          "[hostd_page]") {
  World world;
  const auto login = world.log_in("vera");
  CHECK(world.get("live", login).status == 200);
  world.await("\"revision\":\"0.7.3\"");
  world.manager->document = cluster(R"(<rsc_location id="l" rsc="web" node="nodo2.example.com" score="7"/>)");
  auto root = world.manager->document.root();
  root.attribute("epoch").set_value("8");
  world.manager->tell();
  world.await("\"revision\":\"0.8.3\"");
  const auto change = world.streamed.rfind("event: change");
  REQUIRE(change != std::string::npos);
  CHECK(world.streamed.substr(change).find("\"web\"") == std::string::npos);  // unchanged resources are omitted
  world.await("event: beat");
  for (int i = 0; i < 7; ++i) CHECK(world.get("live", login).status == 200);
  CHECK(world.get("live", login).status == 429);
}

TEST_CASE("router: the event stream includes new history events, and the state response does not", "[hostd_page]") {
  World world;
  const auto login = world.log_in("vera");
  CHECK(world.get("live", login).status == 200);
  world.await("\"events\":[]");
  world.journal = events::encode(events::event_entry({1766000000}, {msg::event::node_lost("nodo2")})) + "\n";
  world.manager->tell();
  world.await("node nodo2 is lost");
  const auto change = world.streamed.rfind("event: change");
  CHECK(world.streamed.find("\"events\":[{", change) != std::string::npos);
  CHECK_FALSE(json::parse(world.get("state", login).body).contains("events"));
}

TEST_CASE("router: a fencing request is attributed to the user who confirmed it, and a failure returns its reason",
          "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  json order{{"do", "fence"}, {"node", "nodo2"}};
  order["digest"] = json::parse(world.post("plan", order, login).body)["digest"];
  CHECK(world.post("apply", order, login).status == 200);
  REQUIRE(world.manager->fences.size() == 1);
  CHECK(world.manager->fences[0].node == "nodo2.example.com");
  CHECK(world.manager->fences[0].client == "ana (web page)");
  world.manager->fence_trouble = "the device does not answer";
  const auto refused = world.post("apply", order, login);
  CHECK(refused.status == 400);
  CHECK(json::parse(refused.body)["error"]["message"] == "the device does not answer");
  CHECK(world.manager->changes.empty());
}

TEST_CASE("router: the error for an invalid value names the field", "[hostd_page]") {
  World world;
  const auto answer = world.post("plan", {{"do", "prefer"}, {"resource", "VIP"}, {"node", "nodo2"}, {"score", "much"}},
                                 world.log_in("vera"));
  CHECK(answer.status == 400);
  const auto error = json::parse(answer.body)["error"];
  CHECK(error["details"]["fields"]["score"]["text"] == error["message"]);
  CHECK(error.at("said").at(0).at("id") == "score_wrong");
  CHECK(error.at("said").at(1).at("id") == "edit.invalid_score");
}

TEST_CASE("router: without a login, 'about' reveals only the API version and whether the node is taking over",
          "[hostd_page]") {
  World calm, busy;
  busy.manager->document = test::busy_cluster("VIP", "start");
  CHECK(json::parse(calm.get("about").body) == json{{"relevo", 1}});
  CHECK(json::parse(busy.get("about").body) == json{{"relevo", 1}, {"taking_over", true}});
}

TEST_CASE("router: the event stream announces the target node of a virtual IP before the change is applied",
          "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  CHECK(world.get("live", login).status == 200);
  world.await("\"revision\"");
  json order{{"do", "standby"}, {"node", "nodo1"}};
  order["digest"] = json::parse(world.post("plan", order, login).body)["digest"];
  std::string known;
  world.manager->before_change = [&] { known = world.streamed; };
  CHECK(world.post("apply", order, login).status == 200);
  CHECK(known.find(R"("moves_to":"nodo2.example.com")") != std::string::npos);
  world.book.put("host/nodo1", {{"key", "AAAA"}}, "nodo1");
  world.streamed.clear();
  CHECK(world.post("cluster/stop", {{"nodes", "nodo1"}}, login).status == 400);
  CHECK(world.carried_out.empty());
}

TEST_CASE("router: a new event stream does not begin with an outdated state", "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  CHECK(world.get("state", login).status == 200);
  json order{{"do", "standby"}, {"node", "nodo2"}};
  order["digest"] = json::parse(world.post("plan", order, login).body)["digest"];
  CHECK(world.post("apply", order, login).status == 200);
  CHECK(world.post("plan", order, login).status == 200);  // the new snapshot arrives during this request
  CHECK(world.get("live", login).status == 200);
  world.await("event: state");
  CHECK(world.streamed.find(R"("state":"standby")") != std::string::npos);
}

TEST_CASE("router: a rebuild from an older snapshot does not withdraw an announced move", "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  CHECK(world.get("live", login).status == 200);
  CHECK(world.get("state", login).status == 200);
  // Block the worker, and let a rebuild queue up behind it. Two heartbeats take longer than the delay of a rebuild.
  std::promise<void> unblock;
  world.loop.offload([blocked = unblock.get_future().share()] { blocked.wait(); }, [] {},
                     io::Loop::Helping::configuration);
  world.manager->tell();
  for (int beat = 0; beat < 2; ++beat) {
    world.streamed.clear();
    world.await("event: beat");
  }
  json order{{"do", "standby"}, {"node", "nodo1"}};
  order["digest"] = json::parse(world.post("plan", order, login).body)["digest"];
  CHECK(world.post("apply", order, login).status == 200);
  world.streamed.clear();
  unblock.set_value();
  world.await(R"("state":"standby")");
  CHECK(world.streamed.find(R"("resources":)") > world.streamed.find(R"("state":"standby")"));
}

TEST_CASE("router: the cluster can be stopped while the resource manager does not respond", "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  CHECK(world.get("state", login).status == 200);
  world.book.put("host/nodo1", {{"key", "AAAA"}}, "nodo1");
  world.manager->is_stuck = true;
  CHECK(world.post("cluster/stop", {{"nodes", {"nodo1"}}}, login).status == 200);
  CHECK(world.carried_out == std::vector<std::string>{"ana all stop"});
}

TEST_CASE("router: the event stream reports a link that is down without a notification from the resource manager",
          "[hostd_page]") {
  World world;
  const auto link = [](const char* address, bool is_up) {
    return json{{"node", "nodo2.example.com"}, {"remote", address}, {"up", is_up}, {"latency_average_us", 1240}};
  };
  world.links = json{{"links", {link("172.31.0.12", true), link("172.31.1.12", false)}}}.dump();
  CHECK(world.get("live", world.log_in("vera")).status == 200);
  world.await(R"("links":{"address":"172.31.0.12","all":2,"ms":1.2,"up":1})");
  world.await("link_down");
  world.await("attention");
}

TEST_CASE("router: an administrator can list the hosts, including an unreachable one, and invite a new host",
          "[hostd_page]") {
  World world;
  const auto ana = world.log_in("ana");
  world.book.put("host/nodo2", {{"key", "AAAA"}, {"address", "172.31.0.12"}, {"port", 3333U}}, "nodo1");
  world.states = {{"nodo2", {{"status", 503}, {"answer", json::object()}, {"message", "nodo2 does not answer"}}},
                  {"nodo1", {{"status", 200}, {"answer", {{"running", true}, {"version", "0.1.0"}}}, {"message", ""}}}};
  const auto hosts = json::parse(world.get("hosts", ana).body)["hosts"];
  REQUIRE(hosts.size() == 2);
  CHECK(hosts[0]["running"] == true);
  CHECK(hosts[0]["version"] == "0.1.0");
  CHECK(hosts[1]["address"] == "172.31.0.12");
  CHECK(hosts[1]["port"] == 3333);
  CHECK(hosts[1]["trouble"] == "nodo2 does not answer");
  CHECK(world.post("hosts", {{"address", "172.31.0.11"}}, ana).status == 200);
  CHECK(world.carried_out.back() == "ana invite 172.31.0.11");
}

TEST_CASE("router: session lifetimes from hostd.conf take effect without a restart", "[hostd_page]") {
  World world;
  const auto granted = [&](const char* name) {
    const auto answer = json::parse(world.post("login", {{"user", "ana"}, {"password", "anaana"}}).body);
    return answer[name].get<std::int64_t>() - world.loop.wall().seconds;
  };
  CHECK(std::abs(granted("change_until") - 900) < 60);
  CHECK(std::abs(granted("watch_until") - 43200) < 60);
  std::filesystem::create_directories(world.root().config_dir());
  REQUIRE(io::write_file_durably(cli::hostd::settings_file(world.root()), "change-for: 1h\nwatch-for: 2h\n", 0644));
  CHECK(std::abs(granted("change_until") - 3600) < 60);
  CHECK(std::abs(granted("watch_until") - 7200) < 60);
}

TEST_CASE("router: the body size limit depends on the route and session, and a 413 has the standard error format",
          "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  const cli::hostd::WebUi site(world.surroundings());
  const auto limits = site.limits();
  CHECK(limits.body_limit_for(world.request("plan", json::object())) == 64U << 10);
  CHECK(limits.body_limit_for(world.request("plan", json::object(), login)) == 128U << 10);
  CHECK(limits.body_limit_for(world.request("confirm", json::object(), login)) == 32U << 10);
  const auto refused = limits.error_response(413, verbatim("the request is too long"));
  CHECK(refused.status == 413);
  CHECK(id_of(refused) == "invalid");
  CHECK(refused.headers == world.get("nothing").headers);
}

TEST_CASE("router: /, /ui, /ui/ and /manage/ redirect to /manage", "[hostd_page]") {
  World world;
  for (const auto* path : {"/", "/ui", "/ui/", "/manage/"}) {
    auto request = world.request("", json());
    request.target = path;
    const auto answer = world.send(request);
    CHECK(answer.status == 303);
    CHECK(answer.headers.back() == std::pair<std::string, std::string>("Location", "/manage"));
  }
}

TEST_CASE("router: each of many concurrent changes is attributed to the user who sent it", "[hostd_page]") {
  World world;
  world.accounts.roles["eva"] = Role::admin;
  const std::map<std::string, Login> logins{{"ana", world.log_in("ana")}, {"eva", world.log_in("eva")}};
  std::vector<json> orders;
  std::vector<io::HttpRequest> plans, changes;
  for (int i = 0; i < 100; ++i)
    for (const auto& [user, login] : logins) {
      orders.push_back({{"do", "property"}, {"name", "cluster-name"}, {"value", user + std::to_string(i)}});
      plans.push_back(world.request("plan", orders.back(), login));
    }
  const auto planned = world.send_all(plans);
  for (std::size_t i = 0; i < orders.size(); ++i) {
    orders[i]["digest"] = planned[i]["digest"];
    changes.push_back(world.request("apply", orders[i], logins.at(i % 2 == 0 ? "ana" : "eva")));
  }
  (void)world.send_all(changes);
  REQUIRE(world.manager->changes.size() == orders.size());
  for (const auto& change : world.manager->changes)
    CHECK(change.operations.at(0).xml.find("value=\"" + change.user) != std::string::npos);
}

TEST_CASE("router: a start or stop without nodes affects only the local cluster", "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  for (const auto* host : {"host/nodo1", "host/nodo2", "host/nodo2.example.com", "host/other"})
    world.book.put(host, {{"key", "AAAA"}}, "nodo1");
  CHECK(world.post("cluster/stop", json::object(), login).status == 200);
  CHECK(world.last_hosts == json::array({"nodo1"}));
  REQUIRE(io::make_directories(world.root().config_dir()));
  REQUIRE(io::write_file_durably(world.root().cluster_conf(),
                                 "totem {\nversion: 2\ncluster_name: shop\n}\nnodelist {\n"
                                 "node {\nnodeid: 1\nname: nodo1.example.com\nring0_addr: 10.0.0.1\n}\n"
                                 "node {\nnodeid: 2\nname: nodo2.example.com\nring0_addr: 10.0.0.2\n}\n}\n",
                                 0644));
  for (const auto* path : {"cluster/start", "cluster/stop"}) {
    CHECK(world.post(path, json::object(), login).status == 200);
    CHECK(world.last_hosts == json::array({"nodo1", "nodo2.example.com"}));
  }
}

TEST_CASE("router: a move removes its constraint only after the cluster has become idle", "[hostd_page]") {
  for (const bool times_out : {false, true}) {
    World world;
    world.manager->fails_wait_idle = times_out;
    const auto login = world.log_in("ana");
    json order{{"do", "move"}, {"resource", "VIP"}, {"node", "nodo2"}};
    order["digest"] = json::parse(world.post("plan", order, login).body)["digest"];
    REQUIRE(world.post("apply", order, login).status == 200);
    // The second step needs three requests. These queries use the same connection, so they finish after it.
    for (int i = 0; i < 4; ++i) (void)world.get("explain/VIP", login);
    CHECK(world.manager->changes.size() == (times_out ? 1U : 2U));
  }
}

TEST_CASE("router: a change that conflicts with a concurrent one is not applied, and gets a new preview",
          "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  world.manager->document = cluster(R"(<rsc_location id="l" rsc="web" node="nodo2.example.com" score="10"/>)");
  // This change removes an element by its path, so it has a guard.
  json request{{"do", "constraint_delete"}, {"id", "l"}};
  request["digest"] = json::parse(world.post("plan", request, login).body)["digest"];
  change_concurrently_before(*world.manager, 1);
  const auto refused = world.post("apply", request, login);
  REQUIRE(refused.status == 409);
  CHECK(id_of(refused) == "changed");
  CHECK(world.manager->changes.empty());
  const auto preview = json::parse(refused.body)["error"]["details"];
  CHECK(preview["version"] == cib::to_string(world.manager->document.version()));
  request["digest"] = preview["digest"];
  CHECK(world.post("apply", request, login).status == 200);
  REQUIRE(world.manager->changes.size() == 1);
  CHECK(world.manager->changes[0].user == "ana");
}

TEST_CASE("router: the first step of a move is repeated after a conflict that does not change its preview",
          "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  json request{{"do", "move"}, {"resource", "VIP"}, {"node", "nodo2"}};
  request["digest"] = json::parse(world.post("plan", request, login).body)["digest"];
  change_concurrently_before(*world.manager, 1);
  REQUIRE(world.post("apply", request, login).status == 200);
  CHECK(world.manager->changes.at(0).operations.at(0).target == "/cib[@admin_epoch='0'][@epoch='8']");
}

TEST_CASE("router: the second step of a move is derived again after a conflict", "[hostd_page]") {
  World world;
  const auto login = world.log_in("ana");
  json request{{"do", "move"}, {"resource", "VIP"}, {"node", "nodo2"}};
  request["digest"] = json::parse(world.post("plan", request, login).body)["digest"];
  change_concurrently_before(*world.manager, 2);
  REQUIRE(world.post("apply", request, login).status == 200);
  // Both attempts need seven requests in total. These queries use the same connection, so they finish later.
  for (int i = 0; i < 8; ++i) (void)world.get("explain/VIP", login);
  REQUIRE(world.manager->changes.size() == 2);
  CHECK(world.manager->changes[1].user == "ana");
  // The move and the concurrent change have each increased the epoch, which was 7.
  CHECK(world.manager->changes[1].operations.at(0).target == "/cib[@admin_epoch='0'][@epoch='9']");
  CHECK(world.manager->document.section("constraints").first_child().empty());
}
