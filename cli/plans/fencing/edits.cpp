// Each change is checked by reading the resulting configuration as the fencer would.
#include "cli/plans/fencing/edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "cli/plans/fencing/existing.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/message/codes/status.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/doctor/fence_race.hpp"
#include "resmgr/doctor/work.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/operations.hpp"
#include "resmgr/edit/parameters.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/explain/unusable_devices.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::cli::fencing_plan {
namespace {

using edit::Draft;
using edit::EditResult;

/// The head start of the preferred node. It must cover the login to a device and the power-off.
Duration race_delay(std::string_view agent) { return is_cloud_agent(agent) ? 60s : 10s; }

std::map<std::string, fencer::FencingLevels> levels_in(const cib::Document& document, WallTime now) {
  return doctor::levels_by_node(document, scheduler::read_cluster_state(document, now));
}

bool is_power_or_storage(const fencer::Level& level) {
  return std::ranges::none_of(level, &fencer::Device::self_fencing);
}

pugi::xml_node append_element(pugi::xml_node parent, const char* tag, const edit::Pairs& attributes) {
  auto element = parent.append_child(tag);
  for (const auto& [name, value] : attributes) xml::set_attribute(element, name, value);
  return element;
}

std::string configured_delay(pugi::xml_node device) {
  return edit::value_or(edit::configured_pairs(device, "instance_attributes"), "pcmk_delay_base");
}

void update_device(Draft& draft, const std::string& id, const char* tag, const edit::Pairs& pairs) {
  if (const auto device = edit::find_resource(draft.document(), id)) edit::update_block(draft, *device, tag, pairs);
}

/// Changes an existing device in place, so that the node has a device at all times.
void write_device(const edit::EditContext& context, const DeviceChange& change, const Access& access, Draft& draft,
                  EditResult& result) {
  const auto& id = access.id;
  const auto existing = existing_devices(context.document);
  const auto old = std::ranges::find(existing, id, &ExistingDevice::id);
  const bool is_new = old == existing.end() || old->node != access.node;
  if (is_new && edit::id_exists(draft.document(), id)) return result.add_error(msg::edit::id_exists(id));
  const edit::Agent agent{"stonith", "", std::string(change.devices.type->agent)};
  auto primitive =
      is_new ? append_element(draft.section("resources"), "primitive", {{"id", id}, {"class", agent.standard}})
             : xml::child(draft.section("resources"), "primitive", id);
  xml::set_attribute(primitive, "type", agent.type);
  auto parameters = device_parameters(change.devices, access);
  const auto secret = password_parameter(change.devices);
  const auto encrypted = access.password.empty() ? Result<std::string>("") : change.encrypt(primitive, access.password);
  if (!encrypted) return result.add_error(encrypted.error().reason);
  if (!access.password.empty())
    parameters = edit::merged_pairs(parameters, {{secret, std::string(model::secret_placeholder)}});
  edit::check_parameters(context, id, agent, change.devices.metadata, parameters, true, result);
  if (!is_new)
    for (const auto& [name, value] : old->parameters)
      if (edit::value_or(parameters, name).empty()) parameters.emplace_back(name, "");
  std::ranges::sort(parameters);
  edit::update_block(draft, primitive, "instance_attributes", parameters);
  if (is_new) {
    // A device whose monitor has failed counts as broken. It should recover by itself after a restart of the BMC.
    edit::add_block(draft, primitive, "meta_attributes", {{"failure-timeout", "10min"}});
    // Each monitor starts a fence agent, which is a large part of an idle node's load, and logs in to the device.
    edit::write_operation(draft, primitive, {"monitor", {{"interval", "10min"}}}, true);
  }
  const std::string prefix(model::secret_attribute_prefix);
  edit::Pairs stored{{prefix + secret, *encrypted}};
  if (const auto previous = is_new ? secret : password_parameter(*old->type, old->parameters); previous != secret)
    stored.emplace_back(prefix + previous, "");
  edit::update_block(draft, primitive, "meta_attributes", stored);
}

std::string location_id(const std::string& device) { return device + "-on-other-node"; }

/// A monitor on the target does not show that another node can reach the device. A ban would also keep the last node
/// from fencing itself, so the constraint prefers the other nodes instead.
void monitor_from_other_node(const ExistingDevice& device, Draft& draft) {
  const auto id = cib::edit::free_id(draft.document(), location_id(device.id));
  const auto location = append_element(draft.section("constraints"), "rsc_location", {{"id", id}, {"rsc", device.id}});
  const auto rule = append_element(location, "rule", {{"id", id + "-rule"}, {"score", "INFINITY"}});
  append_element(rule, "expression",
                 {{"id", id + "-rule-expr"}, {"attribute", "#uname"}, {"operation", "ne"}, {"value", device.node}});
}

/// A delay before the fence of the other node would use up the head start of the preferred one.
void remove_delay(const fencer::Device& device, Draft& draft, EditResult& result) {
  const auto primitive = edit::find_resource(draft.document(), device.id);
  if (!primitive) return;
  edit::update_block(draft, *primitive, "instance_attributes", {{"pcmk_delay_base", ""}});
  for (const auto& [name, value] : edit::configured_pairs(*primitive, "instance_attributes"))
    if ((name == "delay" || name == "pcmk_delay_max") && parse_duration(value) != 0ms)
      result.add_error(msg::fencing_setup::delay_conflicts(name, device.id));
}

/// Existing fencing levels replace the devices that they do not name.
void check_devices_are_used(const Devices& devices, const cib::Document& document, WallTime now, EditResult& result) {
  auto all = levels_in(document, now);
  for (const auto& access : devices.nodes)
    if (const auto& levels = all[access.node].levels; std::ranges::none_of(levels, [&](const fencer::Level& level) {
          return std::ranges::count(level, access.id, &fencer::Device::id) != 0;
        }))
      return result.add_error(msg::fencing_setup::levels_omit_device(access.node));
}

/// The delay is on the devices that fence the preferred node, so that node's own request arrives first.
void delay_fencing_of(const std::string& node, Draft& draft, WallTime now, EditResult& result) {
  auto all = levels_in(draft.document(), now);
  const auto levels = all[node].levels;
  if (levels.empty()) return;
  for (const auto& [target, fencing] : all)
    if (target != node && !fencing.levels.empty())
      for (const auto& other : fencing.levels.front()) remove_delay(other, draft, result);
  const auto& device = levels.front().front();
  // A delay by priority must still win. This one then decides only between nodes of equal priority.
  const auto by_priority =
      scheduler::read_cluster_state(draft.document(), now).options.duration("priority-fencing-delay");
  const auto longest = race_delay(device.type);
  const auto time = by_priority > 0s ? std::clamp<Duration>(by_priority / 2, 1s, longest) : longest;
  const auto delay = fmt::format("{}s", time / 1s);
  if (const auto primitive = edit::find_resource(draft.document(), device.id))
    edit::update_block(draft, *primitive, "instance_attributes",
                       {{"pcmk_delay_base", device.shared || device.other_targets > 0 ? node + ":" + delay : delay}});
  if (doctor::can_fence_each_other(draft.document(), scheduler::read_cluster_state(draft.document(), now)))
    result.add_error(msg::fencing_setup::delays_equal());
}

void add_level(Draft& draft, const std::string& node, std::size_t index, const std::vector<std::string>& devices) {
  const auto id = cib::edit::free_id(draft.document(), fmt::format("fl-{}-{}", devices.front(), index));
  append_element(draft.section("fencing-topology"), "fencing-level",
                 {{"id", id}, {"target", node}, {"index", std::to_string(index)}, {"devices", join(devices, ",")}});
}

/// A level without a target has a pattern or an attribute, which may match the node.
bool may_have_levels(const cib::Document& document, const std::string& node) {
  const auto applies = [&](pugi::xml_node level) {
    return level.type() == pugi::node_element && equals_ignoring_case(xml::attribute_or(level, "target", node), node);
  };
  return !document.section("fencing-topology").find_child(applies).empty();
}

void remove_levels_if(Draft& draft, const std::function<bool(pugi::xml_node)>& condition) {
  auto topology = draft.document().section("fencing-topology");
  for (auto level = topology.child("fencing-level"); level;)
    if (const auto current = std::exchange(level, level.next_sibling("fencing-level")); condition(current))
      topology.remove_child(current);
}

/// Without levels, the cluster uses a watchdog only for a node that has no device.
void add_fallback_levels(const cib::Document& document, Draft& draft, WallTime now, EditResult& result) {
  constexpr std::size_t max_level = 9;
  for (auto [node, fencing] : levels_in(document, now)) {
    auto& levels = fencing.levels;
    std::erase_if(levels, [](const fencer::Level& level) { return level.front().is_fallback; });
    if (levels.empty() || !std::ranges::all_of(levels, is_power_or_storage)) continue;
    if (may_have_levels(document, node) || levels.size() >= max_level) {
      result.add_error(msg::fencing_setup::fallback_level_missing(node));
      continue;
    }
    for (std::size_t i = 0; i < levels.size(); ++i) add_level(draft, node, i + 1, {levels[i].front().id});
    add_level(draft, node, levels.size() + 1, {"watchdog"});
  }
}

/// A revert prints no messages, and is not refused for the reasons that a user's change would be.
EditResult only_operations(std::vector<cib::Operation> operations) {
  EditResult result;
  result.operations = std::move(operations);
  return result;
}

}  // namespace

