// Tests for the syntax and the stored forms of a health check.
#include <map>

#include <catch2/catch.hpp>

#include "common/base/time.hpp"
#include "common/health/check.hpp"
#include "common/health/timing.hpp"
#include "common/message/codes/check_options.hpp"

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

Check parsed(std::string_view text) { return parse_check(text, loopback_address).value(); }

TEST_CASE("a health check keeps its options and this node's address in every stored form") {
  for (const std::string text :
       {"interval=2s timeout=1500ms fall=3 rise=2 status=200-399,401 https :6443/livez", "status=any http /a?b=c",
        "http :8008/ at node", "https https://www.example.com/ at node", "tcp 5432 at node", "fall=1 tcp [::1]:53",
        "rise=2 process nginx", "fall=3 file /run/x", "timeout=15s command a\nb at node"}) {
    CAPTURE(text);
    const auto check = parse_check(text, "10.0.0.1").value();
    CHECK(needs_release_0_5(check));
    CHECK(check_text(check, "10.0.0.1") == text);
    const auto pairs = check_parameters(check);
    std::map<std::string, std::string> parameters(pairs.begin(), pairs.end());
    CHECK(check_from_parameters([&](const char* name) { return parameters[name]; }).value() == check);
    CHECK(check_from_script(tracker_script(parsed(text))) == parsed(text));
  }
}

TEST_CASE("equal options have the same canonical text") {
  CHECK(check_text(parsed(" status=401,300-399,200-310  timeout=0.5 interval=1m http /"), loopback_address) ==
        "interval=60s timeout=500ms status=200-399,401 http /");
  CHECK(parsed("timeout=1.25s status=100-999 http /") == parsed("status=any timeout=1250ms http /"));
}

TEST_CASE("a check of release 0.4.0 that resembles the options keeps its meaning") {
  for (const auto* text : {"command timeout=5 probe fall=2", "command ping at node", "http /?status=401",
                           "http http://node:8008/", "process fall=2"}) {
    CAPTURE(text);
    CHECK_FALSE(needs_release_0_5(parsed(text)));
    CHECK(check_text(parsed(text), loopback_address) == text);
  }
}

TEST_CASE("the option status replaces the accepted HTTP statuses") {
  for (const std::uint64_t status : {199U, 200U, 399U, 400U, 401U, 503U}) {
    CHECK(parsed("http /").options.accepts_status(status) == (status == 200 || status == 399));
    CHECK(parsed("status=200,401 http /").options.accepts_status(status) == (status == 200 || status == 401));
    CHECK(parsed("status=any http /").options.accepts_status(status));
  }
}

TEST_CASE("a malformed option is refused") {
  for (const std::string option :
       {"interval=0", "interval=99ms", "timeout=2h", "timeout=-1", "timeout=1.", "timeout=1.2345", "timeout=1.5m",
        "timeout=", "timeout=99999999999999999999", "fall=0", "rise=101", "fall=1 fall=1", "status=", "status=99",
        "status=400-200", "status=200,", "status=1000", "weight=2", "=1"}) {
    CAPTURE(option);
    CHECK_FALSE(parse_check(option + " http /", loopback_address));
  }
  for (const auto* text : {"fall=2", "status=200 tcp 80", "tcp 10.0.0.1:80 at node", "http http://localhost/ at node",
                           "http http://a/ at 10.0.0.1 at node", "process a at node", "http at node"}) {
    CAPTURE(text);
    CHECK_FALSE(parse_check(text, loopback_address));
  }
  CHECK(parse_check("http / fall=2", loopback_address).error().reason.is(msg::check_options::misplaced));
}

TEST_CASE("the operations of a service's check have time for its attempts") {
  CHECK(monitor_timeout(parsed("command x")) == 20s);
  CHECK(extra_start_time(parsed("command x")) == 0s);
  CHECK(monitor_timeout(parsed("timeout=15 command x")) > 3 * 15s + 2s);
  CHECK(monitor_timeout(parsed("timeout=60 fall=9 tcp 1")) > 60s);
  CHECK(extra_start_time(parsed("timeout=60 interval=10 rise=3 tcp 1")) == 3 * 60s + 2 * 10s);
}

}  // namespace
}  // namespace relevo::health
