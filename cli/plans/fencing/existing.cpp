// The devices have no marker, so they are recognized by their name, their agent and their attributes.
#include "cli/plans/fencing/existing.hpp"

#include <algorithm>
#include <set>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/doctor/work.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/redfish.hpp"

namespace relevo::cli::fencing_plan {
namespace {

/// Returns the parameters that all devices of this type share, and that do not identify a machine.
edit::Pairs shared_parameters(const DeviceType& type, const ExistingDevices& existing) {
  std::optional<edit::Pairs> shared;
  for (const auto& device : existing) {
    if (device.type != &type || device.is_stale) continue;
    if (!shared) shared = device.parameters;
    std::erase_if(*shared, [&](const auto& pair) {
      const auto& name = pair.first;
      return std::ranges::count(device.parameters, pair) == 0 || name == "plug" || name == "port" || name == "uuid" ||
             name == "delay" || name == model::redfish_system_parameter || (name == "ip" && !type.is_hypervisor);
    });
  }
  return shared.value_or(edit::Pairs{});
}

Access access_from(const DeviceType& type, const std::string& node, const edit::Pairs& parameters) {
  const auto value = [&](std::string_view name) { return edit::value_or(parameters, name); };
  return {.node = node,
          .address = value("ip"),
          .user = value(type.user_parameter),
          .password = value(password_parameter(type, parameters)),
          .ssh_key = value("identity_file"),
          .machine = value("plug"),
          .system = value(model::redfish_system_parameter),
          .kept = parameters};
}

/// The device of a replaced node still names the old machine, which may be running something else by now.
void use_identity_of(const Host& host, const DeviceType& type, Access& access) {
  const bool has_uuid = access.machine.size() == host.uuid.size() && std::ranges::count(access.machine, '-') == 4;
  if (type.uses_ssh && has_uuid && !equals_ignoring_case(access.machine, host.uuid)) access.machine = host.uuid;
  if (auto id = agent_instance_id(type, host); !id.empty()) access.machine = std::move(id);
  // A host reports only the IPv4 address of its BMC.
  const bool is_ipv4 = parse_ip(access.address) && access.address.find(':') == std::string::npos;
  if (!type.is_hypervisor && is_ipv4 && !host.bmc_address.empty()) access.address = host.bmc_address;
}

}  // namespace

ExistingDevices existing_devices(const cib::Document& document) {
  ExistingDevices devices;
  const auto nodes = edit::node_names(document);
  const auto types = device_types();
  for (const auto& primitive : document.section("resources").children("primitive")) {
    const auto type = std::ranges::find(types, xml::attribute_or(primitive, "type"), &DeviceType::agent);
    if (type == types.end()) continue;
    const std::string id(xml::attribute_or(primitive, "id"));
    const auto parameters =
        edit::merged_pairs(edit::configured_pairs(primitive, "instance_attributes"), {{"pcmk_delay_base", ""}});
    const auto has = [&](const char* name) { return !edit::value_or(parameters, name).empty(); };
    const auto node = edit::value_or(parameters, "pcmk_host_list");
    const bool has_access =
        type->is_cloud ? has("plug") : has("ip") && has("username") && (has("password") || has("identity_file"));
    if (!is_device_id_of(id, node) || fencer::entries_of(node, ",;").size() != 1 || has("pcmk_host_map") ||
        !has_access || edit::value_or(edit::configured_pairs(primitive, "meta_attributes"), "failure-timeout").empty())
      continue;
    devices.push_back(
        {id, node, &*type, parameters,
         std::ranges::none_of(nodes, [&](const std::string& name) { return equals_ignoring_case(name, node); }) &&
             !edit::is_remote_node(document, node),
         !document.section("constraints").find_child_by_attribute("rsc_location", "rsc", id.c_str()).empty(),
         equals_ignoring_case(edit::value_or(edit::configured_pairs(primitive, "meta_attributes"), "target-role"),
                              "Stopped")});
  }
  return devices;
}

std::vector<std::string> nodes_without_device(const cib::Document& document, WallTime now) {
  std::vector<std::string> nodes;
  for (const auto& [node, fencing] : doctor::levels_by_node(document, scheduler::read_cluster_state(document, now)))
    if (std::ranges::all_of(fencing.levels, [](const fencer::Level& level) { return level.front().self_fencing; }))
      nodes.push_back(node);
  return nodes;
}

std::vector<Access> known_access(const DeviceType& type, const ExistingDevices& existing,
                                 const std::vector<std::string>& without_device, const Hosts& hosts) {
  std::vector<Access> selected, of_other_type;
  // The device of a former node can have the short name of a new one.
  auto with_former_nodes = hosts;
  for (const auto& device : existing) with_former_nodes.try_emplace(device.node);
  for (const auto& [node, host] : hosts) {
    const auto device = std::ranges::find(existing, node, &ExistingDevice::node);
    if (device == existing.end()) {
      if (std::ranges::count(without_device, node) == 0) continue;
      selected.push_back(access_from(type, node, shared_parameters(type, existing)));
      selected.back().id = device_id(with_former_nodes, node);
    } else if (device->type == &type) {
      selected.push_back(access_from(type, node, device->parameters));
      selected.back().id = device->id;
      use_identity_of(host, type, selected.back());
    } else {
      of_other_type.push_back({.node = node, .id = device->id});
    }
  }
  return selected.empty() ? of_other_type : selected;
}

std::vector<std::string> differences(const ExistingDevice& device, const Devices& devices, const Access& access) {
  if (device.type != devices.type) return {"agent"};
  const auto wanted = device_parameters(devices, access);
  std::set<std::string> names;
  for (const auto& [name, value] : edit::merged_pairs(device.parameters, wanted))
    if (edit::value_or(device.parameters, name) != edit::value_or(wanted, name)) names.insert(name);
  return {names.begin(), names.end()};
}

std::set<std::string> nodes_that_keep_new_machine(const ExistingDevices& existing, const Devices& devices,
                                                  std::string disproved_node, const std::set<std::string>& tested) {
  const auto has_same_machine = [&](const std::string& node, const Access& access) {
    const auto previous = std::ranges::find(existing, node, &ExistingDevice::node);
    return previous == existing.end() ||
           std::ranges::none_of(differences(*previous, devices, access), [](const auto& name) {
             return name == "agent" || name == "ip" || name == "plug" || name == "project" || name == "zone" ||
                    name == "resourceGroup" || name == "subscriptionId";
           });
  };
  std::set<std::string> nodes;
  for (const auto& access : devices.nodes)
    if (!has_same_machine(access.node, access)) nodes.insert(access.node);
  auto changed = nodes;
  // If machines were swapped, two devices would otherwise control the machine that a revert restores.
  while (nodes.erase(disproved_node) > 0)
    if (const auto other =
            std::ranges::find_if(devices.nodes, [&](const auto& one) { return has_same_machine(disproved_node, one); });
        other != devices.nodes.end())
      disproved_node = other->node;
  // A device must never return to a machine that has proved to be another node.
  const bool reverts_tested =
      std::ranges::any_of(tested, [&](const auto& node) { return changed.contains(node) && !nodes.contains(node); });
  return reverts_tested ? changed : nodes;
}

}  // namespace relevo::cli::fencing_plan
