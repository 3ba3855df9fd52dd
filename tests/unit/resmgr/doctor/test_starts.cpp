// Tests for the evidence of starts, and for the file systems that a trial may use.
#include <catch2/catch.hpp>

#include "common/base/rng.hpp"
#include "common/message/codes/change.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/doctor/file_comments.hpp"
#include "resmgr/doctor/local_mounts.hpp"
#include "resmgr/doctor/start_history.hpp"
#include "resmgr/takeover/start_rules.hpp"
#include "resmgr/takeover/verdict.hpp"

namespace relevo::doctor {
namespace {

using takeover::Obstacle;
using takeover::StartEvidence;
using takeover::StartState;
using takeover::Verdict;
using Parts = std::vector<StartEvidence>;

/// Records the trial of a service that has only one resource.
void record_trial(StartEvidence& start, bool has_passed, bool sought_peers, std::int64_t at) {
  Parts parts{start};
  takeover::TrialResult trial{.at = at, .sought_peers = sought_peers};
  if (!has_passed) trial.failed_part = 0;
  takeover::record_trial(parts, trial);
  start = parts.front();
}

/// Returns the verdict for each part on each node.
std::vector<Verdict> verdicts_of(const std::vector<Parts>& nodes) {
  std::vector<Verdict> verdicts;
  for (const auto& parts : nodes)
    for (std::size_t i = 0; i < parts.size(); ++i) {
      Parts all;
      for (const auto& other : nodes) all.push_back(other[i]);
      verdicts.push_back(is_proven(parts[i])        ? Verdict::ready
                         : is_defect(parts[i], all) ? Verdict::blocked
                                                    : Verdict::unchecked);
    }
  return verdicts;
}

TEST_CASE("configuration files that differ only in comments have the same settings") {
  const std::string plain = "listen 80;\n  root /srv;\n";
  for (const auto* text : {"# a\nlisten 80;\n\n  ; b\n  root /srv;  \n// c", "listen 80; #a\n  root /srv;\t# it's b\n",
                           "listen 80; // a\n  root /srv;"})
    CHECK(without_comments(text) == plain);
  for (const std::string line : {"#!/bin/sh", "#include <base>", "color #fff", "key 'a # b'", R"(key "a \" # b")",
                                 "url http://a/#b", "//server/share /mnt", ";;"})
    CHECK(without_comments(line) == line + "\n");
}

TEST_CASE("a failed trial is a defect only if the same trial has passed before or elsewhere") {
  StartEvidence here, elsewhere;
  record_trial(here, false, false, 1);
  CHECK_FALSE(is_defect(here, {here, elsewhere}));
  record_trial(elsewhere, true, false, 1);
  CHECK(is_defect(here, {here, elsewhere}));
  record_obstacle(here, takeover::Obstacle::limit);
  CHECK(is_defect(here, {here, elsewhere}));
  record_trial(here, false, true, 2);
  CHECK(is_defect(here, {here, elsewhere}));
  record_trial(here, true, false, 3);
  record_trial(here, false, true, 4);
  CHECK_FALSE(is_defect(here, {here, elsewhere}));
}

TEST_CASE("a trial that does not pass improves no verdict, and one without a result changes none") {
  for (std::uint64_t seed = 0; seed < 500; ++seed) {
    INFO("seed " << seed);
    Rng rng(seed);
    const auto count = 1 + rng.below(4);
    std::vector nodes(2, Parts(count));
    for (std::int64_t at = 1; at <= 40; ++at) {
      auto& parts = nodes[rng.below(2)];
      if (auto& part = parts[rng.below(count)]; rng.chance(1, 4))
        record_start(part, rng.chance(3, 4), at);
      else if (is_proven(part) && rng.chance(1, 3))
        part.state = StartState::outdated;
      takeover::TrialResult trial{.at = at, .sought_peers = rng.chance(1, 3), .is_scheduled = rng.chance(1, 2)};
      if (rng.chance(2, 3)) trial.failed_part = rng.below(count);
      if (rng.chance(1, 3)) trial.obstacle = static_cast<Obstacle>(rng.between(1, 6));
      const auto before = verdicts_of(nodes);
      takeover::record_trial(parts, trial);
      const auto after = verdicts_of(nodes);
      if (trial.obstacle == Obstacle::cancelled || trial.obstacle == Obstacle::limit)
        REQUIRE(after == before);
      else if (trial.failed_part || trial.obstacle != Obstacle::none)
        REQUIRE(std::ranges::equal(after, before, std::greater_equal()));
      else
        REQUIRE(std::ranges::all_of(parts, [&](const StartEvidence& one) {
          return (is_proven(one) && one.at == at) || (trial.is_scheduled && one.state == StartState::start_failed);
        }));
    }
  }
}

TEST_CASE("a real start outweighs a trial that is known not to suit the service") {
  StartEvidence start;
  record_start(start, true, 1);
  record_trial(start, false, false, 2);
  CHECK_FALSE(is_proven(start));
  record_start(start, true, 3);
  record_trial(start, false, false, 4);
  record_obstacle(start, takeover::Obstacle::storage);
  CHECK(is_proven(start));
  CHECK(age_of(start, 3 + 7200) == "2 h");
}

TEST_CASE("the history shows a failed start, an early exit and a change of parameters") {
  const auto state_after = [](std::int64_t seconds, const UserMessage& item) {
    ResourceCheck resource;
    resource.id = "a";
    resource.parameters["ip"] = "new";
    StartEvidence start;
    StartHistory({events::event_entry({100}, {msg::event::resource_started("a:0", "n1")}),
                  events::event_entry({100 + seconds}, {item})},
                 "n1")
        .apply(resource, 0, start);
    return start.state;
  };
  CHECK(state_after(99, msg::event::operation_failed("start", "a", "n1", "error")) == StartState::start_failed);
  CHECK(state_after(99, msg::event::operation_failed("start", "a", "n2", "error")) == StartState::started);
  CHECK(state_after(2, msg::event::operation_failed("monitor", "a", "n1", "error")) == StartState::start_failed);
  CHECK(state_after(99, msg::event::operation_failed("monitor", "a", "n1", "error")) == StartState::started);
  CHECK(state_after(99, msg::change::set("a", "ip", "new")) == StartState::none);
  CHECK(state_after(99, msg::change::set("a", "target-role", "Started")) == StartState::started);
}

TEST_CASE("observations survive their encoding, and do not disturb the static results") {
  const takeover::Observations all{{{1, {StartState::trial_failed, 9, takeover::Obstacle::limit, 3, true}}},
                                   {{2, "n1"}},
                                   {{"a", "storage.drbd"}},
                                   {{"a", "TCP", 1, 80}}};
  const auto text = takeover::encode_record({}, {}, all);
  CHECK(takeover::decode_observations(text) == all);
  CHECK(takeover::decode_record(text).empty());
}

TEST_CASE("a file system is local only if the node is known to own it") {
  const auto found = find_local_mounts(
      {parse_mount_table(R"(2 1 0:5 / /run rw - tmpfs tmpfs rw
1 0 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
3 1 8:2 / /var\040x rw - xfs /dev/sda2 rw
4 1 8:1 /opt /bound rw - ext4 /dev/sda1 rw
5 1 8:17 / /managed rw - ext4 /dev/sdb1 rw
6 1 8:17 /a /alias rw - ext4 /dev/sdb1 rw
7 5 0:6 / /managed/tmp rw - tmpfs tmpfs rw
8 1 0:7 / /nfs rw - nfs4 server:/ rw
9 1 8:33 / /manual rw - ext4 /dev/sdc1 rw
10 1 8:49 / /san rw - ext4 /dev/remote rw
11 1 0:8 / /auto rw - autofs systemd-1 rw
12 11 8:2 / /auto rw - xfs /dev/sda2 rw
13 1 0:9 / /covered rw - tmpfs tmpfs rw
14 13 0:10 / /covered rw - fuse.sshfs host: rw
15 1 0:11 / /nfs/hidden rw - tmpfs tmpfs rw
16 1 0:12 / /proc rw - proc proc rw)"),
       "a /var\\040x xfs\nb /alias none bind\nc /nfs nfs\nd /san ext4\ne /later ext4 noauto\nf none swap\n",
       {"/managed", "/standby"},
       [](const std::string& source) { return source == "/dev/remote"; }});
  std::set<std::string> local;
  for (const auto& mount : found.local) local.insert(mount.path);
  CHECK(local == std::set<std::string>{"/", "/run", "/var x", "/bound"});
  for (const auto* path :
       {"/managed/a", "/alias", "/nfs", "/manual", "/san", "/auto", "/covered", "/later", "/standby"})
    CHECK(found.is_excluded(path));
  CHECK_FALSE(found.is_excluded("/sandbox"));
}

}  // namespace
}  // namespace relevo::doctor
