// Tests for the syntax and the stored forms of a health check.
#include <map>

#include <catch2/catch.hpp>

#include "common/health/check.hpp"

namespace relevo::health {
namespace {

TEST_CASE("a health check is the same after it was stored as text, as parameters or as a command") {
  for (const std::string text :
       {"http /", "http :8080/a?b", "https /health", "https https://www.example.com:8443/", "http http://[fd00::1]/",
        "http http://www.example.com/ at 10.0.0.2", "https https://a/ at fd00::2", "tcp 53", "tcp [::1]:53",
        "process nginx", "file /run/x", "command a | b"}) {
    CAPTURE(text);
    const auto check = parse_check(text, "10.0.0.1").value();
    CHECK(check_text(check, "10.0.0.1") == text);
    const auto pairs = check_parameters(check);
    std::map<std::string, std::string> parameters(pairs.begin(), pairs.end());
    CHECK(check_from_parameters([&](const char* name) { return parameters[name]; }).value() == check);
    CHECK(parameters["port"].empty() != (text.starts_with("http ") || text.starts_with("tcp ")));
    const auto local = parse_check(text, loopback_address).value();
    CHECK(check_from_script(tracker_script(local)) == local);
  }
}

TEST_CASE("a stored command that only resembles a built-in check stays a command") {
  for (const auto* script : {"pidof a b", "test -e x", "false # nothing", "nc -z -n db 1", "false # tcp 80"})
    CHECK(check_from_script(script) == Check{.kind = Check::Kind::command, .argument = script});
}

TEST_CASE("a malformed health check is refused") {
  for (const auto* text :
       {"", "http", "http health", "http /a b", "http :0/", "https http://a/", "http tcp:a:1", "tcp 0", "tcp 65536",
        "tcp db:5432", "process a\nb", "process -x", "file x", "ping a", "http / at 10.0.0.1", "http http://a/ at b"}) {
    CAPTURE(text);
    CHECK_FALSE(parse_check(text, loopback_address));
  }
}

}  // namespace
}  // namespace relevo::health
