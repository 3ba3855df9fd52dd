// Tests which signs of life contradict the answer of a power device.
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
  /// Reports a probe every 50 ms, and no reply.
  void is_silent(Duration from, Duration until) {
    for (auto time = from; time < until; time += 50ms)
      signs_.add({relevo::NodeId(2), SignOfLife::Source::probe, {}, {}, 50ms}, Instant{} + time);
  }
  /// Reports a "port unreachable" error once per second, as a host does that filters echo requests.
  void reports_closed_port(Duration until) {
    for (Duration time{}; time <= until; time += 1s) {
      signs_.add({relevo::NodeId(2), SignOfLife::Source::ping, {}, {}, 1250ms}, Instant{} + time);
      is_silent(time, time + 1s);
    }
  }
  /// Reports a sign from before the watch, which begins at `now`.
  void was_last_heard(Duration time, Duration now) {
    signs_.add({relevo::NodeId(2), SignOfLife::Source::ping, now - time, time, 250ms}, Instant{} + now);
  }
  [[nodiscard]] Judgment::Kind judge(PowerClaim::Kind claim, Duration now) const {
    return signs_.judge({claim, Instant{} + 10s, Instant{} + 14s}, Instant{} + now).kind;
  }

 private:
  SignsOfLife signs_;
};

}  // namespace

TEST_CASE_METHOD(PingedNode, "a power status holds at once only if the node has been silent since its loss") {
  const bool is_lossy = GENERATE(false, true);
  if (is_lossy)
    answers(0s, 9700ms);
  else
    was_last_heard(9700ms, 10s);
  CHECK(judge(PowerClaim::Kind::is_off, 10100ms) == (is_lossy ? Judgment::Kind::undecided : Judgment::Kind::holds));
  CHECK(judge(PowerClaim::Kind::rebooted, 10100ms) == Judgment::Kind::undecided);
}

TEST_CASE_METHOD(PingedNode, "a few lost pings do not count as a reboot") {
  const Duration gap_begins = GENERATE(11000ms, 13600ms, 15000ms);
  answers(0s, gap_begins);
  is_silent(gap_begins, gap_begins + 600ms);
  CHECK(judge(PowerClaim::Kind::rebooted, gap_begins + 600ms) == Judgment::Kind::undecided);
  answers(gap_begins + 600ms, 20s);
  CHECK(judge(PowerClaim::Kind::rebooted, 20s) == Judgment::Kind::contradicted);
}

TEST_CASE_METHOD(PingedNode, "a node that answers after an outage confirms a reboot, and voids any other answer") {
  answers(0s, 10s);
  is_silent(10s, 13s);
  answers(13s, 20s);
  CHECK(judge(PowerClaim::Kind::rebooted, 20s) == Judgment::Kind::holds);
  CHECK(judge(PowerClaim::Kind::switched_off, 20s) == Judgment::Kind::superseded);
  CHECK(judge(PowerClaim::Kind::is_off, 20s) == Judgment::Kind::superseded);
}

TEST_CASE_METHOD(PingedNode, "a pause of the observer is neither a silence nor a reboot of the node") {
  answers(0s, 13s);
  CHECK(judge(PowerClaim::Kind::rebooted, 18s) == Judgment::Kind::undecided);
  answers(18s, 20s);
  CHECK(judge(PowerClaim::Kind::rebooted, 20s) == Judgment::Kind::superseded);
}

TEST_CASE_METHOD(PingedNode, "a node that was heard after the answer must stay silent for longer") {
  const Duration last_reply = GENERATE(14s, 15s);
  answers(0s, last_reply);
  is_silent(last_reply, last_reply + 1s);
  const auto after_one_second = last_reply == 14s ? Judgment::Kind::holds : Judgment::Kind::undecided;
  CHECK(judge(PowerClaim::Kind::rebooted, last_reply + 1s) == after_one_second);
  is_silent(last_reply + 1s, last_reply + 3s);
  CHECK(judge(PowerClaim::Kind::rebooted, last_reply + 3s) == Judgment::Kind::holds);
}

TEST_CASE_METHOD(PingedNode, "a short outage of a node that was heard after the answer confirms no reboot") {
  answers(0s, 15s);
  is_silent(15s, 16500ms);
  answers(16500ms, 20s);
  CHECK(judge(PowerClaim::Kind::rebooted, 20s) == Judgment::Kind::superseded);
}

TEST_CASE_METHOD(PingedNode, "the normal spacing of the errors of a closed port confirms no reboot") {
  reports_closed_port(14s);
  CHECK(judge(PowerClaim::Kind::rebooted, 15s) == Judgment::Kind::undecided);
}
