// Tests how signs of life are dated, joined into a series, and reported.
#include <catch2/catch.hpp>

#include "membership/links/life_watch.hpp"

using namespace relevo;

namespace {

using Source = SignOfLife::Source;
constexpr NodeId watched_node{2};

/// Steps a watch as the stack does, against a host that answers after 1 ms.
struct Watcher {
  void run(Duration time, bool is_answering) {
    for (const auto end = now + time; now < end; now += 1ms) {
      if (const auto sent = std::exchange(asked, std::nullopt); sent && is_answering)
        life.on_echo_reply(watched_node, *sent, now);
      if (!life.take_probes(now).empty()) {
        ++probes;
        asked = now;
      }
      for (const auto& sign : life.take_signs(now)) signs.push_back(sign);
    }
  }

  links::LifeWatch life;
  Instant now{1h};
  std::optional<Instant> asked;
  int probes = 0;
  std::vector<SignOfLife> signs;
};

}  // namespace

TEST_CASE("signs of life: without a watch there is no probe, report or deadline") {
  Watcher w;
  w.life.on_frame(watched_node, Incarnation{1}, 200ms, w.now);
  w.run(1s, true);
  CHECK(w.probes == 0);
  CHECK(w.signs.empty());
  CHECK_FALSE(w.life.next_deadline());
  w.life.watch({watched_node}, w.now);
  CHECK(w.life.next_deadline() == w.now);
  w.life.watch({}, w.now);
  CHECK_FALSE(w.life.next_deadline());
}

TEST_CASE("signs of life: each reply of a watched host is reported, as one unbroken series") {
  Watcher w;
  w.life.watch({watched_node}, w.now);
  w.run(1s, true);
  REQUIRE(w.signs.size() == 20);
  CHECK(w.signs.back().source == Source::ping);
  CHECK(w.signs.back().age == 1ms);
  CHECK(w.signs.back().unbroken == 950ms);
  CHECK(w.signs.back().period == 252ms);
}

TEST_CASE("signs of life: a dead host gives none, and is probed less often after 5 s until it answers") {
  Watcher w;
  w.life.watch({watched_node}, w.now);
  w.run(5s, false);
  CHECK(std::exchange(w.probes, 0) == 100);
  w.run(1s, false);
  w.probes = 0;
  w.run(5s, false);
  CHECK(w.probes == 20);
  CHECK(w.signs.empty());
  w.run(300ms, true);
  w.probes = 0;
  w.run(1s, true);
  CHECK(w.probes == 20);
}

TEST_CASE("signs of life: three lost probes keep the series, and a silence longer than the period restarts it") {
  Watcher w;
  w.life.watch({watched_node}, w.now);
  w.run(1s, true);
  w.run(150ms, false);
  w.run(50ms, true);
  CHECK(w.signs.back().unbroken == 1150ms);
  w.run(300ms, false);
  w.run(50ms, true);
  CHECK(w.signs.back().unbroken == 0ms);
}

TEST_CASE("signs of life: a pause of the daemon keeps the series, unless a reboot fits into it") {
  Watcher w;
  w.life.watch({watched_node}, w.now);
  w.run(1s, true);
  w.now += 1s;
  w.run(50ms, true);
  CHECK(w.signs.back().unbroken == 2s);
  w.now += 3s;
  w.run(50ms, true);
  CHECK(w.signs.back().unbroken == 0s);
}

TEST_CASE("signs of life: what waited in a socket during a pause is dated before that pause") {
  Watcher w;
  w.life.watch({watched_node}, w.now);
  w.run(1ms, true);
  w.now += 999ms;
  w.life.on_frame(watched_node, Incarnation{1}, 200ms, w.now);
  w.run(1ms, true);
  REQUIRE(w.signs.size() == 2);
  for (const auto& sign : w.signs) CHECK(sign.age == 1s);
}

TEST_CASE("signs of life: a new watch reports the signs of the last 2 s at once") {
  Watcher w;
  w.life.on_frame(watched_node, Incarnation{1}, 200ms, w.now - 2100ms);
  w.life.on_echo_reply(watched_node, w.now - 301ms, w.now - 300ms);
  w.life.on_echo_reply(NodeId{3}, w.now - 1ms, w.now);
  for (int client = 0; client < 2; ++client) {
    w.life.watch({watched_node}, w.now);
    const auto signs = w.life.take_signs(w.now);
    REQUIRE(signs.size() == 1);
    CHECK(signs[0].node == watched_node);
    CHECK(signs[0].age == 301ms);
  }
}

TEST_CASE("signs of life: frames form one series as long as they come from one process") {
  Watcher w;
  w.life.on_frame(watched_node, Incarnation{1}, 200ms, w.now - 1min);
  w.life.watch({watched_node}, w.now);
  for (int i = 0; i < 400; ++i) {
    w.life.on_frame(watched_node, Incarnation{1}, 200ms, w.now);
    w.run(1ms, false);
  }
  REQUIRE(w.signs.size() == 10);
  CHECK(w.signs.front().unbroken == 1min);
  CHECK(w.signs.front().period == 300ms);
  w.life.on_frame(watched_node, Incarnation{2}, 200ms, w.now);
  w.run(50ms, false);
  CHECK(w.signs.back().unbroken == 0s);
}

TEST_CASE("signs of life: a closed port counts only without echo replies, and forms no series") {
  Watcher w;
  w.life.watch({watched_node}, w.now);
  w.run(1s, true);
  w.signs.clear();
  w.life.on_port_closed(watched_node, w.now);
  w.run(3s, false);
  CHECK(w.signs.empty());
  for (int i = 0; i < 2; ++i) {
    w.life.on_port_closed(watched_node, w.now);
    w.run(1s, false);
  }
  REQUIRE(w.signs.size() == 2);
  CHECK(w.signs.back().unbroken == 0s);
  CHECK(w.signs.back().period > 1s);
}

TEST_CASE("signs of life: an unchanged answer of the arbiter is reported once") {
  Watcher w;
  w.life.watch({watched_node}, w.now);
  for (Duration age = 10ms; age < 1s; age += 49ms) {
    w.life.on_arbiter({watched_node, Source::arbiter, age, 5s, 400ms}, w.now);
    w.run(50ms, false);
  }
  REQUIRE(w.signs.size() == 1);
  CHECK(w.signs[0].unbroken == 5s);
}
