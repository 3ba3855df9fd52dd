// Combines the active resources, the unsettled operations and the failed probes of this node.
#include "resmgr/controller/proofs/watchdog_holdings.hpp"

#include <algorithm>
#include <string_view>

#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/controller/local/local_plan.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/sync/disks.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {

bool has_meta_attribute_rule(const cib::Document& cib) {
  const auto is_conditional = [](const pugi::xml_node& element) {
    return std::string_view(element.name()) == "meta_attributes" && !element.child("rule").empty();
  };
  return !cib.root().child("configuration").find_node(is_conditional).empty();
}

std::pair<std::uint64_t, cib::Version> configuration_key(const NodeView& node) {
  return {node.replica.lineage(), on_disk(node.replica.cib().version())};
}

std::set<std::string> find_exempt_resources(const cib::Document& cib) {
  // An exemption that depends on a rule may not apply, and a wrong one would allow a second copy.
  if (has_meta_attribute_rule(cib)) return {};
  return cib::resources_exempt_from_quorum(cib, /*two_node=*/false);
}

}  // namespace

bool WatchdogHoldings::is_exempt(const std::string& resource) const {
  return exempt_.contains(model::primitive_id_string(resource));
}

bool WatchdogHoldings::needs_fencing(const executor::Operation& operation) const {
  return !executor::is_fence_device(operation) && !is_exempt(operation.resource);
}

void WatchdogHoldings::read_configuration(const NodeView& node) {
  if (configuration_ == configuration_key(node)) return;
  configuration_ = configuration_key(node);
  exempt_ = find_exempt_resources(node.replica.cib());
}

bool WatchdogHoldings::is_cache_current(const NodeView& node) const {
  return configuration_ != configuration_key(node) || exempt_ == find_exempt_resources(node.replica.cib());
}

void WatchdogHoldings::on_result(const executor::OperationResult& result) {
  const auto& operation = result.operation;
  if (executor::is_fence_device(operation) || result.status == model::OpStatus::cancelled) return;
  const bool is_monitor = operation.task == "monitor";
  // With these two codes the resource cannot run on this node, and no stop follows the probe.
  const bool cannot_run = result.rc == model::ocf_not_installed || result.rc == model::ocf_invalid_parameter;
  if (is_monitor && is_failure(result) && !cannot_run)
    failed_monitors_.insert_or_assign(operation.resource, operation);
  else if ((is_monitor || operation.task == "stop") && !is_failure(result))
    failed_monitors_.erase(operation.resource);
}

bool WatchdogHoldings::has_any(const LocalHistory& local) const {
  return local.may_have_active([this](const executor::Operation& operation) { return needs_fencing(operation); }) ||
         !std::ranges::all_of(failed_monitors_, [this](const auto& failed) { return is_exempt(failed.first); });
}

std::vector<executor::Operation> WatchdogHoldings::failures_to_stop(const NodeView& node, WallTime now) const {
  std::vector<executor::Operation> monitors;
  for (const auto& [resource, monitor] : failed_monitors_)
    if (!is_exempt(resource) && !node.local.is_active(resource)) monitors.push_back(monitor);
  if (monitors.empty()) return monitors;
  // Safe mode does not evaluate the configuration, so it cannot tell which of these resources are unmanaged.
  if (node.in_safe_mode) return may_be_unmanaged(node.replica.cib()) ? std::vector<executor::Operation>() : monitors;
  const auto management = read_management(node.local_view(now));
  std::erase_if(monitors, [&](const executor::Operation& one) { return !management.is_managed(one.resource); });
  return monitors;
}

}  // namespace relevo::controller
