// The operations of virtual IPs that need no process.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/executor/script.hpp"

namespace relevo::executor::testing {
namespace {

Operation address_operation(const std::string& resource, const std::string& task, milliseconds interval = {}) {
  auto op = operation(resource, task, interval);
  op.provider = "heartbeat";
  op.type = "IPaddr2";
  op.parameters = {{"ip", "192.0.2.1"}};
  return op;
}

Script batching_script() {
  Script script;
  script.core = Core({"n1", "1", {}, {.runs = 8, .starts_per_tick = 8}, true});
  return script;
}

TEST_CASE("batches: addresses take no slot from other agents", "[executor]") {
  auto script = batching_script();
  for (int i = 0; i < 300; ++i) script.execute(address_operation(std::to_string(i), "start"));
  CHECK(script.spawned.size() == 300);
  CHECK(script.execute(operation("web", "start")) == "run web start");
}

TEST_CASE("batches: the parameters of the start decide whether a stop needs a process", "[executor]") {
  auto script = batching_script();
  auto start = address_operation("a", "start");
  start.parameters["network_namespace"] = "blue";
  script.execute(start);
  script.done(0);
  script.execute(address_operation("a", "stop"));
  REQUIRE(script.spawned.size() == 2);
  CHECK_FALSE(script.spawned[0].is_batched);
  CHECK_FALSE(script.spawned[1].is_batched);
}

TEST_CASE("batches: monitors become due together, and a failure is still reported", "[executor]") {
  auto script = batching_script();
  for (const auto* resource : {"a", "b"}) {
    script.after(3s);
    script.execute(address_operation(resource, "monitor", 10s));
    script.done(0);
  }
  CHECK(script.after(4s) == "run a monitor | run b monitor");
  CHECK(script.done(7) == "b monitor rc=7 status=0");
}

TEST_CASE("batches: a repeated monitor uses its newest parameters", "[executor]") {
  auto script = batching_script();
  auto monitor = address_operation("a", "monitor", 10s);
  for (const auto* count : {"1", "2"}) {
    monitor.parameters["arp_count"] = count;
    script.execute(monitor);
    script.done(0);
    for (int i = 0; i < 2; ++i) {
      CHECK(script.after(10s) == "run a monitor");
      CHECK(script.spawned.back().environment.at("OCF_RESKEY_arp_count") == count);
      CHECK(script.done(0).empty());
    }
  }
}

}  // namespace
}  // namespace relevo::executor::testing
