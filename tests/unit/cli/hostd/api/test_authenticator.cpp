// Tests for authentication in the web UI: the delay after failed logins, and the assignment of roles.
#include <catch2/catch.hpp>

#include "tests/unit/cli/hostd/api/world.hpp"

using namespace relevo;
using namespace relevo::test;

TEST_CASE("authenticator: five failed logins delay further logins only for that user and address", "[hostd_page]") {
  World world;
  const json wrong{{"user", "ana"}, {"password", "x"}}, right{{"user", "ana"}, {"password", "anaana"}};
  for (int i = 0; i < 5; ++i) CHECK(world.post("login", wrong).status == 401);
  const auto refused = world.post("login", right);
  CHECK(refused.status == 429);
  CHECK(std::count(refused.headers.begin(), refused.headers.end(),
                   std::pair<std::string, std::string>("Retry-After", "1")) == 1);
  CHECK(json::parse(refused.body)["error"]["details"]["wait"] == 1);
  CHECK(world.post("login", {{"user", "vera"}, {"password", "veravera"}}).status == 200);
  auto elsewhere = world.request("login", right);
  elsewhere.peer = *parse_ip("10.0.0.10");
  CHECK(world.send(elsewhere).status == 200);
}

TEST_CASE("authenticator: failed logins at another service of the host also delay web UI logins", "[hostd_page]") {
  World world;
  for (int i = 0; i < 5; ++i) {
    REQUIRE(world.attempts.begin("ana", "10.0.0.9", world.loop.now()) == Duration{});
    world.attempts.record_result("ana", "10.0.0.9", false, world.loop.now());
  }
  CHECK(world.post("login", {{"user", "ana"}, {"password", "anaana"}}).status == 429);
}

TEST_CASE("authenticator: an administrator can assign and revoke roles, except those of root and hacluster",
          "[hostd_page]") {
  World world;
  const auto ana = world.log_in("ana");
  const auto given = world.post("roles", {{"user", "vera"}, {"role", "operating"}}, ana);
  CHECK(json::parse(given.body)["roles"] == json::parse(R"([{"user": "vera", "role": "operating"}])"));
  CHECK(world.book.get("role/vera")["role"] == "operating");
  for (const auto& [user, role] :
       {std::pair{"vera", "king"}, {"hacluster", "nobody"}, {"root", "viewer"}, {"", "viewer"}, {"a/b", "viewer"}})
    CHECK(world.post("roles", {{"user", user}, {"role", role}}, ana).status == 400);
  CHECK(json::parse(world.get("roles", ana).body) == json::parse(given.body));
  CHECK(json::parse(world.post("roles", {{"user", "vera"}, {"role", "read"}}, ana).body)["roles"][0]["role"] ==
        "viewer");
  CHECK(world.post("roles", {{"user", "vera"}, {"role", ""}}, ana).status == 200);
  CHECK(json::parse(world.get("roles", ana).body)["roles"].empty());
}
