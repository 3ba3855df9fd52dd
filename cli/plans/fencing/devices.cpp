// The table of device types, and the checks that keep a device from powering off the wrong machine.
#include "cli/plans/fencing/devices.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/cloud.hpp"
#include "common/message/codes/fencing_change.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/redfish.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::fencing_plan {
namespace {

std::string short_name(const std::string& node) { return parse_ip(node) ? node : node.substr(0, node.find('.')); }

/// Returns whether the BMC or the virtual machine is known to be that of the node.
bool is_switch_of(const Access& access, const std::string& node, const Host& host) {
  if (access.machine.empty()) return access.address == host.bmc_address;
  return std::ranges::any_of(
      std::array{node, short_name(node), host.uuid, host.instance_id}, [&](const std::string& name) {
        return !name.empty() &&
               (equals_ignoring_case(name, access.machine) || equals_ignoring_case(name, access.listed_name));
      });
}

std::string id_for(std::string name) {
  std::ranges::replace(name, ':', '-');
  return "fence-" + name;
}

DeviceType cloud_type(std::string_view name, std::string_view agent, std::string_view title,
                      std::string_view user_parameter, edit::Pairs parameters = {}) {
  // A provider can take minutes to stop an instance.
  parameters.emplace_back("pcmk_reboot_timeout", std::to_string(cloud_fence_timeout.count()));
  parameters.emplace_back("pcmk_off_timeout", std::to_string(cloud_fence_timeout.count()));
  parameters.emplace_back("pcmk_monitor_timeout", "120");
  return {name, agent, title, "API", "", true, false, false, std::move(parameters), true, user_parameter};
}

/// The names that cloud agents use instead of `password`.
constexpr std::array key_parameters{"secret_key", "api_token", "token"};

}  // namespace

std::span<const DeviceType> device_types() {
  static const std::array<DeviceType, 10> types{{
      {"ipmi", "fence_ipmilan", "its BMC, with IPMI", "BMC", "", false, false, false, {{"lanplus", "1"}}},
      {"redfish", "fence_redfish", "its BMC, with Redfish", "BMC", "", false, true},
      {"libvirt", "fence_virsh", "libvirt on its hypervisor, over SSH", "hypervisor", "root", true, false, true},
      {"proxmox",
       "fence_pve",
       "Proxmox VE",
       "Proxmox server",
       "root@pam",
       true,
       true,
       false,
       {{"pve_node_auto", "1"}, {"vmtype", "qemu"}}},
      {"vmware", "fence_vmware_rest", "VMware vCenter", "vCenter server", "", true, true},
      cloud_type("aws", "fence_aws", "the AWS API", "access_key", {{"skip_os_shutdown", "true"}}),
      cloud_type("azure", "fence_azure_arm", "the Azure API", "username"),
      cloud_type("google", "fence_gce", "the Google Cloud API", "", {{"method", "onoff"}}),
      cloud_type("hetzner", "fence_hetzner_cloud", "the Hetzner Cloud API", ""),
      cloud_type("openstack", "fence_openstack", "the OpenStack API", "username"),
  }};
  return types;
}

bool is_cloud_agent(std::string_view agent) {
  return std::ranges::any_of(device_types(), [&](const auto& type) { return type.is_cloud && type.agent == agent; });
}

Result<const DeviceType*> find_device_type(std::string_view name) {
  std::vector<std::string> names;
  for (const auto& type : device_types()) {
    if (type.name == name) return &type;
    names.emplace_back(type.name);
  }
  return fail(ErrorKind::invalid, msg::fencing_setup::device_unknown(name, join(names, ", ")));
}

std::string device_id(const Hosts& hosts, const std::string& node) {
  const auto has_same_name = [&](const auto& other) { return short_name(other.first) == short_name(node); };
  return id_for(std::ranges::count_if(hosts, has_same_name) > 1 ? node : short_name(node));
}

bool is_device_id_of(const std::string& id, const std::string& node) {
  return id == id_for(node) || id == id_for(short_name(node));
}

