// Which version is on whose disk, and when a change counts as stored.
#include <catch2/catch.hpp>

#include "resmgr/controller/replica/digest.hpp"
#include "resmgr/controller/sync/disks.hpp"
#include "resmgr/controller/sync/requests.hpp"

using namespace relevo;
using namespace relevo::controller;

namespace {
const groups::Member ann{NodeId(1), 1};
const groups::Member bob{NodeId(2), 1};

Persist text(std::string cib) {
  Persist write;
  write.cib = std::move(cib);
  return write;
}
}  // namespace

TEST_CASE("disks: one write at a time, the latest text next", "[controller]") {
  Disks disks;
  disks.changed({0, 1, 5}, text("a"));
  const auto first = disks.take_write({});
  REQUIRE(first.has_value());
  CHECK(first->cib == "a");
  disks.changed({0, 2, 0}, text("b"));
  disks.changed({0, 3, 0}, text("c"));
  CHECK_FALSE(disks.take_write({}).has_value());
  const auto told = disks.written(first->ticket, {}, {});
  REQUIRE(told.has_value());
  CHECK(told->version == cib::Version{0, 1, 0});
  CHECK(disks.take_write({})->cib == "c");
}

TEST_CASE("disks: a failed write confirms nothing, is told, and comes again until it works", "[controller]") {
  Disks disks;
  Instant now{};
  disks.changed({0, 1, 0}, text("a"));
  disks.set_apart({"cib.xml.apart-0.7", "theirs"});
  CHECK_FALSE(disks.written(disks.take_write(now)->ticket, verbatim("disk full"), now).has_value());
  CHECK(disks.trouble(now).text() == "disk full");
  CHECK_FALSE(disks.take_write(now).has_value());
  now += std::chrono::seconds(2);
  const auto again = disks.take_write(now);
  REQUIRE(again.has_value());
  CHECK(again->cib == "a");
  REQUIRE(again->apart.has_value());
  CHECK(again->apart->text == "theirs");
  CHECK(disks.written(again->ticket, {}, now).has_value());
  CHECK(disks.trouble(now).empty());
  CHECK_FALSE(disks.take_write(now).has_value());
}

TEST_CASE("disks: a write that never ends is trouble, too", "[controller]") {
  Disks disks;
  disks.changed({0, 1, 0}, text("a"));
  const auto write = disks.take_write({});
  CHECK(disks.trouble(Instant{} + std::chrono::seconds(1)).empty());
  CHECK_FALSE(disks.trouble(Instant{} + std::chrono::seconds(10)).empty());
  CHECK(disks.written(write->ticket, {}, {}).has_value());
  CHECK(disks.trouble(Instant{} + std::chrono::seconds(10)).empty());
}

TEST_CASE("disks: a write that a sync overtook confirms nothing", "[controller]") {
  Disks disks;
  disks.changed({0, 4, 0}, text("mine"));
  const auto write = disks.take_write({});
  disks.forget_members();
  disks.changed({0, 4, 0}, text("theirs"));
  CHECK_FALSE(disks.written(write->ticket, {}, {}).has_value());
}

TEST_CASE("disks: the lowest version counts, and only when everyone has spoken", "[controller]") {
  Disks disks;
  disks.changed({0, 1, 0}, text("a"));
  disks.changed({0, 2, 0}, text("b"));
  CHECK(disks.heard(ann, {{0, 2, 0}, text_digest("b")}));
  CHECK_FALSE(disks.lowest({ann, bob}).has_value());
  CHECK(disks.heard(bob, {{0, 1, 0}, text_digest("a")}));
  CHECK(disks.lowest({ann, bob}) == cib::Version{0, 1, 0});
  disks.depart(bob);
  CHECK(disks.lowest({ann}) == cib::Version{0, 2, 0});
}

TEST_CASE("disks: another text under the same version is noticed", "[controller]") {
  Disks disks;
  disks.changed({0, 1, 0}, text("a"));
  CHECK_FALSE(disks.heard(bob, {{0, 1, 0}, text_digest("z")}));
}

