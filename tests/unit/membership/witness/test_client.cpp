// The rules of docs/internals/witness.md, one situation at a time.
#include <catch2/catch.hpp>

#include "common/message/codes/witness.hpp"
#include "tests/unit/membership/witness/pair.hpp"

namespace relevo::witness::test {

TEST_CASE_METHOD(Pair, "The node with more resources wins a split, and releases the vote after it") {
  REQUIRE(a.state() == "ready");
  b.manager.active_resources = 1;
  run(100ms);
  split();
  run(100ms);
  CHECK(b.has_vote());
  run(1min);
  CHECK_FALSE(a.client->keeps_vote());
  CHECK(a.client->obstacle() == msg::witness::peer_has_claimed("b"));
  join();
  run(1s);
  CHECK(b.state() == "ready");
  CHECK_FALSE(b.options.hold);
  power_off(b);
  run(700ms);
  CHECK(a.has_vote());
}

TEST_CASE("Without fencing, the winner of the witness waits until the peer's doubt has ended") {
  Pair pair(false);
  pair.b.reaches_store = false;
  pair.split();
  pair.run(900ms);
  CHECK(pair.b.client->keeps_vote());
  CHECK_FALSE(pair.b.client->last_vouch());
  pair.run(400ms);
  CHECK_FALSE(pair.b.client->keeps_vote());
  CHECK_FALSE(pair.a.has_vote());
  pair.run(200ms);
  CHECK(pair.a.has_vote());
}

TEST_CASE_METHOD(Pair, "A claim wins although its answer is lost and the disk is stalled") {
  a.has_stalled_disk = true;
  a.alter = [](const Request& request, Answer& answer) {
    if (request.kind == Request::Kind::create && answer.kind == Answer::Kind::done) answer.id = 0;
  };
  power_off(b);
  run(600ms);
  CHECK(a.has_vote());
}

TEST_CASE_METHOD(Pair, "A hold survives an outage of the store and a restart, and a reboot needs a late claim") {
  power_off(b);
  run(1s);
  a.reaches_store = false;
  start(a);
  run(10min);
  CHECK(a.has_vote());
  CHECK(a.client->view().trouble.text() == "connection refused");
  power_off(a);
  start(a);
  a.reaches_store = true;
  run(29s);
  CHECK_FALSE(a.client->keeps_vote());
  run(2s);
  CHECK(a.has_vote());
}

TEST_CASE_METHOD(Pair, "The holder keeps the vote until the CIBs are in sync and both nodes reach the store") {
  split();
  run(1s);
  (GENERATE(true, false) ? b.can_sync : b.reaches_store) = false;
  join();
  run(1min);
  CHECK(b.client->view().holder == NodeId{1});
  b.can_sync = b.reaches_store = true;
  run(11s);
  CHECK(b.state() == "ready");
}

TEST_CASE_METHOD(Pair, "A node that has seen the peer's claim stays stale after a rollback, until it is unblocked") {
  const auto backup = objects;
  split();
  run(1s);
  power_off(a);
  objects = backup;
  start(b);
  run(1min);
  CHECK(b.state() == "stale");
  REQUIRE(b.client->unblock(now));
  run(1s);
  start(a);
  run(1min);
  CHECK(b.has_vote());
  CHECK_FALSE(a.client->keeps_vote());
  join();
  run(2s);
  CHECK(a.state() == "ready");
}

TEST_CASE_METHOD(Pair, "The holder repairs a rollback before the peer's late claim") {
  const auto backup = GENERATE(true, false) ? objects : Objects{};
  power_off(b);
  run(1s);
  objects = backup;
  start(b);
  run(1min);
  CHECK(a.has_vote());
  CHECK(b.state() == "stale");
}

TEST_CASE_METHOD(Pair, "The error page of a proxy does not end a hold") {
  split();
  run(1s);
  a.alter =
      b.alter = [](const Request& request, Answer& answer) { answer = {request.id, Answer::Kind::done, "<html>"}; };
  join();
  run(1min);
  CHECK(a.state() == "holding");
}

TEST_CASE_METHOD(Pair, "No node wins in an emptied store, and the nodes begin a new log when they meet") {
  objects.clear();
  split();
  run(1min);
  CHECK(a.state() == "damaged");
  CHECK_FALSE(b.client->keeps_vote());
  join();
  run(1s);
  CHECK(a.state() == "ready");
  CHECK(objects.size() == 2);
}

TEST_CASE_METHOD(Pair, "Both nodes report a store that refuses writes quickly, but performs them slowly") {
  write_time = 3200ms;
  a.client->check(now);
  run(10s);
  for (const auto& host : hosts) {
    CHECK(host.client->summary(now).claim_time >= write_time);
    CHECK(host.client->view().trouble.empty());  // one slow cycle is normal
  }
  run(20s);
  // The report must not end for a moment in each cycle.
  for (int i = 0; i < 600; ++i, run(100ms))
    for (const auto& host : hosts) REQUIRE(host.client->view().trouble.is(msg::witness::slow));
  write_time = {};
  run(30s);
  CHECK(a.client->view().trouble.empty());
}

TEST_CASE_METHOD(Pair, "A store that ignores the condition suspends claims within one cycle") {
  a.ignores_condition = true;
  run(5min);
  CHECK(a.state() == "suspended");
  CHECK_FALSE(a.client->keeps_vote());
  CHECK_FALSE(b.has_vote());
  a.ignores_condition = false;
  run(11s);
  CHECK(a.state() == "ready");
}

TEST_CASE_METHOD(Pair, "A node claims within the ring if its peer cannot store a change") {
  b.can_sync = false;
  a.manager.needs_vote = true;
  run(1s);
  CHECK(a.client->view().holder == NodeId{1});
  power_off(a);
  run(1min);
  CHECK(b.state() == "stale");
}

TEST_CASE_METHOD(Pair, "Either node can start alone after both have shut down") {
  a.manager.is_leaving = b.manager.is_leaving = true;
  run(100ms);
  power_off(b);
  run(1min);
  power_off(a);
  b.manager.is_leaving = false;
  b.options.settings.late_claim = GENERATE(true, false);
  start(b);
  run(31s);
  CHECK(b.has_vote() == b.options.settings.late_claim);
}

TEST_CASE_METHOD(Pair, "The log keeps 288 records, and a node with an old disk cannot claim") {
  const auto backup = b.options.saved;
  for (int cycle = 0; cycle < 300; ++cycle) {
    requests = 0;
    a.client->check(now);
    run(300ms);
  }
  CHECK(objects.size() == 288);
  CHECK(requests == 12);
  power_off(a);
  b.options.saved = backup;
  start(b);
  run(1min);
  CHECK(b.state() == "damaged");
}

TEST_CASE_METHOD(Pair, "An unblock stops the peer even if the unblocked node has no record") {
  if (GENERATE(false, true)) {
    // The store has lost the record of an earlier unblock.
    power_off(b);
    REQUIRE(a.client->step(a.situation, now).requests.size() == 1);
    REQUIRE(a.client->unblock(now));
    run(1s);
    start(b);
    join();
    run(1s);
    objects.clear();
    run(11min);
  }
  power_off(a);
  b.options.saved.reset();
  start(b);
  run(1s);
  REQUIRE(b.client->unblock(now));
  run(2s);
  CHECK(b.has_vote());
  start(a);
  if (GENERATE(true, false)) {
    // The ring splits again before the first statement.
    a.situation = {{NodeId{1}, ++counter}, true, false, true, true};
    run(10ms);
    split();
  }
  run(1min);
  CHECK(a.state() == "stale");
  power_off(b);
  start(b);
  CHECK(b.client->view().was_unblocked);
  join();
  run(1s);
  CHECK(a.state() == "ready");
  CHECK_FALSE(b.client->view().was_unblocked);
  power_off(b);
  start(a);
  run(31s);
  CHECK(a.has_vote());
}

TEST_CASE_METHOD(Pair, "An unblock does not take the error page of a proxy for a win") {
  a.alter = [](const Request& request, Answer& answer) { answer = {request.id, Answer::Kind::done, "<html>"}; };
  power_off(b);
  run(5s);
  requests = 0;
  REQUIRE(a.client->unblock(now));
  run(1min);
  CHECK_FALSE(a.has_vote());
  CHECK(requests < 60);
}

TEST_CASE_METHOD(Pair, "The delayed request of an abandoned unblock does not stop the peer") {
  power_off(a);
  start(b);
  Request delayed;
  b.alter = [&](const Request& request, Answer& answer) {
    if (request.body.find("forced") == std::string::npos) return;
    objects.erase((delayed = request).name);
    answer.id = 0;
  };
  run(1s);
  REQUIRE(b.client->unblock(now));
  run(1s);
  start(a);
  join();
  run(2s);
  CHECK(execute(delayed, b).kind == Answer::Kind::exists);
  power_off(b);
  run(1min);
  CHECK(a.has_vote());
}

TEST_CASE_METHOD(Pair, "A node that is still stopping its resources claims only if its peer does not") {
  a.manager.is_leaving = true;
  a.manager.active_resources = 1;
  run(100ms);
  const bool has_failed = GENERATE(true, false);
  has_failed ? power_off(b) : split();
  run(1200ms);
  CHECK((has_failed ? a : b).has_vote());
}

TEST_CASE_METHOD(Pair, "No node wins in the log of a witness that was removed") {
  auto closing = a.client->closing().value();
  // The log may have grown since this node stored its record.
  for (auto cycles = GENERATE(0, 1); cycles > 0; --cycles) {
    a.client->check(now);
    run(1s);
  }
  a.reaches_store = false;
  CHECK(closing.on_answer(execute(closing.request(), a)) == Closing::Outcome::failed);
  a.reaches_store = true;
  auto outcome = Closing::Outcome::unfinished;
  while (outcome == Closing::Outcome::unfinished) outcome = closing.on_answer(execute(closing.request(), a));
  CHECK(outcome == Closing::Outcome::closed);
  split();
  run(1min);
  CHECK(a.state() == "stale");
  CHECK(b.state() == "stale");
}

TEST_CASE_METHOD(Pair, "A rollback at any point of a repair never leaves the open record without the claim") {
  power_off(b);
  run(5s);
  REQUIRE(a.has_vote());
  const auto saved = a.options.hold.value().saved;
  const auto open = read_request(saved.chain.front().at).name, claim = read_request(saved.chain.back().at).name;
  const auto requests_before_rollback = GENERATE(0, 1, 2);
  Repair repair(saved);
  std::optional<Repair::Outcome> outcome;
  for (int count = 0; !outcome; ++count) {
    if (count == requests_before_rollback) objects.clear();
    outcome = repair.on_answer(execute(repair.request(), a));
    CHECK((objects.contains(claim) || !objects.contains(open)));
  }
  CHECK(outcome == Repair::Outcome::repaired);
}

TEST_CASE_METHOD(Pair, "Both nodes report a missing sync, which prevents the removal of the witness") {
  CHECK_FALSE(a.client->summary(now).awaits_sync);
  b.can_sync = false;
  run(1s);
  CHECK(a.client->summary(now).awaits_sync);
  CHECK(b.client->summary(now).awaits_sync);
}

TEST_CASE_METHOD(Pair, "The page of a proxy does not count as a closed log") {
  auto closing = a.client->closing().value();
  const Answer page{0, Answer::Kind::done, "<html>Please log in</html>"};
  CHECK(closing.on_answer(page) == Closing::Outcome::unfinished);
  CHECK(closing.on_answer(page) == Closing::Outcome::failed);
  CHECK(closing.request().kind == Request::Kind::create);
}

TEST_CASE_METHOD(Pair, "The peer's failed unblock ends neither a hold nor the right to claim") {
  b.reaches_store = b.can_sync = false;
  split();
  run(5s);
  REQUIRE(b.client->unblock(now));
  run(20s);
  b.reaches_store = true;
  join();
  run(20s);
  CHECK(a.state() == "holding");
  power_off(b);
  power_off(a);
  start(a);
  run(31s);
  CHECK(a.has_vote());
}

TEST_CASE_METHOD(Pair, "Only changes on lowered expected votes make a node without the store win the next sync") {
  const bool has_changed = GENERATE(true, false);
  a.reaches_store = false;
  power_off(b);
  a.situation.has_forced_quorum = true;
  a.manager.has_changed_alone = has_changed;
  run(1s);
  a.manager.has_changed_alone = false;
  start(a);
  CHECK(a.client->view().was_unblocked == has_changed);
  start(b);
  join();
  run(1s);
  CHECK_FALSE(a.client->view().was_unblocked);
}

TEST_CASE_METHOD(Pair, "A node on lowered expected votes claims before its peer can") {
  a.reaches_store = false;
  power_off(b);
  run(1min);
  start(b);
  run(20s);
  a.situation.has_forced_quorum = a.reaches_store = true;
  run(1min);
  CHECK(a.has_vote());
  CHECK(b.state() == "stale");
}

TEST_CASE_METHOD(Pair, "A race that both nodes have won suspends claims for more than one cycle") {
  const auto before = objects;
  const auto unchanged = a.alter;
  a.alter = b.alter = [&](const Request& request, Answer& answer) {
    if (request.kind == Request::Kind::create && !before.contains(request.name)) answer.kind = Answer::Kind::done;
  };
  a.client->check(now);
  run(200ms);
  a.alter = b.alter = unchanged;
  run(3min);
  CHECK(b.state() == "suspended");
  run(1min);
  CHECK(b.state() == "ready");
}

TEST_CASE_METHOD(Pair, "The doubt of a paused node counts from the start of the pause") {
  now += 8s;
  b.client->on_pause(8s, now);
  b.reaches_store = false;
  split();
  run(10ms);
  CHECK_FALSE(b.client->keeps_vote());
}

}  // namespace relevo::witness::test