bool has_parameter(const Devices& devices, std::string_view name) {
  return std::ranges::count(devices.metadata.parameters, name, &edit::AgentParameter::name) != 0;
}

std::string password_parameter(const Devices& devices) {
  for (const auto* name : key_parameters)
    if (devices.type->is_cloud && has_parameter(devices, name)) return name;
  return "password";
}

std::string password_parameter(const DeviceType& type, const edit::Pairs& parameters) {
  for (const auto* name : key_parameters)
    if (type.is_cloud && !edit::value_or(parameters, name).empty()) return name;
  return "password";
}

std::string agent_instance_id(const DeviceType& type, const Host& host) {
  // fence_hetzner_cloud finds a server only by its name or its IP address.
  if (type.name == "hetzner") return {};
  return host.cloud != nullptr && host.cloud->name == type.name ? host.instance_id : "";
}

std::string cloud_machine(const DeviceType& type, const std::string& node, const Host& host) {
  // fence_gce lists only one zone, and lists numbers that it cannot look up.
  if (type.name == "google") return short_name(node);
  return agent_instance_id(type, host);
}

edit::Pairs device_parameters(const Devices& devices, const Access& access) {
  const auto& type = *devices.type;
  // With a static host list, the cluster can ask whether a lost node is already off, and then recovers at once.
  edit::Pairs own{{"ip", access.address},
                  {password_parameter(devices), access.password},
                  {"identity_file", access.ssh_key},
                  {"plug", access.machine},
                  {"pcmk_host_list", access.node}};
  if (!type.user_parameter.empty()) own.emplace_back(type.user_parameter, access.user);
  if (type.name == "azure") own.emplace_back("msi", access.user.empty() ? "true" : "");
  own.emplace_back(model::redfish_system_parameter, access.system);
  // A device that has neither TLS parameter is new, or was created for an older agent. Any other device may lack a
  // default on purpose.
  const bool lacks_tls = type.uses_tls && edit::value_or(access.kept, "ssl_secure").empty() &&
                         edit::value_or(access.kept, "ssl_insecure").empty();
  auto defaults = access.kept.empty() || lacks_tls ? type.parameters : edit::Pairs{};
  if (lacks_tls) defaults.emplace_back("ssl_secure", "1");
  std::erase_if(defaults, [&](const auto& pair) {
    return !pair.first.starts_with("pcmk_") && !has_parameter(devices, pair.first);
  });
  if (devices.is_insecure && has_parameter(devices, "ssl_insecure")) {
    own.emplace_back("ssl_insecure", "1");
    own.emplace_back("ssl_secure", "");
  }
  return edit::merged_pairs(edit::merged_pairs(edit::merged_pairs(defaults, access.kept), own), devices.options);
}

Status check_options(const edit::Pairs& options) {
  static const std::map<std::string, std::string> replacements{{"ip", "--address"},
                                                               {"ipaddr", "--address"},
                                                               {"username", "--user"},
                                                               {"login", "--user"},
                                                               {"access_key", "--user"},
                                                               {"secret_key", "--password-file"},
                                                               {"api_token", "--password-file"},
                                                               {"password", "--password-file"},
                                                               {"passwd", "--password-file"},
                                                               {"identity_file", "--ssh-key"},
                                                               {"plug", "--vm"},
                                                               {"port", "--vm"},
                                                               {"uuid", "--vm"},
                                                               {"pcmk_host_list", "--vm"},
                                                               {"pcmk_host_map", "--vm"},
                                                               {"ssl_insecure", "--insecure"},
                                                               {"ssl_secure", "--insecure"},
                                                               {"pcmk_delay_base", "--prefer"}};
  for (const auto& [name, value] : options) {
    if (const auto found = replacements.find(name); found != replacements.end())
      return fail(ErrorKind::invalid, msg::fencing_setup::option_reserved(name, found->second));
    // With these, a fence can succeed without a power-off, hit another machine, or let the wrong node win a race.
    if (name == "missing_as_off" || name == "earlyexit" || name == "baremetalsolution" || name == "skip_race_check" ||
        name == "delay" || name.ends_with("action") || name.starts_with("pcmk_host_") ||
        name.starts_with("pcmk_delay_") || (name == "method" && value != "onoff"))
      return fail(ErrorKind::invalid, msg::fencing_setup::option_unsafe(name));
    if (model::is_secret(name)) return fail(ErrorKind::invalid, msg::fencing_setup::option_secret(name));
  }
  return {};
}

