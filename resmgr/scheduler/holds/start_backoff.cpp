// Computes the delay of a start from the fail count and the time of the last failure.
#include "resmgr/scheduler/holds/start_backoff.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/planner.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/scheduler/holds/held_actions.hpp"

namespace relevo::scheduler {
namespace {

constexpr std::chrono::seconds longest_start_backoff{60};

}  // namespace

std::chrono::seconds start_backoff(std::uint64_t failed_starts) {
  if (failed_starts < 2) return std::chrono::seconds(0);
  const auto doublings = std::min<std::uint64_t>(failed_starts - 2, 16);
  return std::min(std::chrono::seconds(std::int64_t{1} << doublings), longest_start_backoff);
}

void delay_failing_starts(const cib::Document& cib, WallTime now, Plan& plan) {
  std::map<std::string_view, std::string_view> node_ids;
  for (const auto& state : cib.section("status").children("node_state"))
    node_ids[xml::attribute_or(state, "uname")] = xml::attribute_or(state, "id");
  for (auto& action : plan.actions) {
    if (action.task != Task::start || !action.runnable) continue;
    const std::string &resource = plan.resources[action.resource].name, &node = node_of_action(plan, action);
    const auto attribute = [&](std::string_view prefix) {
      const auto name = fmt::format("{}-{}#start_0", prefix, resource);
      return attributes::transient(cib, node_ids[node], name).value_or("");
    };
    const auto failures = parse_uint(attribute("fail-count")).value_or(0);
    const auto delay = start_backoff(failures).count();
    if (delay == 0) continue;
    // The time comes from the clock of the failing node. A time far ahead must not block the resource for long.
    const auto failed_at = parse_int(attribute("last-failure")).value_or(0);
    if (failed_at > now.seconds + longest_start_backoff.count() || failed_at + delay <= now.seconds) continue;
    const WallTime retry_at{failed_at + delay};
    plan.recheck_at = std::min(plan.recheck_at.value_or(retry_at), retry_at);
    withhold_activation(plan, action, msg::controller::start_delayed(failures, node, delay),
                        msg::planner::clear_failures_advice(resource));
  }
}

}  // namespace relevo::scheduler
