// Tests for the HTTP layer of the web UI: routes, request parsing, response headers, status codes and the origin check.
#include <catch2/catch.hpp>

#include <algorithm>

#include "cli/hostd/api/responses.hpp"
#include "cli/hostd/api/routes.hpp"

using namespace relevo;
using namespace relevo::cli::hostd;
using namespace relevo::cli::hostd::api;

TEST_CASE("routes: a path resolves to its endpoint, and endpoints that change state accept only POST", "[hostd_page]") {
  for (const auto* path : {"login", "logout", "confirm", "plan", "apply", "cluster/start", "cluster/stop"}) {
    const auto found = find_route("GET", std::string(api_prefix) + path);
    CHECK(found.route == nullptr);
    CHECK(found.allowed == "POST");
  }
  CHECK(find_route("GET", "/relevo/v1/nothing").allowed.empty());
  CHECK(find_route("GET", "/relevo/v1/explain/").allowed.empty());
  CHECK(find_route("GET", "/remote/auth").allowed.empty());
  CHECK(find_route("GET", "/relevo/v1/explain/VIP").name == "VIP");
  CHECK(find_route("GET", "/relevo/v1/agents").route->endpoint == Endpoint::agents);
  CHECK(find_route("GET", "/relevo/v1/agents/ocf:heartbeat:IPaddr2").route->endpoint == Endpoint::agent);
}

TEST_CASE("routes: only 'about', the schema and 'login' are available without a session", "[hostd_page]") {
  std::vector<std::string_view> open;
  for (const auto& route : routes())
    if (route.role == Role::none) open.push_back(route.path);
  CHECK(open == std::vector<std::string_view>{"about", "openapi.json", "login"});
}

TEST_CASE("routes: the path and query of a request target are percent-decoded, and invalid escapes are rejected",
          "[hostd_page]") {
  const auto target = read_target("/relevo/v1/explain/a%20b%2Fc?before=12&x=%3d");
  REQUIRE(target);
  CHECK(target->path == "/relevo/v1/explain/a b/c");
  CHECK(target->value("before") == "12");
  CHECK(target->value("x") == "=");
  CHECK(target->value("y").empty());
  CHECK_FALSE(read_target("/%g0"));
  CHECK_FALSE(read_target("/%2"));
}

TEST_CASE("request body: must be a JSON object with at most 32 levels and no duplicate or unknown members",
          "[hostd_page]") {
  CHECK(read_body("")->empty());
  CHECK((*read_body(R"({"a":{"b":1},"c":{"b":2}})"))["c"]["b"] == 2);
  CHECK_FALSE(read_body(R"({"a":1,"a":2})"));
  CHECK_FALSE(read_body(R"({"x":{"a":1,"b":[{"a":1}],"a":2}})"));
  CHECK_FALSE(read_body("[]"));
  CHECK_FALSE(read_body("{"));
  const auto nested = [](std::size_t levels) {
    return "{\"a\":" + std::string(levels - 1, '[') + std::string(levels - 1, ']') + "}";
  };
  CHECK(read_body(nested(32)));
  CHECK_FALSE(read_body(nested(33)));
  CHECK_FALSE(read_body(nested(200'000)));
  const std::vector<std::string_view> known{"user"};
  CHECK(check_members({{"user", "ana"}}, known));
  CHECK_FALSE(check_members({{"user", "ana"}, {"admin", true}}, known));
}

TEST_CASE("responses: a JSON response has the security headers, but no Strict-Transport-Security or Server header",
          "[hostd_page]") {
  const auto answer = json_response({{"a", 1}});
  const auto header = [&](const std::string& name) {
    const auto found =
        std::find_if(answer.headers.begin(), answer.headers.end(), [&](const auto& h) { return h.first == name; });
    return found == answer.headers.end() ? std::string() : found->second;
  };
  CHECK(header("Content-Security-Policy") ==
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action "
        "'none'; "
        "base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'");
  CHECK(header("X-Content-Type-Options") == "nosniff");
  CHECK(header("Referrer-Policy") == "no-referrer");
  CHECK(header("Cache-Control") == "no-store");
  CHECK(header("Strict-Transport-Security").empty());
  CHECK(header("Server").empty());
  CHECK(answer.body == "{\"a\":1}\n");
}

TEST_CASE("responses: each error kind maps to an HTTP status code", "[hostd_page]") {
  const auto status = [](ErrorKind kind) { return error_response(Error{verbatim("no"), kind}).status; };
  for (const auto kind : {ErrorKind::no_quorum, ErrorKind::not_connected, ErrorKind::try_again, ErrorKind::timeout})
    CHECK(status(kind) == 503);
  CHECK(status(ErrorKind::permission) == 403);
  CHECK(status(ErrorKind::not_found) == 404);
  CHECK(status(ErrorKind::invalid) == 400);
  CHECK(status(ErrorKind::failed) == 400);
}

TEST_CASE("origin check: Origin must match the scheme, host and port, and Sec-Fetch-Site must be same-origin if set",
          "[hostd_page]") {
  const auto from = [](const std::string& origin, const std::string& site) {
    io::HttpRequest request;
    request.headers = {{"host", "172.31.0.100:2224"}, {"origin", origin}};
    if (!site.empty()) request.headers.emplace_back("sec-fetch-site", site);
    return is_same_origin(request);
  };
  CHECK(from("https://172.31.0.100:2224", ""));
  CHECK(from("https://172.31.0.100:2224", "same-origin"));
  CHECK_FALSE(from("https://172.31.0.100:2224", "same-site"));
  CHECK_FALSE(from("https://172.31.0.100", ""));
  CHECK_FALSE(from("http://172.31.0.100:2224", ""));
  CHECK_FALSE(from("", ""));
  CHECK_FALSE(is_same_origin({}));
}
