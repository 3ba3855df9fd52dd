// The last guard: which starts and promotes the replicated state refuses.
#include "resmgr/controller/local/limits.hpp"

#include <catch2/catch.hpp>

#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/controller/sync/packets.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;

namespace {

constexpr int still_pending = -1;
const std::string plain_db = R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>)";

std::string cloned_db(const std::string& name, const std::string& value) {
  return fmt::format(R"(<clone id="c"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
    <nvpair id="m2" name="{}" value="{}"/></meta_attributes>{}</clone>)",
                     name, value, plain_db);
}

/// Three nodes with fencing on. n2's last operation of `db` is given, and n1 is asked for another.
struct History {
  cib::Document cib;

  History(const std::string& resource, const std::string& task, int rc, Standing n2 = Standing::member)
      : cib(cib::Document::parse(fmt::format(R"(<cib epoch="1" num_updates="0" admin_epoch="0"
          validate-with="pacemaker-3.0"><configuration><crm_config/><nodes><node id="1" uname="n1"/>
          <node id="2" uname="n2"/></nodes><resources>{}</resources><constraints/></configuration><status/></cib>)",
                                             resource))
                .value()) {
    set_standing(cib, "1", "n1", Standing::member);
    set_standing(cib, "2", "n2", n2);
    auto operation = testing::running("db");
    operation.task = task;
    record(cib, "2", "n2", rc == still_pending ? pending(operation, {}) : testing::done(operation, rc));
  }

  [[nodiscard]] bool refuses(const std::string& task) const {
    auto operation = testing::running("db");
    operation.task = task;
    return find_limit_violation(cib, {"n1", {}, operation}).has_value();
  }
};

}  // namespace

TEST_CASE("a primitive is not started while it may be active on another node") {
  CHECK(History(plain_db, "start", 0).refuses("start"));
  CHECK(History(plain_db, "start", still_pending).refuses("start"));
  CHECK(History(plain_db, "start", 1).refuses("start"));
  CHECK(History(plain_db, "stop", still_pending).refuses("start"));
  CHECK(History(plain_db, "stop", 1).refuses("start"));
  CHECK(History(plain_db, "start", 0, Standing::lost).refuses("start"));
  CHECK_FALSE(History(plain_db, "stop", 0).refuses("start"));
  CHECK_FALSE(History(plain_db, "monitor", 7).refuses("start"));
  CHECK_FALSE(History(plain_db, "monitor", 5).refuses("start"));
  CHECK_FALSE(History(plain_db, "start", 0).refuses("stop"));
}

TEST_CASE("a start that is refused after a failed stop is not a bug") {
  auto start = testing::running("db");
  start.task = "start";
  const auto has_failed_stop = [&](const History& history) {
    const auto violation = find_limit_violation(history.cib, {"n1", {}, start});
    return violation && violation->has_failed_stop;
  };
  CHECK(has_failed_stop(History(plain_db, "stop", 1)));
  CHECK_FALSE(has_failed_stop(History(plain_db, "stop", still_pending)));
  CHECK_FALSE(has_failed_stop(History(plain_db, "start", 1)));
}

TEST_CASE("a pending promote and an unfinished demote count against promoted-max") {
  const auto one = cloned_db("promoted-max", "1");
  CHECK(History(one, "promote", 0).refuses("promote"));
  CHECK(History(one, "promote", still_pending).refuses("promote"));
  CHECK(History(one, "demote", still_pending).refuses("promote"));
  CHECK(History(one, "demote", 1).refuses("promote"));
  CHECK_FALSE(History(one, "demote", 0).refuses("promote"));
  CHECK_FALSE(History(one, "start", 0).refuses("promote"));
  CHECK_FALSE(History(one, "promote", 0).refuses("start"));
  CHECK_FALSE(History(cloned_db("promoted-max", "2"), "promote", 0).refuses("promote"));
}

TEST_CASE("instances on other nodes count against clone-max") {
  CHECK(History(cloned_db("clone-max", "1"), "start", still_pending).refuses("start"));
  CHECK_FALSE(History(cloned_db("clone-max", "2"), "start", 0).refuses("start"));
}

TEST_CASE("the guard accepts the risks that the configuration accepts") {
  const auto with = [](const std::string& inside) {
    return fmt::format(R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy">{}</primitive>)", inside);
  };
  const auto ignoring = with(R"(<operations><op id="o" name="stop" interval="0" on-fail="ignore"/></operations>)");
  CHECK_FALSE(History(ignoring, "stop", 1).refuses("start"));
  const auto unfenced =
      with(R"(<meta_attributes id="m"><nvpair id="r" name="requires" value="quorum"/></meta_attributes>)");
  CHECK_FALSE(History(unfenced, "start", 0, Standing::lost).refuses("start"));
  CHECK(History(unfenced, "start", 0).refuses("start"));
}

TEST_CASE("a node refuses the DC's request to start a second copy, and logs it as a bug") {
  testing::TestCluster cluster(3);
  REQUIRE(cluster.holders("S3") == "n3");
  auto& executing = cluster.nodes[2].core;
  // The scheduler never plans this start, so the test sends the request in the DC's name.
  const auto dc = static_cast<std::uint32_t>(executing.snapshot().dc.at(1) - '0');
  const groups::Member sender{NodeId(dc), cluster.nodes[dc].process};
  const controller::Message request = OpRequest{"n2", {}, testing::running("S3")};
  groups::GroupMessage message{group_name, sender, groups::Guarantee::agreed,
                               to_pieces(controller::encode(request)).front()};
  const auto out = executing.step(std::move(message), cluster.now, WallTime{1'700'004'000});
  CHECK(out.commands.empty());
  std::string logged;
  for (const auto& line : out.notes) logged += line.message.text() + "\n";
  CHECK_THAT(logged,
             Catch::Contains("start of S3 on n2 was blocked: the resource may still be active on n3. This is a bug"));
}
