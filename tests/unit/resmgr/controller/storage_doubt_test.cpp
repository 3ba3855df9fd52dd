// One of two nodes that may have been cut off from the storage without notice. See rule P13 in
// docs/internals/safety.md.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/controller/recovery_cluster.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;
using namespace std::chrono_literals;

namespace {

/// The device `power` fences the storage. After cut_off_first_node(), starts fail on n1 until it is unfenced.
class StorageCluster : public RecoveryCluster {
 public:
  StorageCluster() {
    set_meta("power", "provides", "unfencing");
    pass(1s);
    events.clear();
  }

  void set_meta(const std::string& resource, const std::string& name, const std::string& value) {
    submit(1, edit(cib::Verb::modify, "resources",
                   fmt::format(R"(<primitive id="{0}"><meta_attributes id="{0}-meta">
                       <nvpair id="{0}-{1}" name="{1}" value="{2}"/></meta_attributes></primitive>)",
                               resource, name, value)));
    REQUIRE(is_acknowledged(1));
  }
  void cut_off_first_node() {
    adjust_result = [this](std::uint32_t id, executor::OperationResult& result) {
      if (id == 1 && result.operation.task == "start" && result.operation.resource != "power" && count("on n1") == 0)
        result.rc = 1;
    };
  }
  void lose_peer_and_confirm() {
    power_off(2);
    connect({{1}});
    submit(1, confirmation("n2"));
    pass(5s);
  }
  /// Makes n1 start S2, because its peer is in standby.
  void move_service_to_first_node() {
    submit(1, AttributeRequest{"n2", "standby", "on"});
    pass(5s);
  }
  [[nodiscard]] bool happened_before(const std::string& first, const std::string& second) const {
    return std::ranges::find(events, first) < std::ranges::find(events, second);
  }
};

}  // namespace

TEST_CASE_METHOD(StorageCluster, "a node whose start fails after the loss of its peer stops its copies and is unfenced") {
  cut_off_first_node();
  lose_peer_and_confirm();
  CHECK(count("on n1") == 1);
  CHECK(happened_before("stop S1 on n1", "on n1 by n1"));
  CHECK(holders("S1") == "n1");
  CHECK(holders("S2") == "n1");
  CHECK_FALSE(shows(1, "#storage-in-doubt"));
}

TEST_CASE_METHOD(StorageCluster, "a node whose starts succeed after the loss of its peer is not disturbed") {
  lose_peer_and_confirm();
  CHECK(count("on n1") == 0);
  CHECK(count("stop S1") == 0);
  CHECK(holders("S2") == "n1");
}

TEST_CASE_METHOD(StorageCluster, "a copy that cannot be stopped keeps its node from getting the storage back") {
  set_meta("S1", "is-managed", "false");
  cut_off_first_node();
  lose_peer_and_confirm();
  CHECK(count("start S2 on n1") == 1);
  CHECK(count("on n1") == 0);
}

TEST_CASE_METHOD(StorageCluster, "the doubt about the storage outlasts a reboot of the peer") {
  cut_off_first_node();
  power_off(2);
  connect({{1}});
  boot(2);
  connect({{1, 2}});
  pass(5s);
  move_service_to_first_node();
  CHECK(count("on n1") == 1);
  CHECK(holders("S2") == "n1");
}

TEST_CASE_METHOD(StorageCluster, "the doubt about the storage ends when the same process of the peer returns") {
  connect({{1}, {2}});
  pass(1s);
  CHECK(shows(1, "#storage-in-doubt"));
  connect({{1, 2}});
  pass(5s);
  CHECK_FALSE(shows(1, "#storage-in-doubt"));
}

TEST_CASE_METHOD(StorageCluster, "nodes that have cut each other off from the storage do not unfence themselves") {
  cut_off_first_node();
  connect({{1}, {2}});
  pass(40s);
  REQUIRE(fence_calls.size() == 2);
  answer_fence(true);
  answer_fence(true);
  pass(5s);
  CHECK(count("start S2 on n1") == 1);
  CHECK(count("on n1") == 0);
}
