// Tests the fence times and results that are reported to DLM.
#include "resmgr/dlm_fencing/fence_wait.hpp"

#include <catch2/catch.hpp>

using namespace relevo;
using namespace relevo::dlm_fencing;
using model::FenceState;
using Step = FenceWait::Step;

namespace {

constexpr NodeId target(2);
constexpr WallTime now{10'000};
constexpr Instant start(1h);

/// The target has joined in ring 8, ten minutes ago.
Facts member() {
  Facts facts{target, "n2", {}, {}};
  facts.membership.arrivals = {{8, 600s, {target}}};
  facts.membership.incarnations = {{target, 1}};
  facts.membership.members = {target};
  facts.membership.grace = 3s;
  return facts;
}

void add_fence(Facts& facts, std::uint64_t ring, FenceState state, std::int64_t at = 0,
               const std::string& action = "reboot") {
  model::Fence fence{"n2", action, state, "", "", "", {at}};
  fence.number = ring * model::fence_numbers_per_ring + facts.fences.size();
  facts.fences.insert(facts.fences.begin(), fence);
}

std::int64_t seconds_of(const Facts& facts) { return last_fence_time(facts, now).value_or(WallTime{}).seconds; }

}  // namespace

TEST_CASE("only a successful fence of the node has a time") {
  auto facts = member();
  add_fence(facts, 12, FenceState::success, 9'000);
  facts.fences.front().target = "n3";
  add_fence(facts, 12, FenceState::success, 9'001, "on");
  add_fence(facts, 12, FenceState::failed, 9'002);
  add_fence(facts, 12, FenceState::pending, 9'003);
  CHECK(seconds_of(facts) == 0);
  CHECK(is_being_fenced(facts));
  facts.fences.front().state = FenceState::success;
  CHECK(seconds_of(facts) == 9'003);
}

TEST_CASE("a fence that a fast clock has dated does not count for a failure after the node has rejoined") {
  auto facts = member();
  add_fence(facts, 4, FenceState::success, 20'000);
  facts.membership.arrivals.push_back({16, 1s, {target}});
  CHECK(seconds_of(facts) == now.seconds - 601);
}

TEST_CASE("DLM keeps waiting after a failed fence, until a confirmation") {
  auto facts = member();
  add_fence(facts, 4, FenceState::success);
  FenceWait wait(facts, 300s, start);
  CHECK(wait.since_ring() == 8);
  CHECK(wait.next(facts, start) == Step::request);
  add_fence(facts, 12, FenceState::failed);
  wait.on_failure(start);
  CHECK(wait.next(facts, start + 59s) == Step::wait);
  CHECK(wait.next(facts, start + 60s) == Step::request);
  add_fence(facts, 12, FenceState::success, 0, "off");
  CHECK(wait.next(facts, start + 1s) == Step::done);
}

TEST_CASE("the resource manager decides whether a finished fence still holds") {
  auto facts = member();
  add_fence(facts, 8, FenceState::success);
  CHECK(FenceWait(facts, 300s, start).next(facts, start) == Step::request);
}

TEST_CASE("the success of a fence from before the last join does not end the wait") {
  auto facts = member();
  add_fence(facts, 4, FenceState::pending);
  const FenceWait wait(facts, 300s, start);
  facts.fences.front().state = FenceState::success;
  CHECK(wait.next(facts, start) == Step::request);
}

TEST_CASE("a node that restarts during the wait is not fenced before DLM can cancel the request") {
  auto facts = member();
  const FenceWait wait(facts, 300s, start);
  facts.membership.arrivals.push_back({16, 299s, {target}});
  CHECK(wait.next(facts, start) == Step::request);  // The same daemon is back, and the node still has its locks.
  facts.membership.incarnations[target] = 2;
  CHECK(wait.next(facts, start) == Step::wait);
  facts.membership.arrivals.back().age = 300s;
  CHECK(wait.next(facts, start) == Step::request);
}

TEST_CASE("with a priority delay, DLM lets the DC request the fence") {
  auto facts = member();
  facts.has_priority_delay = true;
  const FenceWait wait(facts, 300s, start);
  CHECK(wait.next(facts, start + 14s) == Step::wait);
  CHECK(wait.next(facts, start + 15s) == Step::request);
  add_fence(facts, 12, FenceState::pending);
  CHECK(wait.next(facts, start) == Step::request);
}

TEST_CASE("a fenced node that is back before its loss was noticed is not fenced again at once") {
  auto facts = member();
  facts.membership.arrivals.push_back({12, 1s, {target}, true});
  CHECK(FenceWait(facts, 300s, start).next(facts, start) == Step::request);  // Only its daemon has restarted.
  add_fence(facts, 8, FenceState::success);
  CHECK(FenceWait(facts, 300s, start).next(facts, start) == Step::wait);
  const auto fault = GENERATE(0, 1, 2);
  if (fault == 0) facts.membership.arrivals.back().age = 60s;                  // A process has failed since.
  if (fault == 1) facts.membership.members.clear();                            // The node has failed again.
  if (fault == 2) facts.membership.arrivals.back().follows_departure = false;  // DLM has seen the loss long ago.
  CHECK(FenceWait(facts, 300s, start).next(facts, start) == Step::request);
}

TEST_CASE("the join of another node does not keep DLM from sharing a pending fence") {
  auto facts = member();
  facts.membership.arrivals.push_back({16, 1s, {NodeId(3)}});
  CHECK(FenceWait(facts, 300s, start).since_ring() == 8);
  facts.membership.arrivals.erase(facts.membership.arrivals.begin());
  CHECK(FenceWait(facts, 300s, start).since_ring() == 16);
}

TEST_CASE("a fence has no time after the node was unfenced without a join") {
  auto facts = member();
  add_fence(facts, 8, FenceState::success, 20'000);
  add_fence(facts, 8, FenceState::success, 20'001, "on");
  CHECK(seconds_of(facts) == 0);
}