TEST_CASE("commands: each is answered once, in time or with what is known", "[controller]") {
  PendingCommands commands;
  const Instant later = Instant{} + std::chrono::seconds(10);
  commands.add(ConnectionId(1), 11, Command{5, 0, CleanupRequest{}}, later, {});
  commands.add(ConnectionId(1), 12, Command{5, 0, CleanupRequest{}}, later, {});
  const auto sent = commands.take_unsent(true);
  REQUIRE(sent.size() == 2);
  CHECK(sent[0].id < sent[1].id);
  CHECK(commands.take_unsent(true).empty());
  commands.find(sent[0].id)->applied = cib::Version{0, 3, 0};
  CHECK(commands.stored_everywhere({0, 2, 0}).empty());
  CHECK(commands.stored_everywhere({0, 3, 0}).size() == 1);
  CHECK(commands.expire(Instant{}).empty());
  const auto late = commands.expire(later);
  REQUIRE(late.size() == 1);
  CHECK(std::get<Error>(late[0].answer).kind == ErrorKind::timeout);
  CHECK(commands.is_empty());
}

TEST_CASE("commands: what was never sent says that nothing was done", "[controller]") {
  PendingCommands commands;
  commands.add(ConnectionId(1), 11, Command{5, 0, CleanupRequest{}}, Instant{}, {});
  const auto late = commands.expire(Instant{});
  REQUIRE(late.size() == 1);
  CHECK(std::get<Error>(late[0].answer).kind == ErrorKind::try_again);
}

TEST_CASE("commands: what is no change does not wait for the votes that a change needs", "[controller]") {
  PendingCommands commands;
  commands.add(ConnectionId(1), 11, Command{5, 0, cib::Change{}}, Instant{}, {});
  commands.add(ConnectionId(1), 12, Command{5, 0, CleanupRequest{}}, Instant{}, {});
  const auto first = commands.take_unsent(false);
  REQUIRE(first.size() == 1);
  CHECK(std::holds_alternative<CleanupRequest>(first[0].what));
  const auto second = commands.take_unsent(true);
  REQUIRE(second.size() == 1);
  CHECK(second[0].id > first[0].id);  // whoever applied the second takes the first for applied
}

TEST_CASE("commands: without quorum a change that was sent before is in doubt, another one is refused",
          "[controller]") {
  PendingCommands commands;
  commands.add(ConnectionId(1), 11, Command{5, 0, cib::Change{}}, Instant{}, {});
  REQUIRE(commands.take_unsent(true).size() == 1);
  commands.resend_all();
  commands.add(ConnectionId(1), 12, Command{5, 0, cib::Change{}}, Instant{}, {});
  const auto refused = commands.refuse_changes({verbatim("no quorum"), ErrorKind::no_quorum});
  REQUIRE(refused.size() == 2);
  CHECK(std::get<Error>(refused[0].answer).kind == ErrorKind::timeout);
  CHECK(std::get<Error>(refused[0].answer).message.find("may have applied it") != std::string::npos);
  CHECK(std::get<Error>(refused[1].answer).kind == ErrorKind::no_quorum);
}

TEST_CASE("A write carries the configurations that it supersedes, for the history") {
  relevo::controller::Disks disks;
  for (const std::uint64_t epoch : {1U, 2U, 3U}) {
    relevo::controller::Persist write;
    write.cib = std::to_string(epoch);
    disks.changed({0, epoch, 0}, std::move(write));
  }
  const auto write = disks.take_write({}).value();
  REQUIRE(write.superseded.size() == 2);
  CHECK(write.superseded[0].cib + write.superseded[1].cib + write.cib == "123");
  CHECK_FALSE(write.superseded[0].is_single_change);  // the first one after a sync
  CHECK((write.superseded[1].is_single_change && write.is_single_change));
}
