// The order in which the vote moves: taken and acknowledged first, durable, then given. And restarts.
#include <catch2/catch.hpp>

#include "membership/arbiter/court.hpp"

using namespace relevo;
using namespace relevo::arbiter;

namespace {

constexpr Instant begin{};
constexpr Duration lease = 1s, dead = 1250ms;

Nodes nodes(std::initializer_list<std::uint32_t> ids) {
  Nodes out;
  for (auto id : ids) out.insert(NodeId{id});
  return out;
}

/// A court of nodes 1..4 past its quarantine, with everything stored at once unless `slow`.
struct Bench {
  explicit Bench(std::optional<Record> record = {}, bool readable = true) : court(lease, std::move(record), readable, begin) {}
  void take(CourtOutput out) {
    for (const auto& s : out.sends) sent.push_back(s);
    if (!out.store) return;
    stored = *out.store;
    if (!slow) take(court.on_stored(out.store->number, now));
  }
  void connect(std::uint32_t node) { take(court.on_connected(NodeId{node}, now)); }
  void report(std::uint32_t node, std::uint64_t seq, const Nodes& members, bool holds = false) {
    take(court.on_report(NodeId{node}, {}, Report{{*members.begin(), seq}, members, configured, version, false, holds, patience}, now));
  }
  void all_in_one_ring() {
    for (std::uint32_t n = 1; n <= 4; ++n) {
      connect(n);
      report(n, 4, nodes({1, 2, 3, 4}));
    }
  }
  std::optional<bool> last_word(std::uint32_t node) const {
    std::optional<bool> word;
    for (const auto& s : sent)
      if (s.node == NodeId{node}) word = s.vote.yes;
    return word;
  }
  std::uint64_t last_number(std::uint32_t node) const {
    std::uint64_t number = 0;
    for (const auto& s : sent)
      if (s.node == NodeId{node}) number = s.vote.number;
    return number;
  }

  Court court;
  Instant now = begin;
  std::vector<Send> sent;
  std::optional<Record> stored;
  bool slow = false;
  Nodes configured = nodes({1, 2, 3, 4});
  std::uint64_t version = 1;
  Duration patience = 1s;
};

}  // namespace

TEST_CASE("arbiter: all nodes in one ring get the vote at once, also right after the arbiter's start", "[arbiter]") {
  Bench b;
  b.all_in_one_ring();
  for (std::uint32_t n = 1; n <= 4; ++n) CHECK(b.last_word(n) == true);
  CHECK(b.stored->granted->members == nodes({1, 2, 3, 4}));
}

TEST_CASE("arbiter: an even split is decided when all four have said where they are, and one half gets the vote", "[arbiter]") {
  Bench b;
  b.all_in_one_ring();
  b.sent.clear();
  b.report(1, 8, nodes({1, 2}));
  b.report(2, 8, nodes({1, 2}));
  CHECK(b.sent.empty());
  b.report(3, 12, nodes({3, 4}));
  CHECK(b.sent.empty());
  b.report(4, 12, nodes({3, 4}));
  CHECK(b.last_word(1) == true);
  CHECK(b.last_word(2) == true);
  CHECK(b.last_word(3) == false);
  CHECK(b.last_word(4) == false);
}

TEST_CASE("arbiter: a half that fell silent is waited for as long as its vote may be good, and no longer", "[arbiter]") {
  Bench b;
  b.all_in_one_ring();
  b.now += 500ms;
  for (std::uint32_t n = 1; n <= 4; ++n) b.court.on_ping(NodeId{n}, b.now);
  b.sent.clear();
  b.take(b.court.on_lost(NodeId{3}, b.now + 100ms));
  b.take(b.court.on_lost(NodeId{4}, b.now + 100ms));
  b.report(1, 8, nodes({1, 2}));
  b.report(2, 8, nodes({1, 2}));
  CHECK(b.sent.empty());
  CHECK(b.court.next_deadline() == b.now + dead);
  b.now += dead;
  b.take(b.court.on_tick(b.now));
  CHECK(b.last_word(1) == true);
}