Status check_devices(const Devices& devices, const Hosts& hosts) {
  std::map<std::pair<std::string, std::string>, std::string> owners;
  for (const auto& access : devices.nodes) {
    // The agents take a comma as a separator of several machines, and fence_virsh passes the name to a shell.
    const bool is_misread =
        devices.type->uses_ssh ? !std::ranges::all_of(access.machine,
                                                      [](unsigned char c) {
                                                        return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
                                                      })
                               : access.machine.find(',') != std::string::npos;
    if (is_misread) return fail(ErrorKind::invalid, msg::fencing_setup::machine_invalid(access.machine));
    for (const auto& [node, host] : hosts)
      if (node != access.node && is_switch_of(access, node, host) &&
          !is_switch_of(access, access.node, hosts.at(access.node)))
        return fail(ErrorKind::invalid, msg::fencing_setup::switch_of_other_node(access.node, node));
    // All servers of a Proxmox cluster answer for the same numbers, but two clusters can each have a machine 100.
    const auto [owner, is_new] = owners.try_emplace({to_lower(access.address), access.machine}, access.node);
    if (!is_new) return fail(ErrorKind::invalid, msg::fencing_setup::same_switch(owner->second, access.node));
  }
  return {};
}

Status check_address(const DeviceType& type, const std::string& address) {
  if (address.find('/') == std::string::npos && (!type.is_hypervisor || std::ranges::count(address, ':') != 1))
    return {};
  return fail(ErrorKind::invalid, msg::fencing_change::address_invalid(address));
}

std::vector<UserMessage> device_warnings(const Devices& devices, const Hosts& hosts) {
  std::vector<UserMessage> warnings;
  if (devices.nodes.empty()) return warnings;
  for (const auto& access : devices.nodes) {
    const auto& host = hosts.at(access.node);
    if (is_switch_of(access, access.node, host)) continue;
    if (devices.type->is_hypervisor)
      warnings.push_back(msg::fencing_change::machine_unverified(describe_machine(access), access.node));
    else if (!host.bmc_address.empty() && parse_ip(access.address))
      warnings.push_back(msg::fencing_change::bmc_unverified(access.node, host.bmc_address, access.address));
  }
  if (devices.type->name == "vmware") warnings.push_back(msg::fencing_setup::name_unverified());
  if (devices.type->name == "azure" || devices.type->name == "google" || devices.type->name == "hetzner")
    warnings.push_back(msg::cloud::name_unverified());
  if (devices.type->uses_tls && !has_parameter(devices, "ssl_secure"))
    warnings.push_back(msg::fencing_change::certificate_never_verified(devices.type->agent));
  return warnings;
}

std::string describe_machine(const Access& access) {
  return access.listed_name.empty() ? access.machine : access.machine + " (" + access.listed_name + ")";
}

std::string listed_name_of(const std::string& machine, std::string_view list) {
  for (const auto& line : split(list, '\n'))
    if (const auto columns = split(trim(line), ','); columns.size() > 1 && columns[0] == machine) return columns[1];
  return {};
}

std::string machine_named(const std::string& node, std::string_view list) {
  for (const auto& name : {node, short_name(node)}) {
    std::set<std::string> matches;
    for (const auto& line : split(list, '\n')) {
      // Each line has the value for `plug`, a comma and an optional alias.
      const auto columns = split(trim(line), ',');
      if (std::ranges::any_of(columns, [&](const std::string& text) { return equals_ignoring_case(text, name); }))
        matches.insert(columns.front());
    }
    if (!matches.empty()) return matches.size() == 1 ? *matches.begin() : "";
  }
  return {};
}

}  // namespace relevo::cli::fencing_plan
