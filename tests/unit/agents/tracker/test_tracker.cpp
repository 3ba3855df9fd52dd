// Tests for the tracker, which computes node priorities from health checks by keepalived's rules. They also cover
// notify scripts and the checks that the tracker performs without starting a program.
#include <catch2/catch.hpp>

#include "agents/tracker/builtin_check.hpp"
#include "agents/tracker/notify_events.hpp"
#include "agents/tracker/score_calculator.hpp"
#include "agents/tracker/unit_state.hpp"

using namespace relevo;
using namespace relevo::agents::tracker;
using namespace std::chrono_literals;

namespace {

ScoreCalculator judge_of(std::map<std::string, std::string> parameters) {
  auto rules = read_rules(parameters);
  REQUIRE(rules);
  return ScoreCalculator(std::move(*rules));
}

/// Returns the newly published score. Returns 0 if the node must not hold the address, and -1 if nothing has changed.
std::int64_t said(ScoreCalculator& judge) {
  const auto changes = judge.changes();
  if (changes.empty()) return -1;
  return changes.begin()->second.value_or(0);
}

}  // namespace

TEST_CASE("tracker: a positive weight applies if the check passes, and a negative weight if it fails", "[tracker]") {
  CHECK(weight_points({"c", 20, false}, true) == 20);
  CHECK(weight_points({"c", 20, false}, false) == 0);
  CHECK(weight_points({"c", -20, false}, true) == 0);
  CHECK(weight_points({"c", -20, false}, false) == -20);
  CHECK(weight_points({"c", 20, true}, true) == -20);
  CHECK(weight_points({"c", -20, true}, false) == 20);
}

