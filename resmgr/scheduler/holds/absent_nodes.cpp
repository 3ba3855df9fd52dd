// Finds resources that may still run on absent nodes, and withholds the conflicting actions of a plan.
//
// The history is read from the CIB and not from ClusterState, because the question differs. ClusterState says which
// role needs recovery, and applies failure-timeout and on-fail. This file asks whether anything proves a stop.
#include "resmgr/scheduler/holds/absent_nodes.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <tuple>
#include <vector>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/planner.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/unfencing_attributes.hpp"
#include "resmgr/model/unmanaged_attribute.hpp"
#include "resmgr/rules/attribute_reader.hpp"
#include "resmgr/scheduler/holds/held_actions.hpp"

namespace relevo::scheduler {
namespace {

/// The class, provider and type of an agent.
using AgentName = std::array<std::string_view, 3>;

/// The absent node on which a resource may still be active.
struct AbsentCopy {
  /// Why nothing has stopped the resource there.
  enum class Cause : std::uint8_t { node_left, node_in_maintenance, unmanaged };

  std::string node;
  Cause cause = Cause::node_left;
  bool promoted = false;
  bool is_fence_device = false;
  AgentName agent{};       ///< empty if a cleanup has erased the history
  pugi::xml_node state{};  ///< the node's element in the status section
  bool is_erased = false;  ///< no history entry shows the copy