EditResult add_devices(const edit::EditContext& context, const DeviceChange& change, WallTime now) {
  EditResult result;
  Draft draft(context.document);
  edit::check_fence_parameters(context, change.devices.options, result);
  for (const auto& access : change.devices.nodes)
    if (result.errors.empty()) write_device(context, change, access, draft, result);
  for (const auto& device : existing_devices(draft.document()))
    if (!device.has_location && !device.is_stale) monitor_from_other_node(device, draft);
  for (const auto& id : change.obsolete_delays)
    update_device(draft, id, "instance_attributes", {{"pcmk_delay_base", ""}});
  for (const auto& id : change.enabled) update_device(draft, id, "meta_attributes", {{"target-role", ""}});
  if (result.errors.empty()) check_devices_are_used(change.devices, draft.document(), now, result);
  if (result.errors.empty() && !change.preferred_node.empty())
    delay_fencing_of(change.preferred_node, draft, now, result);
  for (auto& error : result.errors) error = edit::without_force_hint(error);
  if (result.errors.empty()) result.operations = draft.operations();
  return result;
}

std::vector<std::string> delayed_devices(const cib::Document& document) {
  std::vector<std::string> ids;
  for (const auto& device : existing_devices(document))
    if (parse_duration(configured_delay(xml::child(document.section("resources"), "primitive", device.id))) ==
        race_delay(device.type->agent))
      ids.push_back(device.id);
  return ids;
}

