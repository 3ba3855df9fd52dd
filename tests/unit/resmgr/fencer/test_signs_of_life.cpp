// Which signs of life contradict the answer of a power device.
#include <catch2/catch.hpp>

#include "resmgr/fencer/signs_of_life.hpp"

namespace {

using relevo::Duration;
using relevo::Instant;
using relevo::SignOfLife;
using relevo::fencer::Judgment;
using relevo::fencer::PowerClaim;
using relevo::fencer::SignsOfLife;
using namespace std::chrono_literals;

/// The device is called after 10 s and answers after 14 s.
class PingedNode {
 public:
  /// Reports a reply every 50 ms, in a series that begins at `from`.
  void answers(Duration from, Duration until) {
    for (auto time = from; time <= until; time += 50ms)
      signs_.add({relevo::NodeId(2), SignOfLife::Source::ping, {}, time - from, 250ms}, Instant{} + time);
  }
  [[nodiscard]] Judgment::Kind judge(PowerClaim::Kind claim, Duration now) const {
    return signs_.judge({claim, Instant{} + 10s, Instant{} + 14s}, Instant{} + now).kind;
  }

 private:
  SignsOfLife signs_;
};

}  // namespace

TEST_CASE_METHOD(PingedNode, "an answer holds at once if the node was silent before the call") {
  answers(0s, 9s);
  CHECK(judge(PowerClaim::Kind::is_off, 14s) == Judgment::Kind::holds);
}

TEST_CASE_METHOD(PingedNode, "a few lost pings do not count as a reboot") {
  const Duration gap_begins = GENERATE(11s, 13600ms, 15s);
  answers(0s, gap_begins);
  CHECK(judge(PowerClaim::Kind::rebooted, gap_begins + 600ms) == Judgment::Kind::undecided);
  answers(gap_begins + 600ms, 20s);
  CHECK(judge(PowerClaim::Kind::rebooted, 20s) == Judgment::Kind::contradicted);
}

TEST_CASE_METHOD(PingedNode, "a node that answers after an outage confirms a reboot, and voids any other answer") {
  answers(0s, 10s);
  answers(13s, 20s);
  CHECK(judge(PowerClaim::Kind::rebooted, 20s) == Judgment::Kind::holds);
  CHECK(judge(PowerClaim::Kind::switched_off, 20s) == Judgment::Kind::superseded);
  CHECK(judge(PowerClaim::Kind::is_off, 20s) == Judgment::Kind::superseded);
}
