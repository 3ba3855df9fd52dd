// Fuzz target for the scheduler. The input is a CIB. Each plan must be executable, and a second run must plan the same
// number of actions. The input is also passed to verify() and explain().
#include <cstdint>
#include <string_view>

#include "common/base/assert.hpp"
#include "resmgr/explain/explain.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/forecast/simulate_plan.hpp"
#include "resmgr/scheduler/scheduler.hpp"

using namespace relevo;

namespace {

/// Asserts that each action is listed after its dependencies, and that no runnable action depends on a blocked one.
void check(const scheduler::Plan& plan) {
  for (scheduler::ActionId id = 0; id < plan.actions.size(); ++id)
    for (const auto before : plan.actions[id].after) {
      RELEVO_ASSERT(before < id, "action {} waits for {}", id, before);
      RELEVO_ASSERT(plan.actions[before].runnable || !plan.actions[id].runnable,
                    "action {} waits for {}, which is not done", id, before);
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  constexpr WallTime now{1'700'000'000};
  auto document = cib::Document::parse(text);
  if (!document) return 0;
  for (int round = 0; round < 3; ++round) {
    const auto plan = scheduler::plan(*document, now);
    if (!plan) return 0;
    check(*plan);
    const auto again = scheduler::plan(*document, now);
    RELEVO_ASSERT(again && again->actions.size() == plan->actions.size());
    forecast::simulate_plan(*document, *plan, now);
  }
  const LocalTime here(now, {});
  (void)explain::verify(text, here);
  const auto situation = explain::run_scheduler(*document, forecast::Conditions::of_file(here));
  if (!situation) return 0;
  for (const auto resource : document->section("resources").children())
    (void)explain::explain(*situation, resource.attribute("id").value());
  return 0;
}