  [[nodiscard]] UserMessage reason() const {
    if (cause == Cause::node_left) return msg::controller::blocked_by_departed_node(node);
    return cause == Cause::unmanaged ? msg::planner::unmanaged_on_lost_node(node)
                                     : msg::controller::blocked_by_maintenance(node);
  }
};
using AbsentCopies = std::multimap<std::string, AbsentCopy>;

AgentName agent_of(op_history::ResourceEntries resource) {
  return {xml::attribute_or(resource.element(), "class"), xml::attribute_or(resource.element(), "provider"),
          xml::attribute_or(resource.element(), "type")};
}

/// Returns the resources that a lost node does not stop, as it reported them before it was lost.
std::set<std::string> unmanaged_on_lost_node(const cib::Document& cib, std::string_view id) {
  const auto list = attributes::transient(cib, id, model::unmanaged_resources_attribute);
  // If fencing has been enabled since, the starts wait for the fence.
  if (!list || cib::bool_option(cib, "stonith-enabled")) return {};
  const auto names = words(*list);
  return {names.begin(), names.end()};
}

/// Returns the resources that may be active on absent nodes, by their IDs in the history.
///
/// Of a lost node, only the resources that it does not stop are included. Fencing or the guard time covers the others.
AbsentCopies copies_on_absent_nodes(const cib::Document& cib) {
  using Cause = AbsentCopy::Cause;
  AbsentCopies all;
  for (const auto& state : cib.section("status").children("node_state")) {
    const auto uuid = xml::attribute_or(state, "id");
    const auto membership = cib::read_membership(state);
    if (membership.is_member && membership.has_controller) continue;
    const bool has_left = !membership.is_member && !membership.is_expected;
    const auto cause = is_node_in_maintenance(cib, uuid) ? Cause::node_in_maintenance
                       : has_left                        ? Cause::node_left
                                                         : Cause::unmanaged;
    const auto unmanaged = unmanaged_on_lost_node(cib, uuid);
    if (cause == Cause::unmanaged && unmanaged.empty()) continue;
    const auto add = [&](const std::string& id, bool promoted, const AgentName& agent, bool is_erased) {
      const bool is_fence_device = model::is_fence_class(agent[0]);
      const std::string name(xml::attribute_or(state, "uname"));
      if (cause != Cause::unmanaged || (unmanaged.contains(id) && !is_fence_device))
        all.emplace(id, AbsentCopy{name, cause, promoted, is_fence_device, agent, state, is_erased});
    };
    for (const auto resource : op_history::NodeHistory(state).resources())
      if (op_history::may_be_active(resource))
        add(std::string(resource.id()), op_history::may_be_promoted(resource), agent_of(resource), false);
    // A cleanup has erased these histories, and the node was lost before their probes ended. Or the node has left while
    // an administrator ran these resources there.
    for (const auto& id : words(attributes::transient(cib, uuid, model::erased_history_attribute).value_or("")))
      if (const auto resource = op_history::NodeHistory(state).find(id); !op_history::has_known_state(resource))
        add(id, true, agent_of(resource), true);
  }
  return all;
}

using NamedCopy = const AbsentCopies::value_type*;

/// Returns the copies whose names the configuration no longer has. They may have been renamed.
/// Of the copies that would hold the same actions, only the first is returned.
std::vector<NamedCopy> copies_with_former_names(const AbsentCopies& copies, const Plan& plan) {
  std::set<std::string_view> configured;
  // Only the entries for instances have an agent.
  for (const PlannedResource& resource : plan.resources)
    if (!resource.is_orphan && !resource.type.empty()) configured.insert(resource.name);
  std::vector<NamedCopy> found;
  std::set<std::tuple<std::string_view, AgentName, bool>> kinds;
  for (const auto& named : copies) {
    const auto& [name, copy] = named;
    if (configured.contains(name) || copy.is_fence_device) continue;
    if (kinds.emplace(copy.node, copy.agent, copy.promoted).second) found.push_back(&named);
  }
  return found;
}

/// Returns whether the resource has run on any node.
bool has_run(const cib::Document& cib, const std::string& resource) {
  return std::ranges::any_of(cib.section("status").children("node_state"), [&](const pugi::xml_node& state) {
    const auto entries = op_history::NodeHistory(state).find(resource);
    return op_history::certainly_active(entries) || (entries.last() && entries.last().task() != "monitor");
  });
}

/// A resource with the same agent may be the same service, unless the copy's node has probed it or it has already run.
bool may_be_same_service(const cib::Document& cib, const PlannedResource& resource, const AbsentCopy& copy) {
  return copy.agent == AgentName{resource.standard, resource.provider, resource.type} &&
         !op_history::has_known_state(op_history::NodeHistory(copy.state).find(resource.name)) &&
         !has_run(cib, resource.name);
}

void warn_about_copy(const std::string& resource, const AbsentCopy& copy, Plan& plan) {
  auto warning = msg::event::active_on_absent_node(resource, copy.reason(), copy.node);
  if (std::ranges::count(plan.warnings, warning) == 0) plan.warnings.push_back(std::move(warning));
}

/// A resource that is still unmanaged has no start to withhold. Without a warning, the status would show it as stopped,
/// and the administrator might start it by hand. A copy that no history shows needs the warning for the same reason.
void warn_about_hidden_copies(const AbsentCopies& copies, Plan& plan) {
  for (const PlannedResource& resource : plan.resources) {
    const bool is_anonymous = resource.instance != resource.name;
    for (auto [copy, end] = copies.equal_range(resource.name); copy != end; ++copy)
      if ((copy->second.cause == AbsentCopy::Cause::unmanaged || copy->second.is_erased) &&
          (!is_anonymous || copy->second.promoted))
        warn_about_copy(resource.name, copy->second, plan);
  }
}

}  // namespace

bool is_node_in_maintenance(const cib::Document& cib, std::string_view id) {
  if (const auto value = attributes::transient(cib, id, "maintenance")) return parse_bool(*value).value_or(false);
  const auto node = xml::child(cib.section("nodes"), "node", id);
  // A rule may have been true when the node was lost, so every possible value counts.
  return std::ranges::any_of(rules::AttributeReader(node).possible_values({node}, "instance_attributes", "maintenance"),
                             [](const auto& setting) { return parse_bool(setting.value).value_or(false); });
}

bool has_resources_on_absent_nodes(const cib::Document& document) { return !copies_on_absent_nodes(document).empty(); }

void hold_if_active_on_absent_node(const cib::Document& document, const std::set<std::string>& ignored_nodes,
                                   Plan& plan) {
  auto all = copies_on_absent_nodes(document);
  std::erase_if(all, [&](const auto& copy) { return ignored_nodes.contains(copy.second.node); });
  if (all.empty()) return;
  const auto renamed = copies_with_former_names(all, plan);
  for (Action& action : plan.actions) {
    if (!activates(action.task)) continue;
    const PlannedResource& resource = plan.resources[action.resource];
    // An anonymous clone can have an instance on each absent node.
    std::vector<NamedCopy> copies;
    for (auto [copy, end] = all.equal_range(resource.name); copy != end; ++copy) copies.push_back(&*copy);
    for (const NamedCopy copy : renamed)
      if (may_be_same_service(document, resource, copy->second)) copies.push_back(copy);
    const auto found = std::ranges::find_if(copies, [&](NamedCopy copy) {
      return conflicts_with_instance(plan, action, copy->second.node, copy->second.promoted);
    });
    if (found == copies.end()) continue;
    const auto& [name, copy] = **found;
    withhold_activation(plan, action, copy.reason(), msg::planner::confirm_stop_advice(name, copy.node));
    warn_about_copy(name, copy, plan);
  }
  warn_about_hidden_copies(all, plan);
}

std::vector<std::string> resources_on_absent_node(const cib::Document& document, const std::string& node) {
  std::vector<std::string> resources;
  for (const auto& [resource, copy] : copies_on_absent_nodes(document))
    if (copy.node == node && !copy.is_fence_device) resources.push_back(resource);
  return resources;
}

}  // namespace relevo::scheduler