Access trial_of(Access access) {
  access.node = "trial-" + access.id.substr(access.id.find('-') + 1);
  access.id = "fence-" + access.node;
  access.kept = edit::merged_pairs(access.kept, {{"pcmk_host_check", ""}});
  return access;
}

EditResult add_trial_devices(const edit::EditContext& context, const DeviceChange& change) {
  EditResult result;
  Draft draft(context.document);
  for (const auto& access : change.devices.nodes) {
    const auto trial = trial_of(access);
    if (std::ranges::any_of(existing_devices(context.document),
                            [&](const auto& one) { return one.id == trial.id && !one.is_stale; }))
      result.add_error(msg::edit::id_exists(trial.id));
    write_device(context, change, trial, draft, result);
    if (!result.errors.empty()) return result;
    // With symmetric-cluster=false, no node could otherwise query the device.
    monitor_from_other_node({trial.id, trial.node}, draft);
    // The cluster does not start an unmanaged device, so wrong settings leave no failure behind.
    update_device(draft, trial.id, "meta_attributes", {{"is-managed", "false"}});
    auto primitive = xml::child(draft.section("resources"), "primitive", trial.id);
    primitive.remove_child("operations");
  }
  result.operations = draft.operations();
  return result;
}

EditResult remove_trial_devices(const edit::EditContext& context, const Devices& devices) {
  std::vector<std::string> ids;
  ids.reserve(devices.nodes.size());
  for (const auto& access : devices.nodes) ids.push_back(trial_of(access).id);
  return only_operations(edit::remove(context, ids).operations);
}

EditResult remove_stale_devices(const edit::EditContext& context) {
  Draft draft(context.document);
  std::vector<std::string> ids;
  for (const auto& device : existing_devices(context.document)) {
    if (!device.is_stale) continue;
    ids.push_back(device.id);
    remove_levels_if(draft, [&](pugi::xml_node level) { return xml::attribute_or(level, "target") == device.node; });
  }
  if (ids.empty()) return {};
  auto removal = edit::remove({draft.document(), context.force, context.live}, ids);
  auto result = only_operations(draft.operations());
  result.add(std::move(removal.operations));
  result.errors = std::move(removal.errors);
  // The setup has written only the device and its location. All other references to it are the administrator's.
  const auto is_own = [&](const UserMessage& line) {
    return line.is(msg::edit::deleting_resource) || std::ranges::any_of(ids, [&](const auto& id) {
             return line == msg::edit::removing_constraint(location_id(id));
           });
  };
  std::ranges::remove_copy_if(removal.info, std::back_inserter(result.warnings), is_own);
  return result;
}

