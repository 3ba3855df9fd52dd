// Randomized test of the fencer's invariants. A seed determines the devices, the topology and the agents' results.
#include <algorithm>
#include <map>
#include <set>

#include "cluster.hpp"
#include "tests/support/scaled.hpp"

using namespace relevo::fencer::testing;
using relevo::Rng;
using relevo::fencer::Call;
using relevo::fencer::Job;

namespace {

struct Draw {
  relevo::cib::Document document;
  std::map<std::string, std::set<std::string>> banned{};  ///< by device
  std::set<std::string> disabled{};
  std::map<int, std::vector<std::string>> levels{};
};

Draw draw(Rng& rng) {
  static const std::vector<std::string> options{"",
                                                "pcmk_host_check=none",
                                                "pcmk_host_check=status",
                                                "pcmk_host_list=n2",
                                                "pcmk_host_map=n2:9;n1:8",
                                                "pcmk_host_list=n1",
                                                "pcmk_reboot_action=off"};
  Draw d{cluster("")};
  std::string devices, constraints, levels;
  const std::vector<std::string> ids{"a", "b", "c", "d"};
  for (std::size_t i = 0; i < 1 + rng.below(ids.size()); ++i) {
    const bool is_disabled = rng.chance(1, 6);
    if (is_disabled) d.disabled.insert(ids[i]);
    devices += device(ids[i], options[rng.below(options.size())], is_disabled ? "target-role=Stopped" : "");
    for (const auto& node : all_nodes) {
      if (!rng.chance(1, 5)) continue;
      d.banned[ids[i]].insert(node);
      constraints += fmt::format("<rsc_location id='{0}-{1}' rsc='{0}' node='{1}' score='-INFINITY'/>", ids[i], node);
    }
    if (const auto index = static_cast<int>(rng.below(3)); index > 0) d.levels[index].push_back(ids[i]);
  }
  const bool has_topology = rng.chance(1, 2) && !d.levels.empty();
  if (!has_topology) d.levels.clear();
  for (const auto& [index, names] : d.levels) levels += level(index, "target='n2'", relevo::join(names, ","));
  d.document = cluster(devices, "<constraints>" + constraints + "</constraints>" +
                                    (has_topology ? "<fencing-topology>" + levels + "</fencing-topology>" : ""));
  return d;
}

/// The record of one job. Each call is paired with whether it succeeded.
struct Course {
  std::vector<std::pair<Call, bool>> calls;
  relevo::fencer::Outcome outcome;
  std::string text;
};

Course follow(const Draw& d, std::uint64_t seed) {
  Rng rng(seed);
  std::vector<std::string> online{"n1", "n2", "n3"};
  if (rng.chance(2, 3)) online.erase(online.begin() + 1);
  if (rng.chance(1, 4)) online.erase(online.begin());
  Job job(d.document, reboot(), online, "key", seed);
  relevo::Instant now{};
  Course course;
  auto calls = job.start(now);
  while (!job.outcome()) {
    if (calls.empty()) {
      now = *job.next_deadline();
      calls = job.on_time(now);
    }
    REQUIRE(calls.size() == 1);
    REQUIRE(course.calls.size() < 100);
    const auto call = calls.front();
    REQUIRE(std::find(online.begin(), online.end(), call.node) != online.end());
    const auto luck = rng.below(10);
    const auto& end = luck < 5 ? works : luck < 7 ? fails : luck == 7 ? is_no : luck == 8 ? cannot : missing;
    course.calls.emplace_back(call, luck < 5);
    course.text += fmt::format("{} {} {}; ", call.operation.resource, call.operation.task, call.node);
    now += std::chrono::seconds(rng.below(30));
    if (rng.chance(1, 12)) {
      std::erase(online, call.node);
      course.calls.back().second = false;
      calls = job.on_node_lost(call.node, now);
    } else if (rng.chance(1, 12)) {
      course.calls.back().second = false;
      now = *job.next_deadline();
      calls = job.on_time(now);
    } else {
      relevo::executor::OperationResult result;
      result.operation = call.operation;
      result.rc = end.rc;
      result.status = end.status;
      calls = job.on_result(call.node, result, now);
    }
  }
  CHECK(calls.empty());
  course.outcome = *job.outcome();
  return course;
}

bool switched_off(const Course& course, const std::string& device) {
  return std::any_of(course.calls.begin(), course.calls.end(), [&](const auto& made) {
    const auto& task = made.first.operation.task;
    return made.second && made.first.operation.resource == device && (task == "off" || task == "reboot");
  });
}

}  // namespace

TEST_CASE("random clusters: a job terminates, uses only permitted devices and nodes, and succeeds only after fencing") {
  std::size_t successes = 0, failures = 0;
  for (std::uint64_t seed = 1; seed <= relevo::test::scaled(3000U); ++seed) {
    INFO("seed " << seed);
    Rng rng(seed);
    const auto d = draw(rng);
    const auto course = follow(d, seed);
    INFO(course.text);
    for (const auto& [call, worked] : course.calls) {
      const auto& device = call.operation.resource;
      REQUIRE_FALSE(d.disabled.contains(device));
      if (const auto banned = d.banned.find(device); banned != d.banned.end())
        REQUIRE_FALSE(banned->second.contains(call.node));
    }
    if (!course.outcome.success) {
      ++failures;
      REQUIRE_FALSE(course.outcome.reason.empty());
      continue;
    }
    ++successes;
    const auto by = relevo::split(course.outcome.devices, ',');
    for (const auto& device : by) REQUIRE(switched_off(course, device));
    const bool is_whole_level = d.levels.empty() || std::any_of(d.levels.begin(), d.levels.end(),
                                                                [&](const auto& entry) { return entry.second == by; });
    REQUIRE(is_whole_level);
    REQUIRE(follow(d, seed).text == course.text);
  }
  CHECK(successes > relevo::test::scaled(500U));
  CHECK(failures > relevo::test::scaled(500U));
}
