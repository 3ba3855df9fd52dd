// Each change is checked by reading the resulting configuration as the fencer would.
#include "cli/fencing_plan/edits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/fencing_setup.hpp"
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
#include "resmgr/model/stored_secret.hpp"

namespace relevo::cli::fencing_plan {
namespace {

using edit::Draft;
using edit::EditResult;

/// The head start of the preferred node. It must cover the login to a device and the power-off.
constexpr Duration race_delay = 10s;

std::map<std::string, fencer::FencingLevels> levels_in(const cib::Document& document, WallTime now) {
  return doctor::levels_by_node(document, scheduler::read_cluster_state(document, now));
}

bool is_power_or_storage(const fencer::Level& level) {
  return std::ranges::none_of(level, &fencer::Device::self_fencing);
}

void write_device(const edit::EditContext& context, const DeviceChange& change, const Access& access, Draft& draft,
                  EditResult& result) {
  const auto id = device_id(change.devices, access.node);
  if (edit::id_exists(draft.document(), id)) return result.add_error(msg::edit::id_exists(id));
  const edit::Agent agent{"stonith", "", std::string(change.devices.type->agent)};
  auto primitive = draft.section("resources").append_child("primitive");
  for (const auto& [name, value] : edit::Pairs{{"id", id}, {"class", agent.standard}, {"type", agent.type}})
    xml::set_attribute(primitive, name, value);
  auto parameters = device_parameters(change.devices, access);
  // A device whose monitor has failed counts as broken. It should recover by itself after a restart of the BMC.
  edit::Pairs meta{{"failure-timeout", "10min"}};
  if (!access.password.empty()) {
    const auto encrypted = change.encrypt(primitive, access.password);
    if (!encrypted) return result.add_error(encrypted.error().reason);
    parameters = edit::merged_pairs(parameters, {{"password", std::string(model::secret_placeholder)}});
    meta.emplace_back(fmt::format("{}password", model::secret_attribute_prefix), *encrypted);
  }
  edit::check_parameters(context, id, agent, change.metadata, parameters, true, result);
  edit::add_block(draft, primitive, "instance_attributes", parameters);
  edit::add_block(draft, primitive, "meta_attributes", meta);
  edit::write_operation(draft, primitive, {"monitor", {{"interval", "60s"}}}, true);
}

/// A delay before the fence of the other node would use up the head start of the preferred one.
void remove_delay(const fencer::Device& device, Draft& draft, EditResult& result) {
  const auto primitive = edit::find_resource(draft.document(), device.id);
  if (!primitive) return;
  edit::update_block(draft, *primitive, "instance_attributes", {{"pcmk_delay_base", ""}});
  for (const auto& [name, value] : edit::configured_pairs(*primitive, "instance_attributes"))
    if ((name == "delay" || name == "pcmk_delay_max") && parse_duration(value) != 0ms)
      result.add_error(msg::fencing_setup::delay_conflicts(device.id, name));
}

/// Existing fencing levels replace the devices that they do not name.
void check_devices_are_used(const Devices& devices, const cib::Document& document, WallTime now, EditResult& result) {
  auto all = levels_in(document, now);
  for (const auto& access : devices.nodes)
    if (const auto& levels = all[access.node].levels;
        levels.empty() || levels.front().front().id != device_id(devices, access.node))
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
  const auto time = by_priority > 0s ? std::clamp<Duration>(by_priority / 2, 1s, race_delay) : race_delay;
  const auto delay = fmt::format("{}s", time / 1s);
  if (const auto primitive = edit::find_resource(draft.document(), device.id))
    edit::update_block(draft, *primitive, "instance_attributes",
                       {{"pcmk_delay_base", device.shared || device.other_targets > 0 ? node + ":" + delay : delay}});
  if (doctor::can_fence_each_other(draft.document(), scheduler::read_cluster_state(draft.document(), now)))
    result.add_error(msg::fencing_setup::delays_equal());
}

void add_level(Draft& draft, const std::string& node, std::size_t index, const std::vector<std::string>& devices) {
  const auto id = cib::edit::free_id(draft.document(), fmt::format("fl-{}-{}", devices.front(), index));
  auto level = draft.section("fencing-topology").append_child("fencing-level");
  for (const auto& [name, value] :
       edit::Pairs{{"id", id}, {"target", node}, {"index", std::to_string(index)}, {"devices", join(devices, ",")}})
    xml::set_attribute(level, name, value);
}

/// Without levels, the cluster uses a watchdog only for a node that has no device.
void add_fallback_levels(const cib::Document& document, Draft& draft, WallTime now, EditResult& result) {
  constexpr std::size_t max_level = 9;
  const bool has_topology = !document.section("fencing-topology").child("fencing-level").empty();
  for (auto [node, fencing] : levels_in(document, now)) {
    auto& levels = fencing.levels;
    std::erase_if(levels, [](const fencer::Level& level) { return level.front().is_fallback; });
    if (levels.empty() || !std::ranges::all_of(levels, is_power_or_storage)) continue;
    if (has_topology || levels.size() >= max_level) {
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
  if (result.errors.empty()) check_devices_are_used(change.devices, draft.document(), now, result);
  if (result.errors.empty() && !change.preferred_node.empty())
    delay_fencing_of(change.preferred_node, draft, now, result);
  for (auto& error : result.errors) error = edit::without_force_hint(error);
  if (result.errors.empty()) result.operations = draft.operations();
  return result;
}

EditResult enable_fencing(const edit::EditContext& context, bool has_watchdog, WallTime now) {
  auto result = edit::set_properties(context, {{"stonith-enabled", "true"}});
  Draft draft(context.document);
  if (has_watchdog) add_fallback_levels(context.document, draft, now, result);
  // With fencing enabled, the resources of a node that cannot be fenced are never recovered.
  for (const auto& [node, fencing] : levels_in(draft.document(), now))
    if (fencing.levels.empty()) result.add_error(msg::fencing_setup::node_without_device(node));
  result.add(draft.operations());
  return result;
}

EditResult revert_devices(const edit::EditContext& context, const cib::Document& before, const Devices& devices) {
  std::vector<std::string> created;
  created.reserve(devices.nodes.size());
  for (const auto& access : devices.nodes) created.push_back(device_id(devices, access.node));
  if (!created.empty()) return only_operations(edit::remove(context, created).operations);
  Draft draft(context.document);
  const auto delay_of = [](pugi::xml_node device) {
    return edit::value_or(edit::configured_pairs(device, "instance_attributes"), "pcmk_delay_base");
  };
  for (const auto& earlier : edit::primitives_in(before.section("resources")))
    if (const auto device = edit::find_resource(draft.document(), std::string(xml::attribute_or(earlier, "id")));
        device && delay_of(*device) != delay_of(earlier))
      edit::update_block(draft, *device, "instance_attributes", {{"pcmk_delay_base", delay_of(earlier)}});
  return only_operations(draft.operations());
}

EditResult revert_fencing(const edit::EditContext& context, const cib::Document& before) {
  auto result = only_operations(
      edit::set_properties({context.document, true}, {{"stonith-enabled", edit::properties(before)["stonith-enabled"]}})
          .operations);
  // enable_fencing() adds levels only if there are none.
  Draft draft(context.document);
  if (before.section("fencing-topology").child("fencing-level").empty())
    draft.document().section("fencing-topology").remove_children();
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
    if (others.empty()) return fail(msg::fencing_setup::device_only_on_target(level->front().id, target));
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

std::string busiest_node(const cib::Document& document, WallTime now) {
  const auto nodes = edit::node_names(document);
  const auto busiest = std::ranges::max_element(
      nodes, {}, [&](const std::string& node) { return resources_on(document, node, now).size(); });
  return busiest == nodes.end() ? "" : *busiest;
}

}  // namespace relevo::cli::fencing_plan