EditResult enable_fencing(const edit::EditContext& context, bool has_watchdog, WallTime now) {
  auto result = edit::set_properties(context, {{"stonith-enabled", "true"}});
  Draft draft(context.document);
  if (has_watchdog) add_fallback_levels(context.document, draft, now, result);
  // With fencing enabled, the resources of a node that cannot be fenced are never recovered.
  const auto cluster = scheduler::read_cluster_state(draft.document(), now);
  for (const auto& [node, fencing] : doctor::levels_by_node(draft.document(), cluster)) {
    if (!fencing.levels.empty()) continue;
    const auto cause = explain::unusable_device_of(cluster, node);
    result.add_error(cause.empty() ? msg::fencing_setup::node_without_device(node)
                                   : msg::status::node_device_unusable(node, cause));
  }
  result.add(draft.operations());
  return result;
}

EditResult revert_devices(const edit::EditContext& context, const cib::Document& before, const Devices& devices) {
  Draft draft(context.document);
  auto resources = draft.section("resources"), constraints = draft.section("constraints");
  std::vector<std::string> created;
  for (const auto& access : devices.nodes) {
    const auto earlier = xml::child(before.section("resources"), "primitive", access.id);
    const auto current = xml::child(resources, "primitive", access.id);
    if (!earlier) {
      created.push_back(access.id);
    } else if (current) {
      resources.insert_copy_before(earlier, current);
      resources.remove_child(current);
    }
  }
  for (const auto& device : existing_devices(before)) {
    if (!device.has_location) constraints.remove_child(xml::child(constraints, "rsc_location", location_id(device.id)));
    if (device.is_disabled) update_device(draft, device.id, "meta_attributes", {{"target-role", "Stopped"}});
  }
  for (const auto& earlier : edit::primitives_in(before.section("resources")))
    if (const auto device = edit::find_resource(draft.document(), std::string(xml::attribute_or(earlier, "id")));
        device && configured_delay(*device) != configured_delay(earlier))
      edit::update_block(draft, *device, "instance_attributes", {{"pcmk_delay_base", configured_delay(earlier)}});
  auto result = only_operations(draft.operations());
  if (!created.empty()) result.add(edit::remove({draft.document(), context.force, context.live}, created).operations);
  return result;
}

EditResult revert_fencing(const edit::EditContext& context, const cib::Document& before) {
  auto result = only_operations(
      edit::set_properties({context.document, true}, {{"stonith-enabled", edit::properties(before)["stonith-enabled"]}})
          .operations);
  // enable_fencing() adds levels only for a node that has none.
  Draft draft(context.document);
  remove_levels_if(draft, [&](pugi::xml_node level) {
    const std::string target(xml::attribute_or(level, "target"));
    return !target.empty() && !may_have_levels(before, target);
  });
  result.add(draft.operations());
  return result;
}

Result<std::map<std::string, std::string>> select_runners(const cib::Document& document, WallTime now) {
  std::map<std::string, std::string> runners;
  std::set<std::string> selected;
  for (const auto& [target, fencing] : levels_in(document, now)) {
    const auto level = std::ranges::find_if(fencing.levels, is_power_or_storage);
    if (level == fencing.levels.end()) continue;
    std::vector<std::string> others;
    for (const auto& runner : level->front().runners)
      if (runner.node != target) others.push_back(runner.node);
    if (others.empty()) return fail(msg::fencing_setup::device_only_on_target(target, level->front().id));
    std::ranges::stable_partition(others, [&](const std::string& node) { return !selected.contains(node); });
    runners[target] = *selected.insert(others.front()).first;
  }
  return runners;
}

Status check_nothing_to_fence(const cib::Document& document, WallTime now) {
  const auto enabled = cib::apply(
      document, {edit::set_properties({document, true}, {{"stonith-enabled", "true"}}).operations, "", "", "", now});
  if (!enabled) return pass(enabled.error());
  for (const auto& node : scheduler::read_cluster_state(enabled->document, now).nodes)
    if (node.unclean) return fail(msg::fencing_setup::would_fence_at_once(node.name));
  return {};
}

std::vector<std::string> resources_on(const cib::Document& document, const std::string& node, WallTime now) {
  const auto cluster = scheduler::read_cluster_state(document, now);
  std::vector<std::string> ids;
  for (const auto& instance : cluster.instances) {
    const auto& resource = cluster.resources[instance.resource];
    const auto is_here = [&](auto history) { return cluster.nodes[cluster.histories[history].node].name == node; };
    if (!resource.is_fence_device() && std::ranges::any_of(instance.active, is_here)) ids.emplace_back(resource.id);
  }
  return ids;
}

}  // namespace relevo::cli::fencing_plan
