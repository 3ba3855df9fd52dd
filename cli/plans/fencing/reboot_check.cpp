// Runs one forecast for each step of the test, and compares its end with the present.
#include "cli/plans/fencing/reboot_check.hpp"

#include "cli/plans/fencing/edits.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "resmgr/forecast/forecast.hpp"

namespace relevo::cli::fencing_plan {
namespace {

/// Returns what runs now, without the fence devices. A device that can run only on the tested node is not needed while
/// that node is down.
forecast::Running running_services(const cib::Document& document, LocalTime now) {
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  auto running = forecast::running_in(cluster);
  for (const auto& resource : cluster.resources)
    if (resource.is_fence_device()) running.erase(std::string(resource.id));
  return running;
}

}  // namespace

Status check_reboot_keeps_services(const cib::Document& document, const forecast::Conditions& conditions,
                                   const std::string& node) {
  namespace text = msg::fencing_setup;
  const auto before = running_services(document, conditions.now);
  auto state = document.clone();
  // The second step is a fence that succeeds. EventKind::fence would leave the node up if its device has failed
  // earlier, but the test is the way to find out whether that device works again.
  for (const auto step : {forecast::EventKind::standby, forecast::EventKind::confirm}) {
    auto after = forecast::predict(state, conditions, {{step, node}}, forecast::Timing::ignore);
    if (!after) return pass(after.error());
    if (after->costs_quorum())
      return fail(after->needs_arbiter ? text::reboot_needs_arbiter(node) : text::reboot_costs_quorum(node));
    if (const auto kept = resources_on(after->document, node, conditions.now.at); !kept.empty())
      return fail(text::resources_remain(node, join(kept, ", ")));
    // The resources on the other nodes count too, because they can depend on an instance on this one.
    for (const auto& [resource, locations] : before) {
      const auto found = after->running.find(resource);
      if (found == after->running.end()) return fail(text::resource_would_stop(node, resource));
      if (!locations.promoted.empty() && found->second.promoted.empty())
        return fail(text::promotion_would_end(node, resource));
    }
    state = std::move(after->document);
  }
  return {};
}

}  // namespace relevo::cli::fencing_plan