TEST_CASE("arbiter: a node that has moved to another ring gives the vote back by that", "[arbiter]") {
  Bench b;
  b.connect(3);
  b.connect(4);
  b.now += dead;
  b.report(3, 12, nodes({3, 4}));
  b.report(4, 12, nodes({3, 4}));
  CHECK(b.last_word(3) == true);
  // A majority comes that node 4's old ring is no part of.
  b.report(3, 20, nodes({1, 2, 3}));
  b.connect(1);
  b.report(1, 20, nodes({1, 2, 3}));
  CHECK_FALSE(b.last_word(1).has_value());  // node 4 still says that it is with node 3
  b.report(4, 12, nodes({4}));
  CHECK(b.last_word(4) == false);
  CHECK(b.last_word(1) == true);
  CHECK(b.last_word(3) == true);
}

TEST_CASE("arbiter: before another ring gets the vote the last one has acknowledged its loss, and not an older vote", "[arbiter]") {
  Bench b;
  b.connect(4);
  b.now += dead;
  b.report(4, 12, nodes({3, 4}));
  const auto old = b.last_number(4);
  b.connect(1);
  b.report(1, 20, nodes({1, 2, 3}));
  CHECK(b.last_word(4) == false);
  b.take(b.court.on_taken(NodeId{4}, old, b.now));
  CHECK_FALSE(b.last_word(1).has_value());
  b.take(b.court.on_taken(NodeId{4}, b.last_number(4), b.now));
  CHECK(b.last_word(1) == true);
}

TEST_CASE("arbiter: nobody hears of the vote before it is on the disk", "[arbiter]") {
  Bench b;
  b.slow = true;
  b.all_in_one_ring();
  CHECK(b.sent.empty());
  REQUIRE(b.stored);
  b.take(b.court.on_stored(b.stored->number - 1, b.now));
  CHECK(b.sent.empty());
  b.take(b.court.on_stored(b.stored->number, b.now));
  CHECK(b.sent.size() == 4);
}

TEST_CASE("arbiter: after a restart a half waits for a lease, the half that had the vote keeps it", "[arbiter]") {
  Bench b(Record{5, lease, 1, Granted{{NodeId{3}, 12}, nodes({3, 4})}});
  b.connect(1);
  b.report(1, 8, nodes({1, 2}));
  CHECK(b.sent.empty());
  b.connect(3);
  b.report(3, 12, nodes({3, 4}), true);
  b.now += dead;
  b.take(b.court.on_tick(b.now));
  CHECK(b.last_word(3) == true);
  CHECK(b.last_word(1) == false);
}

TEST_CASE("arbiter: a record of a longer lease makes the wait after a restart longer", "[arbiter]") {
  Bench b(Record{5, 4s, 1, Granted{{NodeId{3}, 12}, nodes({3, 4})}});
  CHECK(b.court.next_deadline() == begin + 5s);
}

TEST_CASE("arbiter: with an unreadable record no time is long enough, only all nodes", "[arbiter]") {
  Bench b({}, false);
  b.connect(1);
  b.connect(2);
  b.connect(3);
  for (std::uint32_t n : {1U, 2U, 3U}) b.report(n, 8, nodes({1, 2, 3}));
  b.now += 1h;
  b.take(b.court.on_tick(b.now));
  CHECK(b.sent.empty());
  b.connect(4);
  b.report(4, 12, nodes({4}));
  CHECK(b.last_word(1) == true);
  CHECK(b.last_word(4) == false);
}

TEST_CASE("arbiter: what a node holds from an earlier run of the arbiter counts", "[arbiter]") {
  Bench b;  // the record is lost
  b.connect(1);
  b.report(1, 8, nodes({1, 2}));
  b.connect(2);
  b.report(2, 8, nodes({1, 2}));
  b.connect(3);
  b.report(3, 12, nodes({3, 4}), true);
  b.connect(4);
  b.report(4, 12, nodes({3, 4}));
  // All have spoken, and the lowest half would win, but something runs in the other.
  CHECK(b.last_word(3) == true);
  CHECK(b.last_word(1) == false);
}

