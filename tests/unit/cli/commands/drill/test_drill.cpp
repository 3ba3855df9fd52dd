// The plan, the constraints, the measurement and the probe syntax of a drill.
#include <catch2/catch.hpp>

#include "cli/commands/drill/measurement.hpp"
#include "cli/commands/drill/plan.hpp"
#include "common/health/probe_target.hpp"
#include "common/message/codes/drill.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

namespace relevo::cli::drill {
namespace {

using namespace explain::test;

Result<Plan> plan_for(const cib::Document& document, const Request& request = {"web"}, LocalTime time = here) {
  resmgr::Snapshot snapshot;
  snapshot.local_node = snapshot.dc = "n1";
  snapshot.quorate = snapshot.synced = snapshot.idle = true;
  return make_plan(document, snapshot, request, "a1", forecast::Conditions::of_file(time));
}

std::string location(const char* node, const char* score) {
  return fmt::format(R"(<rsc_location id="own" rsc="web" node="{}" score="{}"/>)", node, score);
}

bool is_refused(const Result<Plan>& plan, MessageId reason) { return !plan && plan.error().reason.is(reason); }

}  // namespace

TEST_CASE("a move bans the source only if a preference is not enough") {
  const auto plain = plan_for(at_rest(small_cib(dummy("web")))).value();
  CHECK(plain.effects == std::vector<std::string>{"web: Started n1 -> Started n2"});
  CHECK(plain.scores.size() == 1);
  CHECK(plan_for(at_rest(small_cib(dummy("web"), location("n1", "INFINITY")))).value().scores.size() == 2);
}

TEST_CASE("the plan of a drill forecasts the return from the result of the failover") {
  using Lines = std::vector<std::string>;
  const auto kind = GENERATE(Kind::move, Kind::fail);
  const auto web = dummy("web", R"(<operations><op id="m" name="monitor" interval="10s"/></operations>)");
  const auto sticky =
      dummy("db", R"(<meta_attributes id="db-meta">)"
                  R"(<nvpair id="db-sticky" name="resource-stickiness" value="100"/></meta_attributes>)");
  // `db` leaves n2 to avoid `web`, and must leave n1 again when `web` returns.
  const auto apart = R"(<rsc_colocation id="apart" rsc="db" with-rsc="web" score="-INFINITY"/>)";
  const auto plan =
      plan_for(at_rest(small_cib(web + sticky, location("n1", "500") + apart)), {.resource = "web", .kind = kind})
          .value();
  CHECK(plan.effects == Lines{"web: Started n1 -> Started n2", "db: Started n2 -> Started n1"});
  CHECK(plan.return_effects == Lines{"web: Started n2 -> Started n1", "db: Started n1 -> Started n2"});
}

TEST_CASE("the constraints of a dead drill exclude other drills until they expire, and then have no effect") {
  const auto before = at_rest(small_cib(dummy("web"), location("n1", "INFINITY")));
  const auto plan = plan_for(before).value();
  const auto moved = at_rest(
      cib::apply(before, {plan.constraints.replace(before, plan.scores, now), "", "", "", now}).value().document);
  CHECK(forecast::positions(moved, here).at(0).state == "Started n2");
  CHECK(is_refused(plan_for(moved), msg::drill::other_drill));
  const DrillConstraints next{"web", "b2"};
  CHECK(next.replace(moved, {}, now).empty());
  const LocalTime later{{now.seconds + constraint_lifetime.count()}, {}};
  CHECK(plan_for(forecast::predict(moved, forecast::Conditions::of_file(later)).value().document, {"web"}, later)
            .value()
            .source == "n1");
  CHECK(next.replace(moved, {}, later.at).size() == 2);
}

TEST_CASE("a drill is refused if the resource has nowhere to go or a node is offline") {
  const auto banned = at_rest(small_cib(dummy("web"), location("n2", "-INFINITY")));
  CHECK(is_refused(plan_for(banned), msg::drill::no_target));
  CHECK(is_refused(plan_for(banned, {"web", "n2"}), msg::drill::target_unusable));
  CHECK(is_refused(plan_for(banned, {"web", "n1"}), msg::drill::already_there));
  CHECK(is_refused(plan_for(at_rest(small_cib(dummy("web"), "", node_state(1)))), msg::drill::node_down));
}

TEST_CASE("a failure is not caused if it would go unnoticed or would block the resource") {
  const auto with_monitor = [](const char* attributes) {
    const auto operations = fmt::format(R"(<operations><op id="m" name="monitor" {}/></operations>)", attributes);
    return plan_for(at_rest(small_cib(dummy("web", operations))), {.resource = "web", .kind = Kind::fail});
  };
  CHECK(with_monitor(R"(interval="10s")").value().scores.at(0).if_defined.at(0) == "fail-count-web#monitor_10000");
  CHECK(is_refused(with_monitor(R"(interval="1h")"), msg::drill::fail_needs_monitor));
  CHECK(is_refused(with_monitor(R"(interval="10s" on-fail="block")"), msg::drill::fail_needs_restart));
}

TEST_CASE("the gap of a group lasts from the fault to the last start") {
  std::vector<events::Failover> members(2);
  members[0].ended_ms = 1100;
  members[0].phases = {0, 0, 30, 50};
  members[1].ended_ms = 1200;
  members[1].phases = {5, 0, 10, 185};
  CHECK(measure(members, 900).phases == events::FailoverPhases{105, 0, 45, 150});
}

TEST_CASE("a probe is a TCP port or a URL") {
  using health::parse_probe_target;
  CHECK(parse_probe_target("tcp:[2001:db8::1]:5432").value().host == "2001:db8::1");
  const auto url = parse_probe_target("https://www.example.com?a#b").value();
  CHECK(url.port == 443);
  CHECK(url.http_request.starts_with("GET /?a HTTP/1.1\r\nHost: www.example.com\r\n"));
  for (const auto* text :
       {"", "tcp:a", "tcp::80", "tcp:a:65536", "ftp://a", "http://u:p@a/", "http://a/\r\nX:1", "http://[a]"})
    CHECK_FALSE(parse_probe_target(text));
  CHECK_FALSE(parse_probe_target("http://a/" + std::string(1024, 'x')));
}

}  // namespace relevo::cli::drill
