// Tests for the replicated state without a controller: cleanups, unproven nodes and the lineage.
#include <catch2/catch.hpp>

#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/model/ocf.hpp"

using namespace relevo;
using namespace relevo::controller;

namespace {

const groups::Member here{NodeId(1), 1};

/// Returns a state in which node 1 is a member. Node 2 is offline, and its history has a failed start of `d`.
Replica with_absent_failure() {
  cib::Document cib;
  set_standing(cib, "1", "n1", Standing::member);
  set_standing(cib, "2", "n2", Standing::left);
  executor::OperationResult failure;
  failure.operation.resource = "d";
  failure.operation.klass = "ocf";
  failure.operation.provider = "heartbeat";
  failure.operation.type = "Dummy";
  failure.operation.task = "start";
  failure.operation.transition_key = "1:2:0:00000001-0000-4000-8000-000000000001";
  failure.rc = 1;
  failure.status = model::OpStatus::error;
  record(cib, "2", "n2", failure);
  Image image;
  image.cib = cib.text();
  image.names = {{NodeId(1), "n1"}, {NodeId(2), "n2"}};
  Hello hello;
  hello.name = "n1";
  hello.details.level = own_level;
  Replica replica;
  REQUIRE(replica.load(image, here, {{here, hello}}));
  return replica;
}

std::size_t cleaned(Replica& replica, const std::string& node) {
  const auto outcome = replica.apply(Command{7, 1, CleanupRequest{"d", node, true}}, NodeId(1));
  const auto* what = std::get_if<Cleaned>(&outcome.answer);
  REQUIRE(what != nullptr);
  return what->items.size();
}

}  // namespace

TEST_CASE("replica: a cleanup clears a failure on an offline node only if it names that node", "[controller]") {
  auto named = with_absent_failure();
  CHECK(cleaned(named, "n2") == 1);
  auto everywhere = with_absent_failure();
  CHECK(cleaned(everywhere, "") == 0);
}

TEST_CASE("replica: a pending promote survives an earlier result", "[controller]") {
  auto replica = with_absent_failure();
  executor::OperationResult result;
  result.operation.resource = "d";
  result.operation.task = "promote";
  replica.apply(OpResult{"n1", pending(result.operation, {})});
  REQUIRE(has_pending(replica.cib(), "1"));
  result.operation.task = "start";
  result.status = model::OpStatus::done;
  replica.apply(OpResult{"n1", result});
  CHECK(has_pending(replica.cib(), "1"));
}

TEST_CASE("replica: a change is rejected while only an offline node may have the latest configuration",
          "[controller]") {
  const groups::Member other{NodeId(2), 1};
  const auto refused = [&](std::vector<bool> proven) {
    Image image;
    image.cib = cib::Document().text();
    Hello hello;
    hello.details.level = own_level;
    std::map<groups::Member, Hello> hellos;
    for (const auto& member : {here, other}) {
      hello.details.proven = proven[member.node.value - 1];
      hello.name = fmt::format("n{}", member.node);
      hellos[member] = hello;
    }
    QuorumView quorum;
    quorum.quorate = true;
    quorum.expected_votes = 3;
    quorum.total_votes = quorum.quorum = 2;
    quorum.members = {NodeId(1), NodeId(2)};
    quorum.votes = {1, 1};
    Replica replica;
    replica.set_quorum(quorum);
    REQUIRE(replica.load(image, here, hellos));
    cib::Operation operation{cib::Verb::create, "resources",
                             R"(<primitive id="a" class="ocf" provider="heartbeat" type="Dummy"/>)"};
    const auto outcome = replica.apply(Command{7, 1, cib::Change{{operation}, "n1", "pcs", "root", {1}}}, NodeId(1));
    return std::holds_alternative<Error>(outcome.answer);
  };
  CHECK_FALSE(refused({true, true}));
  CHECK(refused({true, false}));         // one of three nodes has a new disk, and another is offline
  CHECK_FALSE(refused({false, false}));  // a new cluster, before its third node has started
}

TEST_CASE("replica: a new ring does not advance the lineage while a sync is in progress", "[controller]") {
  auto replica = with_absent_failure();
  const auto see = [&](std::uint64_t seq) {
    replica.set_ring({Configuration::Kind::regular, {NodeId(1), seq}, {NodeId(1)}});
    QuorumView quorum;
    quorum.quorate = true;
    quorum.quorum = quorum.expected_votes = quorum.total_votes = 1;
    quorum.members = {NodeId(1)};
    quorum.votes = {1};
    quorum.ring = {NodeId(1), seq};
    replica.set_quorum(quorum);
  };
  see(8);
  CHECK(replica.lineage() == 8);
  replica.begin_sync();
  see(12);
  CHECK(replica.lineage() == 8);
}
