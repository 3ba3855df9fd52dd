// When a node leaves an address to another host.
#include <catch2/catch.hpp>

#include "cli/plans/run/conflicts.hpp"
#include "common/message/codes/run.hpp"

namespace relevo::cli::run_file::conflict_test {
namespace {

Address ip(const char* text) { return parse_ip(text).value(); }

/// The node 10.0.0.2, and one other host that answers for `answers`.
struct Watcher {
  /// Returns when the verdict has changed, or nothing if it stays for 20 s.
  std::optional<Duration> time_to_change() {
    for (const auto start = now; now < start + 20s; now += 10ms) {
      const auto verdict = conflicts.step(holdings, now);
      for (const auto& probe : verdict.probes)
        if (answers.contains(probe.target)) conflicts.on_answer(probe.target, {2, 0, 0, 0, 0, 1}, now);
      announcements += verdict.announcements.size();
      notes.insert(notes.end(), verdict.notes.begin(), verdict.notes.end());
      if (std::exchange(is_taken, verdict.taken.contains(vip)) != is_taken) return now - start;
    }
    return std::nullopt;
  }

  Address vip = ip("10.0.0.100");
  Holdings holdings{
      {vip}, {vip}, {}, {{"low", {ip("10.0.0.1")}}, {"self", {ip("10.0.0.2")}, true}, {"high", {ip("10.0.0.3")}}}};
  std::set<Address> answers{vip};
  Conflicts conflicts;
  Instant now{100s};
  bool is_taken = false;
  std::size_t announcements = 0;
  std::vector<Note> notes;
};

TEST_CASE_METHOD(Watcher, "a holder yields to a listed host, sooner if that has the lower address") {
  const bool is_lower = GENERATE(false, true);
  answers.insert(ip(is_lower ? "10.0.0.1" : "10.0.0.3"));
  const auto yielded = time_to_change().value();
  CHECK(yielded > (is_lower ? 3s : 4s));
  CHECK(yielded < (is_lower ? 3500ms : 4500ms));
  holdings.local.clear();
  CHECK_FALSE(time_to_change());
  answers.erase(vip);
  CHECK(time_to_change().value() < 3s);
}

TEST_CASE_METHOD(Watcher, "a holder only warns about a host that is not listed, or about a router with proxy ARP") {
  if (GENERATE(false, true)) answers.insert({ip("10.0.0.1"), ip("10.0.0.2")});
  CHECK_FALSE(time_to_change());
  REQUIRE(notes.size() == 1);
  CHECK(notes.front().message.is(msg::run::address_shared));
}

TEST_CASE_METHOD(Watcher, "a holder announces its address when another host has stopped answering for it") {
  REQUIRE_FALSE(time_to_change());
  CHECK(announcements == 0);
  answers.clear();
  REQUIRE_FALSE(time_to_change());
  CHECK(announcements == 2);
}

TEST_CASE_METHOD(Watcher, "a holder only warns about a copy on a member") {
  answers.insert(ip("10.0.0.1"));
  holdings.hosts.front().is_member = true;
  CHECK_FALSE(time_to_change());
  CHECK(notes.size() == 1);
}

TEST_CASE_METHOD(Watcher, "a holder does not yield to the earlier answers of a member that has left") {
  answers.insert(ip("10.0.0.1"));
  holdings.hosts.front().is_member = true;
  REQUIRE_FALSE(time_to_change());
  answers.clear();
  holdings.hosts.front().is_member = false;
  CHECK_FALSE(time_to_change());
}

TEST_CASE_METHOD(Watcher, "a node starts no address for which any host answers") {
  holdings.local.clear();
  CHECK(time_to_change().value() < 60ms);
}

TEST_CASE_METHOD(Watcher, "the address of a killed holder does not delay the takeover") {
  holdings.local.clear();
  holdings.on_members = {vip};
  REQUIRE_FALSE(time_to_change());
  holdings.on_members.clear();
  CHECK(time_to_change().value() >= 2900ms);
}

TEST_CASE_METHOD(Watcher, "a pause of the process does not count as silence") {
  holdings.local.clear();
  REQUIRE(time_to_change());
  now += 1min;
  CHECK_FALSE(time_to_change());
}

}  // namespace
}  // namespace relevo::cli::run_file::conflict_test