TEST_CASE("arbiter: what a node holds from an earlier run of the arbiter is given back before a majority gets it", "[arbiter]") {
  Bench b;
  b.configured = nodes({1, 2, 3});
  for (std::uint32_t n : {1U, 2U, 3U}) b.connect(n);
  b.report(3, 12, nodes({3}), true);
  b.report(1, 8, nodes({1, 2}));
  b.report(2, 8, nodes({1, 2}));
  CHECK(b.last_word(3) == false);
  CHECK_FALSE(b.last_word(1).has_value());
  b.take(b.court.on_taken(NodeId{3}, b.last_number(3), b.now));
  CHECK(b.last_word(1) == true);
}

TEST_CASE("arbiter: a node that was started anew does not take the vote from the one where everything runs", "[arbiter]") {
  Bench b;
  b.configured = nodes({1, 2});
  b.connect(1);
  b.connect(2);
  b.report(1, 4, nodes({1, 2}));
  b.report(2, 4, nodes({1, 2}));
  REQUIRE(b.last_word(2) == true);
  b.take(b.court.on_lost(NodeId{1}, b.now));
  b.report(2, 8, nodes({2}), true);  // in doubt
  b.connect(1);
  b.report(1, 12, nodes({1}));
  CHECK(b.last_word(1) == false);
  CHECK(b.last_word(2) == true);
}

TEST_CASE("arbiter: the vote does not move before a node that is not heard can have noticed the death of the one it got it from", "[arbiter]") {
  for (const bool restarts : {false, true}) {
    Bench b;
    b.patience = 3s;
    b.connect(1);
    b.report(1, 8, nodes({1, 2}));
    b.connect(3);
    b.report(3, 12, nodes({3, 4}));
    b.now += dead;
    b.take(b.court.on_tick(b.now));
    REQUIRE(b.last_word(1) == true);
    b.court.on_ping(NodeId{1}, b.now);
    b.take(b.court.on_lost(NodeId{1}, b.now));
    if (restarts) {
      b.connect(1);
      b.report(1, 16, nodes({1}));
    }
    b.now += lease / 4 + b.patience - 1ms;
    b.take(b.court.on_tick(b.now));
    CHECK(b.last_word(3) == false);
    b.now += 1ms;
    b.take(b.court.on_tick(b.now));
    CHECK(b.last_word(3) == true);
  }
}

TEST_CASE("arbiter: nobody is waited for who has left the ring together with a node that is heard", "[arbiter]") {
  Bench b;
  b.connect(1);
  b.report(1, 8, nodes({1, 2, 3, 4}));
  b.connect(3);
  b.report(3, 8, nodes({1, 2, 3, 4}));
  b.now += dead;
  b.take(b.court.on_tick(b.now));
  REQUIRE(b.last_word(1) == true);
  b.sent.clear();
  b.report(1, 12, nodes({1, 2}));
  b.report(3, 16, nodes({3, 4}));
  CHECK(b.last_word(1) == true);
}

TEST_CASE("arbiter: a node that comes on a second connection holds what it held", "[arbiter]") {
  Bench b;
  b.connect(3);
  b.now += dead;
  b.report(3, 12, nodes({3, 4}));
  REQUIRE(b.last_word(3) == true);
  b.connect(3);
  CHECK(b.court.holders().count(NodeId{3}) == 1);
  b.connect(1);
  b.report(1, 20, nodes({1, 2, 4}));
  CHECK_FALSE(b.last_word(1).has_value());
}

