// Tests for fencing in the controller: when it starts, which device is called, retries, and the replies to clients.
#include <catch2/catch.hpp>

#include "resmgr/model/ocf.hpp"
#include "tests/unit/resmgr/controller/alone.hpp"

using namespace relevo;
using namespace relevo::controller;
using namespace relevo::controller::testing;

namespace {

constexpr const char* resources =
    R"(<primitive id="power" class="stonith" type="fence_x"><instance_attributes id="p"><nvpair id="pc" name="pcmk_host_check" value="none"/>
       <nvpair id="pr" name="pcmk_reboot_retries" value="1"/></instance_attributes></primitive>
       <primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2"/>)";

/// Returns node n1 of a two-node cluster with fencing enabled. Node n2 has never been seen.
Alone with_fencing() {
  auto node = with_configuration(resources, "", 2);
  node.ask(1, property("stonith-enabled", "true"));
  node.stored();
  return node;
}

/// Completes the pending fence calls with `rc`, and other operations with their expected exit codes. Returns the fence
/// calls, such as "off n2", without the queries of the power status.
std::string fence_calls(Alone& node, int rc) {
  std::string text;
  while (!node.commands.empty()) {
    const auto command = node.commands.front();
    node.commands.erase(node.commands.begin());
    const auto* order = std::get_if<Execute>(&command);
    if (order == nullptr) continue;
    const auto& op = order->operation;
    const bool is_fence = op.klass == "stonith" && op.meta.contains("target");
    if (is_fence && op.task != "status") text += (text.empty() ? "" : ", ") + op.task + " " + op.meta.at("target");
    auto result = done(op, is_fence ? rc : op.expected_rc);
    if (is_fence && rc != 0) result.status = model::OpStatus::error, result.exit_reason = verbatim("no power");
    node.feed(std::move(result));
  }
  return text;
}

bool runs(const Alone& node, const std::string& resource) {
  return node.core.snapshot().cib.find(
             fmt::format("id=\"{}_last_0\" operation_key=\"{}_start_0\"", resource, resource)) != std::string::npos;
}

}  // namespace

TEST_CASE("fence: a node that was never seen is fenced after a startup wait, and resources then start",
          "[controller]") {
  auto node = with_fencing();
  node.pass(std::chrono::seconds(15));
  CHECK(fence_calls(node, 0).empty());
  CHECK_FALSE(runs(node, "VIP"));
  node.pass(std::chrono::seconds(6));
  CHECK(fence_calls(node, 0) == "off n2, on n2");
  CHECK(runs(node, "VIP"));
  const auto fences = node.core.snapshot().fences;
  REQUIRE(fences.size() == 1);
  CHECK(fences[0].state == model::FenceState::success);
  CHECK(fences[0].client == "relevo-resmgrd");
  CHECK(fences[0].delegate == "n1");
  node.pass(std::chrono::seconds(60));
  CHECK(fence_calls(node, 0).empty());
}

TEST_CASE("fence: retries stop at stonith-max-attempts and resume after the next cluster change", "[controller]") {
  auto node = with_fencing();
  node.ask(2, property("stonith-max-attempts", "3"));
  node.stored();
  node.pass(std::chrono::seconds(21));
  int attempts = 0;
  for (int i = 0; i < 60; ++i) {
    attempts += fence_calls(node, 1).empty() ? 0 : 1;
    node.pass(std::chrono::seconds(1));
  }
  CHECK(attempts == 3);
  CHECK_FALSE(runs(node, "VIP"));
  CHECK(node.core.snapshot().idle);
  node.ask(3, AttributeRequest{"n1", "color", "red", {}});
  CHECK(fence_calls(node, 0) == "off n2, on n2");
  CHECK(runs(node, "VIP"));
}

TEST_CASE("fence: the requesting client receives the result", "[controller]") {
  auto node = with_fencing();
  node.replies.clear();
  FenceRequest request;
  request.order.node = "n2";
  request.order.action = "off";
  request.order.client = "pcs";
  node.ask(7, request);
  CHECK(node.replies.empty());
  SECTION("fencing succeeds") {
    CHECK(fence_calls(node, 0) == "off n2");
    REQUIRE(node.replies.size() == 1);
    const auto& record = std::get<model::Fence>(node.replies[0].answer);
    CHECK(record.action == "off");
    CHECK(record.origin == "n1");
    CHECK(record.client == "pcs");
  }
  SECTION("fencing fails") {
    // The retry also waits for the grace period, because this node has only just gained quorum.
    while (!fence_calls(node, 1).empty()) node.pass(std::chrono::seconds(3));
    REQUIRE(node.replies.size() == 1);
    CHECK(std::get<Error>(node.replies[0].answer).message.find("no power") != std::string::npos);
  }
  SECTION("an administrator confirms the fence before the device completes") {
    request.order.confirm = true;
    node.ask(8, request);
    CHECK(node.replies.size() == 2);
  }
  SECTION("the membership daemon fails") {
    node.connected = false;
    node.feed(MembershipLost{verbatim("killed")});
    REQUIRE(node.replies.size() == 1);
    CHECK(std::get<Error>(node.replies[0].answer).kind == ErrorKind::timeout);
  }
}

TEST_CASE("fence: a failed device call adds no operation history and no fail count", "[controller]") {
  auto node = with_fencing();
  FenceRequest request;
  request.order.node = "n2";
  node.ask(7, request);
  CHECK_FALSE(fence_calls(node, 1).empty());
  SECTION("immediately after the call") {}
  SECTION("after the members resynchronize") {
    node.view();
    node.stored();
    CHECK(node.core.is_synced());
  }
  const auto cib = node.core.snapshot().cib;
  CHECK(cib.find("reboot_0") == std::string::npos);
  CHECK(cib.find("fail-count-power") == std::string::npos);
}

TEST_CASE("fence: a node that is still running after it was fenced stops all resources immediately", "[controller]") {
  auto node = with_fencing();
  node.pass(std::chrono::seconds(21));
  (void)fence_calls(node, 0);
  REQUIRE(runs(node, "VIP"));
  FenceRequest request;
  request.order.node = "n1";
  node.ask(7, request);
  const auto is_fence = [](const ExecutorCommand& command) {
    const auto* order = std::get_if<Execute>(&command);
    return order != nullptr && order->operation.task == "reboot";
  };
  const auto call = std::find_if(node.commands.begin(), node.commands.end(), is_fence);
  REQUIRE(call != node.commands.end());
  const auto operation = std::get<Execute>(*call).operation;
  node.commands.clear();
  node.feed(done(operation, 0));
  CHECK(node.urgent() == "stop power, stop VIP");
  CHECK_FALSE(node.core.is_synced());
}