TEST_CASE("tracker: the score is published once all checks have a result, and then only when it changes", "[tracker]") {
  auto judge = judge_of({{"check-a", "interval=2"},
                         {"script-a", "true"},
                         {"check-b", ""},
                         {"script-b", "true"},
                         {"instance-V", "priority=150 checks=a:-20,b:+5"}});
  CHECK(judge.start_due_checks(Instant{} + 1s).size() == 2);
  judge.on_check_result("a", true);
  CHECK(said(judge) == -1);
  judge.on_check_result("b", true);
  CHECK(said(judge) == 155'000);
  CHECK(said(judge) == -1);
  CHECK(judge.next_deadline() == Instant{} + 2s);  // b has the default interval of 1 s
  CHECK(judge.start_due_checks(Instant{} + 2s).size() == 1);
  judge.on_check_result("b", false);
  CHECK(said(judge) == 150'000);
}

TEST_CASE("tracker: fall and rise count consecutive results, but the first result applies immediately", "[tracker]") {
  auto judge = judge_of({{"check-a", "fall=2 rise=3"}, {"script-a", "x"}, {"instance-V", "checks=a"}});
  const auto result = [&](bool good) {
    judge.on_check_result("a", good);
    return said(judge);
  };
  CHECK(result(false) == 0);
  CHECK(result(true) == -1);
  CHECK(result(true) == -1);
  CHECK(result(false) == -1);
  CHECK(result(true) == -1);
  CHECK(result(true) == -1);
  CHECK(result(true) == 100'000);
  CHECK(result(false) == -1);
  CHECK(result(false) == 0);
}

TEST_CASE("tracker: a failed check removes the nopreempt bonus, but does not lower priority 255", "[tracker]") {
  auto keeps = judge_of({{"check-a", ""}, {"script-a", "x"}, {"instance-V", "priority=100 checks=a:-5 nopreempt"}});
  keeps.on_check_result("a", true);
  CHECK(said(keeps) == 400'000);
  keeps.on_check_result("a", false);
  CHECK(said(keeps) == 95'000);
  auto owner = judge_of({{"check-a", ""}, {"script-a", "x"}, {"instance-V", "priority=255 checks=a:-50"}});
  owner.on_check_result("a", false);
  CHECK(said(owner) == 255'000);
}

TEST_CASE("tracker: invalid check and instance parameters are rejected", "[tracker]") {
  CHECK_FALSE(read_rules({{"check-a", "intervall=2"}, {"script-a", "x"}}));
  CHECK_FALSE(read_rules({{"check-a", "interval=0"}, {"script-a", "x"}}));
  CHECK_FALSE(read_rules({{"check-a", ""}}));
  CHECK_FALSE(read_rules({{"instance-V", "checks=b"}}));
  CHECK_FALSE(read_rules({{"instance-V", "priority=256"}}));
  CHECK(read_rules({{"check-a", "interval=0.5 user=nobody init-fail"}, {"script-a", "x"}})->checks.at("a").interval ==
        500ms);
}

TEST_CASE("tracker: notify scripts run once for each state change, and BACKUP precedes the first MASTER", "[tracker]") {
  using Events = std::vector<std::string>;
  NotifyState teller(std::map<std::string, std::string>{});
  CHECK(teller.update("V", true, Held::all) == Events{"BACKUP", "MASTER"});
  CHECK(teller.update("V", true, Held::all).empty());
  // The address was removed and added again between two checks.
  CHECK(teller.update("V", true, Held::all, true) == Events{"MASTER"});
  CHECK(teller.update("V", true, Held::none) == Events{"BACKUP"});
  CHECK(teller.update("V", false, Held::none) == Events{"FAULT"});
  CHECK(teller.update("V", true, Held::none) == Events{"BACKUP"});
  CHECK(teller.stop("V") == Events{"STOP"});
  CHECK(teller.stop("V").empty());
  NotifyState again(std::map<std::string, std::string>{{"V", "MASTER"}});
  CHECK(again.update("V", true, Held::all).empty());
  const auto rules = read_rules(
      {{"instance-A-1", "priority=9 addresses=10.0.0.1"}, {"notify-A-1-master", "up"}, {"notify-A-1-any", "all x"}});
  REQUIRE(rules);
  using Commands = std::vector<Command>;
  CHECK(commands_for(rules->instances[0], "MASTER", 9) ==
        Commands{{"up", ""}, {"all x", "", {"INSTANCE", "A-1", "MASTER", "9"}}});
  CHECK(commands_for(rules->instances[0], "FAULT", 9) == Commands{{"all x", "", {"INSTANCE", "A-1", "FAULT", "9"}}});
  CHECK_FALSE(read_rules({{"notify-B-master", "up"}}));
  const auto earlier = read_rules({{"instance-A", ""}, {"notify-A-master", "runuser -u 'x' -- up"}});
  CHECK(commands_for(earlier->instances[0], "MASTER", 9) == Commands{{"runuser -u 'x' -- up", "root"}});
}

TEST_CASE("tracker: a node becomes MASTER when it holds all addresses, and BACKUP when it holds none", "[tracker]") {
  using Events = std::vector<std::string>;
  NotifyState teller(std::map<std::string, std::string>{});
  CHECK(teller.update("V", true, Held::some) == Events{"BACKUP"});
  CHECK(teller.update("V", true, Held::all) == Events{"MASTER"});
  CHECK(teller.update("V", true, Held::some).empty());
  CHECK(teller.update("V", true, Held::none) == Events{"BACKUP"});
}

TEST_CASE("tracker: a sync group notifies each instance under its own name, and then the group", "[tracker]") {
  const auto rules = read_rules({{"instance-G", "priority=9 addresses=10.0.0.1"},
                                 {"members-G", "A B"},
                                 {"notify-A-any", "a"},
                                 {"notify-B-backup", "b"},
                                 {"user-B-backup", "nobody"},
                                 {"notify-G-any", "g"}});
  REQUIRE(rules);
  CHECK(commands_for(rules->instances[0], "BACKUP", 9) ==
        std::vector<Command>{
            {"a", "", {"INSTANCE", "A", "BACKUP", "9"}}, {"b", "nobody"}, {"g", "", {"GROUP", "G", "BACKUP", "0"}}});
  CHECK(fifo_lines_for(rules->instances[0], "MASTER", 9) ==
        std::vector<std::string>{"INSTANCE \"A\" MASTER 9", "INSTANCE \"B\" MASTER 9", "GROUP \"G\" MASTER 0"});
}

TEST_CASE("tracker: reports the checks that affect a priority and the time at which each began to fail", "[tracker]") {
  auto judge = judge_of({{"check-a", ""},
                         {"script-a", "a"},
                         {"check-b", ""},
                         {"script-b", "b"},
                         {"check-c", ""},
                         {"script-c", "c"},
                         {"instance-V", "priority=150 checks=a:+5,b:-20,c:0"}});
  judge.on_check_result("a", true);
  judge.on_check_result("c", true);
  CHECK(judge.reasons(100).empty());
  judge.on_check_result("b", false);
  const vip_score::AllReasons first = {{"V", {150, {{"a", 5, 0}, {"b", -20, 101}}}}};
  CHECK(judge.reasons(101) == first);
  CHECK(judge.reasons(109) == first);
  judge.on_check_result("c", false);
  const vip_score::AllReasons second = {{"V", {150, {{"a", 5, 0}, {"b", -20, 101}, {"c", std::nullopt, 110}}}}};
  CHECK(judge.reasons(110) == second);
  CHECK(vip_score::read_reasons(vip_score::to_text(second)) == second);
  judge.on_check_result("b", true);
  judge.on_check_result("c", true);
  CHECK(judge.reasons(120) == vip_score::AllReasons{{"V", {150, {{"a", 5, 0}}}}});
  auto reversed = judge_of({{"check-a", ""}, {"script-a", "a"}, {"instance-V", "priority=99 checks=a:-50r"}});
  reversed.on_check_result("a", true);
  CHECK(reversed.reasons(130).empty());  // the check passes and does not change the priority
}

TEST_CASE("tracker: simple process, carrier and file commands are recognized as built-in checks", "[tracker]") {
  using Kind = BuiltinCheck::Kind;
  CHECK(parse_builtin_check("killall -0 haproxy")->name == "haproxy");
  for (const auto* text : {"/usr/bin/pidof nginx", "pgrep nginx", "pgrep -x nginx"})
    CHECK(parse_builtin_check(text)->kind == Kind::process);
  CHECK(parse_builtin_check("carrier eth0")->kind == Kind::carrier);
  const auto file = parse_builtin_check("/usr/bin/test ! -e /tmp/x");
  REQUIRE(file);
  CHECK((file->kind == Kind::file && file->is_negated && file->name == "/tmp/x"));
  for (const auto* other : {"killall haproxy", "pidof a b", "test -e $X", "pidof nginx | grep 1", "curl x", "test -e",
                            "processes 1 nginx", ""})
    CHECK_FALSE(parse_builtin_check(other));
  const auto fits = [](const std::string& text, const std::string& comm, const std::vector<std::string>& line) {
    return matches_process(*parse_builtin_check(text), comm, line);
  };
  CHECK(fits("pidof a-very-long-name-of-it", "a-very-long-nam", {}));
  CHECK(fits("processes 1 2 exact app -f x", "app", {"/usr/bin/app", "-f", "x"}));
  CHECK_FALSE(fits("processes 1 2 exact app -f", "app", {"/usr/bin/app", "-f", "x"}));
  CHECK(fits("processes 1 2 partial app -f", "app", {"/usr/bin/app", "-f", "x"}));
  CHECK_FALSE(fits("processes 1 2 partial app -f", "app", {"/usr/bin/app", "-fx"}));
  CHECK(fits("processes 1 2 initial app -f", "app", {"/usr/bin/app", "-fx"}));
}

TEST_CASE("tracker: simple TCP port and systemd unit commands are recognized as built-in checks", "[tracker]") {
  using Kind = BuiltinCheck::Kind;
  const auto asked = [](const std::string& text) {
    const auto question = parse_builtin_check(text);
    if (!question) return std::string("a shell");
    const auto patience = std::to_string(question->timeout / 1s);
    if (question->kind == Kind::unit) return question->name;
    return question->kind != Kind::connection ? std::string("else")
                                              : question->name + " " + std::to_string(question->port) + " " + patience;
  };
  for (const auto* text :
       {"</dev/tcp/10.0.0.1/80", "< /dev/tcp/10.0.0.1/80", "bash -c '</dev/tcp/10.0.0.1/80'",
        "/bin/bash -c \"echo > /dev/tcp/10.0.0.1/80\" >/dev/null 2>&1", "bash -c 'exec 3<>/dev/tcp/10.0.0.1/80'",
        "nc -z 10.0.0.1 80", "/usr/bin/nc -vz 10.0.0.1 80 &> /dev/null"})
    CHECK(asked(text) == "10.0.0.1 80 0");
  for (const auto* text : {"timeout 2 bash -c '</dev/tcp/db/80'", "bash -c 'timeout 2s bash -c \"</dev/tcp/db/80\"'",
                           "nc -w 2 -z db 80", "nc -zw2 db 80", "timeout 9 nc -z -w2 db 80"})
    CHECK(asked(text) == "db 80 2");
  CHECK(asked("systemctl is-active --quiet haproxy") == "haproxy.service");
  CHECK(asked("/bin/systemctl is-active php8.2-fpm.socket") == "php8.2-fpm.socket");
  CHECK(asked("/usr/bin/killall -0 haproxy > /dev/null 2>&1") == "else");
  for (const auto* other :
       {"</dev/tcp/10.0.0.1/http", "</dev/tcp/$HOST/80", "cat </dev/tcp/10.0.0.1/80", "nc 10.0.0.1 80",
        "nc -zu 10.0.0.1 80", "nc -z 10.0.0.1 80-90", "echo ruok | nc 10.0.0.1 80", "systemctl is-active a b",
        "systemctl status a", "bash -c '</dev/tcp/10.0.0.1/80' x", "bash -c 'nc -z a 1 && nc -z b 1'", "pidof 'x",
        "killall -0 haproxy > /tmp/log"})
    CHECK(asked(other) == "a shell");
}

TEST_CASE("tracker: the state of a unit is parsed from systemd's D-Bus reply", "[tracker]") {
  CHECK(active_state_request("a-1.service").find("/org/freedesktop/systemd1/unit/a_2d1_2eservice") !=
        std::string::npos);
  const std::string greeting = "OK 0123\r\n", state("\1s\0\0\6\0\0\0active\0", 15);
  const std::string head("l\2\1\1\17\0\0\0\1\0\0\0\5\0\0\0\5\1u\0\1\0\0\0", 24);
  const auto whole = greeting + head + state;
  for (std::size_t size = 0; size < whole.size(); ++size) CHECK_FALSE(parse_active_state(whole.substr(0, size)));
  CHECK(parse_active_state(whole) == "active");
  CHECK(parse_active_state("REJECTED EXTERNAL\r\n") == "");
  CHECK((is_active("active") && is_active("reloading") && !is_active("activating") && !is_active("")));
}

TEST_CASE("tracker: a watched check runs only after a watch event or to reach its fall count", "[tracker]") {
  auto judge = judge_of({{"check-a", "interval=5 fall=2"}, {"script-a", "test ! -e /a"}, {"instance-V", "checks=a"}});
  const auto looks = [&](Instant now, bool is_well) {
    if (judge.start_due_checks(now).empty()) return false;
    judge.on_check_result("a", is_well, 0, true);
    return true;
  };
  CHECK(looks(Instant{} + 1s, true));
  CHECK_FALSE(judge.next_deadline());
  CHECK_FALSE(looks(Instant{} + 100s, true));
  judge.on_watch_event(Instant{} + 101s);
  CHECK(looks(Instant{} + 101s, false));
  judge.on_watch_event(Instant{} + 102s);  // another file changed, which must not count as a second failure
  CHECK_FALSE(looks(Instant{} + 102s, false));
  CHECK(judge.instance_state("V")->is_eligible);
  CHECK(looks(judge.next_deadline().value(), false));
  CHECK_FALSE(judge.instance_state("V")->is_eligible);
  CHECK_FALSE(judge.next_deadline());
}

TEST_CASE("tracker: a passing check for a required file is delayed after a watch event, so the file can be replaced",
          "[tracker]") {
  auto judge = judge_of({{"check-a", "interval=5"}, {"script-a", "test -e /a"}, {"instance-V", "checks=a"}});
  CHECK(judge.start_due_checks(Instant{} + 1s).size() == 1);
  judge.on_check_result("a", true, 0, true);
  judge.on_watch_event(Instant{} + 2s);
  CHECK(judge.next_deadline() == Instant{} + 2s + fast_interval);
  CHECK(judge.start_due_checks(Instant{} + 3s).size() == 1);
  judge.on_check_result("a", false, 0, true);
  judge.on_watch_event(Instant{} + 4s);
  CHECK(judge.next_deadline() == Instant{} + 4s);
}

TEST_CASE("tracker: failures of a check with the 'sleeps' option are ignored until it has passed once", "[tracker]") {
  ScoreCalculator judge(*read_rules({{"check-a", "sleeps"}, {"script-a", "a"}, {"instance-V", "checks=a"}}));
  judge.on_check_result("a", false);
  CHECK(judge.instance_state("V")->is_eligible);
  judge.on_check_result("a", true);
  judge.on_check_result("a", false);
  CHECK_FALSE(judge.instance_state("V")->is_eligible);
}

TEST_CASE("tracker: a node publishes a low score during the preemption delay, unless it holds the VIP", "[tracker]") {
  const std::map<std::string, std::string> parameters = {
      {"check-a", ""}, {"script-a", "x"}, {"instance-V", "priority=150 checks=a delay=30"}};
  auto judge = judge_of(parameters);
  judge.on_check_result("a", true);
  // During the delay, the score is below that of any priority and below the stickiness of the address.
  CHECK(judge.changes(Instant{} + 1s).at("V") == 150);
  CHECK(judge.changes(Instant{} + 30s).empty());
  CHECK(judge.changes(Instant{} + 31s).at("V") == 150'000);
  judge.on_check_result("a", false);
  CHECK_FALSE(judge.changes(Instant{} + 40s).at("V"));
  judge.on_check_result("a", true);
  CHECK(judge.changes(Instant{} + 50s).at("V") == 150);
  auto holder = judge_of(parameters);
  holder.on_check_result("a", true);
  CHECK(holder.changes(Instant{} + 1s, [](const Instance&) { return true; }).at("V") == 150'000);
}

namespace {

/// Simulates two nodes with priorities 150 and 140, and returns the sequence of nodes that hold the address.
///
/// The nodes start at different times and run the same check every 2 s. The first node's clock is ahead by `ahead`.
/// The check fails from second 5 to second 15 on the first node, and with `is_away_on_second` on the second node too.
std::vector<int> places_of_address(bool is_away_on_second, Duration ahead) {
  struct Server {
    ScoreCalculator judge;
    Duration begin;
    std::int64_t says = 0;
  };
  const auto server = [](int priority, Duration begin) {
    return Server{judge_of({{"check-a", "interval=2"},
                            {"script-a", "x"},
                            {"instance-V", "checks=a:-20 priority=" + std::to_string(priority)}}),
                  begin};
  };
  std::vector<Server> servers = {server(150, 2s), server(140, 1750ms)};
  std::vector<int> places;
  for (auto now = Instant{} + 10ms; now < Instant{} + 30s; now += 10ms)
    for (int i = 0; i < 2; ++i) {
      auto& one = servers[static_cast<std::size_t>(i)];
      if (now < Instant{} + one.begin) continue;
      const bool is_away = now > Instant{} + 5s && now < Instant{} + 15s && (i == 0 || is_away_on_second);
      for (const auto* check : one.judge.start_due_checks(now, i == 0 ? ahead : Duration{}))
        one.judge.on_check_result(check->name, !is_away);
      const auto changes =
          one.judge.changes(now, [&](const Instance&) { return !places.empty() && places.back() == i; });
      if (changes.empty()) continue;
      one.says = changes.at("V").value();
      const auto worth = [&](int k) {
        return servers[static_cast<std::size_t>(k)].says +
               (!places.empty() && places.back() == k ? vip_score::failback_stickiness : 0);
      };
      const int best = worth(0) > worth(1) ? 0 : 1;
      if (servers[0].says != 0 && servers[1].says != 0 && (places.empty() || places.back() != best))
        places.push_back(best);
    }
  return places;
}

}  // namespace

TEST_CASE("tracker: a check that fails and recovers on all nodes does not move the VIP, despite clock skew",
          "[tracker]") {
  for (const auto ahead : {50ms, -50ms}) {
    CHECK(places_of_address(true, ahead) == std::vector<int>{0});
    CHECK(places_of_address(false, ahead) == std::vector<int>{0, 1, 0});
  }
}

TEST_CASE("tracker: a failure is published immediately if the check has weight 0 or is watched", "[tracker]") {
  const auto after_failure = [](bool is_watched, const std::string& weight) {
    auto judge = judge_of({{"check-a", "interval=2"}, {"script-a", "x"}, {"instance-V", "checks=a:" + weight}});
    const auto says = [&](bool is_well, Duration when) {
      judge.on_check_result("a", is_well, 0, is_watched);
      const auto changes = judge.changes(Instant{} + when, [](const Instance&) { return true; });
      return changes.empty() ? -1 : changes.at("V").value_or(0);
    };
    CHECK(says(true, 1s) == 100'000);
    return says(false, 3s);
  };
  CHECK(after_failure(false, "0") == 0);
  CHECK(after_failure(true, "-20") == 80'000);
  CHECK(after_failure(false, "-20") == -1);
}

TEST_CASE("tracker: a priority change on all nodes is published in an order that does not move the VIP", "[tracker]") {
  const auto says = [](int before, int priority, bool is_here, Duration when) {
    const auto rules = read_rules({{"instance-V", "priority=" + std::to_string(priority)}});
    ScoreCalculator judge(*rules, false, {{"V", before * vip_score::priority_point}});
    const auto look = [&](Duration span) {
      (void)judge.changes(Instant{} + span, [is_here](const Instance&) { return is_here; });
      return judge.published().at("V").value() / vip_score::priority_point;
    };
    (void)look(0ms);
    return look(when);
  };
  // The node that holds the address is the last to publish a lower score, and the first to publish a higher one.
  CHECK((says(150, 110, true, 100ms) == 150 && says(140, 105, false, 100ms) == 105));
  CHECK((says(110, 150, true, 100ms) == 150 && says(105, 140, false, 100ms) == 105));
  CHECK((says(150, 110, true, 1s) == 110 && says(105, 140, false, 1s) == 140));
}

TEST_CASE("tracker: with nopreempt, the node with the highest priority gets the VIP if the nodes start together",
          "[tracker]") {
  const auto server = [](int priority, bool is_new_life = true) {
    return ScoreCalculator(*read_rules({{"check-a", ""},
                                        {"script-a", "a"},
                                        {"instance-V", "checks=a nopreempt priority=" + std::to_string(priority)}}),
                           is_new_life);
  };
  const auto says = [](ScoreCalculator& judge, Duration when, bool is_here) {
    judge.on_check_result("a", true);
    const auto changes = judge.changes(Instant{} + when, [is_here](const Instance&) { return is_here; });
    return changes.empty() ? 0 : changes.at("V").value();
  };
  constexpr auto keeps = vip_score::stickiness(true);
  auto first = server(140), best = server(150);
  const auto first_waits = says(first, 1s, false), best_asks = says(best, 1100ms, false);
  CHECK(says(first, 1200ms, true) + keeps < best_asks);
  CHECK(says(best, 1500ms, true) + keeps > first_waits);
  CHECK(first.next_deadline() <= Instant{} + 4s);
  const auto later = says(best, 5s, true);
  CHECK(later == best_asks);
  // A node that starts later does not take the address. A change of the rules does not make the holder yield it.
  auto late = server(200), changed = server(140, false);
  CHECK(says(late, 9s, false) < later + keeps);
  CHECK(says(changed, 9s, true) == first_waits);
}

TEST_CASE("tracker: init-fail applies when the cluster starts, but not when the rules change", "[tracker]") {
  const auto rules = read_rules({{"check-a", "init-fail rise=2"}, {"script-a", "a"}, {"instance-V", "checks=a"}});
  ScoreCalculator started(*rules), changed(*rules, false);
  CHECK(said(started) == 0);
  CHECK(said(changed) == -1);
  changed.on_check_result("a", true);
  CHECK(said(changed) == 100'000);
}

TEST_CASE("tracker: a check that has never passed counts as failing, although its failures are ignored", "[tracker]") {
  auto judge = judge_of({{"check-a", "sleeps"},
                         {"script-a", "a"},
                         {"check-b", "init-fail"},
                         {"script-b", "b"},
                         {"instance-V", "checks=a,b"}});
  judge.on_check_result("a", false);
  CHECK_FALSE(judge.failing_checks());
  judge.on_check_result("b", true);
  CHECK(judge.failing_checks() == std::set<std::string>{"a"});
  judge.on_check_result("a", true);
  CHECK(judge.failing_checks() == std::set<std::string>{});
}

TEST_CASE("tracker: the number in a tracked file is multiplied by the weight", "[tracker]") {
  auto judge = judge_of({{"check-f", "number"}, {"script-f", "/f"}, {"instance-V", "priority=100 checks=f:-10"}});
  const auto with = [&judge](std::int64_t number) {
    judge.on_check_result("f", number == 0, number);
    return said(judge);
  };
  CHECK(with(3) == 70'000);
  CHECK(with(-2) == 120'000);
  CHECK(with(26) == 0);
}

TEST_CASE("tracker: pgrep, pkill, killall and pidof find the processes that the real programs find", "[tracker]") {
  const auto finds = [](const std::string& text, const std::string& comm, const std::string& program = "x") {
    return matches_process(parse_builtin_check(text).value(), comm, {program});
  };
  CHECK(finds("pgrep redis", "redis-server"));
  CHECK(finds("pkill -0 sql", "mysqld"));
  CHECK(finds("pgrep php8.2", "php8-2"));
  CHECK(finds("pgrep -x redis", "redis"));
  CHECK_FALSE(finds("pgrep -x redis", "redis-server"));
  CHECK_FALSE(finds("pgrep app", "python3", "/usr/bin/app"));
  CHECK_FALSE(finds("killall -0 app", "python3", "/usr/bin/app"));
  CHECK(matches_process(parse_builtin_check("pgrep -f 'caddy run'").value(), "caddy", {"/bin/caddy", "run", "-w"}));
  CHECK_FALSE(finds("pgrep -f 'caddy run'", "caddy", "/bin/caddy"));
  CHECK_FALSE(finds("pidof redis", "redis-server"));
  for (const auto* other :
       {"pgrep '^nginx$'", "pgrep 'a|b'", "pgrep -f 'a.*p'", "pgrep -u www nginx", "pidof -x job.sh",
        "pidof /usr/sbin/nginx", "killall -0 /usr/sbin/nginx", "killall -0 -r ng", "pkill nginx"})
    CHECK_FALSE(parse_builtin_check(other));
}

TEST_CASE("tracker: text after the number in a tracked file is ignored", "[tracker]") {
  CHECK(tracked_number("1 # maintenance\n") == 1);
  CHECK(tracked_number(" -20points") == -20);
  CHECK(tracked_number("+5\n") == 5);
  CHECK(tracked_number("down") == 0);
}

TEST_CASE("tracker: a big-endian D-Bus reply from systemd is parsed", "[tracker]") {
  const std::string head("B\2\1\1\0\0\0\17\0\0\0\1\0\0\0\5\5\1u\0\0\0\0\1", 24);
  CHECK(parse_active_state("OK 0123\r\n" + head + std::string("\1s\0\0\0\0\0\6active\0", 15)) == "active");
}
