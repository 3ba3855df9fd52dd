// The checks behind watchdog_warnings().
#include "resmgr/explain/verify_watchdog.hpp"

#include <algorithm>
#include <string>

#include "common/base/text.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/watchdog_agents.hpp"

namespace relevo::explain {
namespace {

/// The resources that matter for watchdog fencing.
struct FencingResources {
  std::vector<std::string> watchdog_devices, sbd_devices;
  bool has_other_device = false;
  bool has_shared_storage = false;
};

FencingResources fencing_resources(const cib::Document& document) {
  FencingResources found;
  for (const auto& match : document.section("resources").select_nodes(".//primitive | .//template")) {
    const auto type = xml::attribute_or(match.node(), "type"), id = xml::attribute_or(match.node(), "id");
    if (type == "Filesystem" || type == "LVM" || type == "LVM-activate") found.has_shared_storage = true;
    if (!model::is_fence_class(xml::attribute_or(match.node(), "class"))) continue;
    if (type == model::watchdog_agent)
      found.watchdog_devices.emplace_back(id);
    else if (model::is_sbd_agent(type))
      found.sbd_devices.emplace_back(id);
    else
      found.has_other_device = true;
  }
  return found;
}

std::vector<UserMessage> warnings_without_watchdog(const cib::Document& document, const FencingResources& resources) {
  std::vector<UserMessage> warnings;
  for (const auto* devices : {&resources.watchdog_devices, &resources.sbd_devices})
    for (const auto& device : *devices) warnings.push_back(msg::self_fencing::device_needs_watchdog(device));
  if (cib::watchdog_timeout_property(document).value_or(Duration::zero()) != Duration::zero())
    warnings.push_back(msg::self_fencing::timeout_needs_watchdog());
  return warnings;
}

}  // namespace

std::vector<UserMessage> watchdog_warnings(const cib::Document& document, bool is_live) {
  std::vector<UserMessage> warnings;
  const auto resources = fencing_resources(document);
  if (!cib::bool_option(document, "have-watchdog"))
    return is_live ? warnings_without_watchdog(document, resources) : warnings;
  if (!cib::assumes_self_reset(document) && !resources.has_other_device && resources.sbd_devices.empty())
    warnings.push_back(msg::self_fencing::nothing_can_fence());

  const auto nodes = cib::node_watchdogs(document);
  if (nodes.empty()) return warnings;
  const bool has_disks = std::ranges::any_of(nodes, [](const auto& node) { return !node.disks.empty(); });
  std::vector<std::string> best_effort;
  for (const auto& node : nodes)
    if (node.grade == cib::best_effort_grade) best_effort.push_back(node.node);
  if (!best_effort.empty() && (has_disks || resources.has_shared_storage) && !resources.has_other_device)
    warnings.push_back(msg::self_fencing::best_effort_with_storage(join(best_effort, ", ")));
  if (has_disks) return warnings;
  for (const auto& device : resources.sbd_devices) warnings.push_back(msg::self_fencing::device_needs_disk(device));
  if (cib::text_option(document, "no-quorum-policy") == "freeze")
    warnings.push_back(msg::self_fencing::freeze_resets());
  return warnings;
}

}  // namespace relevo::explain