TEST_CASE("arbiter: a node that runs on in doubt gives that up before another ring gets the vote", "[arbiter]") {
  Bench b;
  b.all_in_one_ring();
  b.sent.clear();
  b.report(1, 8, nodes({1, 2}), true);
  b.report(2, 8, nodes({1, 2}), true);
  b.report(3, 12, nodes({3, 4}), true);
  b.report(4, 12, nodes({3, 4}), true);
  CHECK(b.last_word(3) == false);
  CHECK_FALSE(b.last_word(1).has_value());
  b.take(b.court.on_taken(NodeId{3}, b.last_number(3), b.now));
  CHECK_FALSE(b.last_word(1).has_value());
  b.take(b.court.on_taken(NodeId{4}, b.last_number(4), b.now));
  CHECK(b.last_word(1) == true);
  CHECK(b.last_word(2) == true);
}

TEST_CASE("arbiter: a removed node that comes back with its old file does not keep the others from the vote", "[arbiter]") {
  Bench b;
  b.configured = nodes({1, 2});
  b.version = 2;
  b.connect(1);
  b.report(1, 8, nodes({1}));
  b.connect(3);
  b.configured = nodes({1, 2, 3});
  b.version = 1;
  b.report(3, 12, nodes({3}));
  b.now += dead;
  b.take(b.court.on_tick(b.now));
  CHECK(b.last_word(1) == true);
  CHECK(b.last_word(3) == false);
}

TEST_CASE("arbiter: after its restart nodes with an older file than that of the last vote do not get it, unless they are all", "[arbiter]") {
  Bench b(Record{5, lease, 7, Granted{{NodeId{1}, 12}, nodes({1, 2})}});
  b.now += dead;
  b.connect(3);
  b.connect(4);
  b.report(3, 16, nodes({3, 4}));
  b.report(4, 16, nodes({3, 4}));
  CHECK(b.last_word(3) != true);
  b.connect(1);
  b.connect(2);
  b.report(1, 20, nodes({1, 2}));
  b.report(2, 20, nodes({1, 2}));  // all that the file names say so: the cluster was made anew
  CHECK(b.last_word(1) == true);
  CHECK(b.stored->version == 1);
}

TEST_CASE("arbiter: a vote under another lease than the record's is stored anew before anybody gets it", "[arbiter]") {
  Bench b(Record{5, 500ms, 1, Granted{{NodeId{1}, 4}, nodes({1, 2, 3, 4})}});
  b.slow = true;
  b.all_in_one_ring();
  CHECK(b.sent.empty());
  REQUIRE(b.stored);
  CHECK(b.stored->lease == lease);
  b.take(b.court.on_stored(b.stored->number, b.now));
  CHECK(b.sent.size() == 4);
}

TEST_CASE("arbiter: a node gets the same tenure again only if it has shared every grant in between", "[arbiter]") {
  Bench b;
  b.configured = nodes({1, 2});
  const auto alone = [&b](std::uint32_t node, std::uint64_t ring) {
    for (const auto other : {1U, 2U}) b.take(b.court.on_lost(NodeId{other}, b.now));
    b.now += 10s;
    b.take(b.court.on_tick(b.now));
    b.sent.clear();
    b.connect(node);
    b.report(node, ring, nodes({node}));
    REQUIRE(b.last_word(node) == true);
    return b.sent.back().vote.tenure;
  };
  for (const auto node : {1U, 2U}) {
    b.connect(node);
    b.report(node, 4, nodes({1, 2}));
  }
  const auto shared = b.sent.back().vote.tenure;
  CHECK(shared != 0);
  CHECK(alone(1, 8) == shared);
  b.court = Court(lease, decode_record(encode(b.stored.value())), true, b.now);
  CHECK(alone(1, 12) == shared);
  const bool restarts = GENERATE(false, true);
  CHECK(alone(2, 16) != shared);
  if (restarts) b.court = Court(lease, b.stored, true, b.now);
  const auto later = alone(1, 12);
  CHECK(later != shared);
  b.court = Court(lease, b.stored, true, b.now);
  CHECK(alone(1, 12) == later);
}
