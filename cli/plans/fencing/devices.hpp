// The kinds of power device that `relevo fencing setup` configures, and the parameters of their fence agents.
// Source: the metadata of the agents in fence-agents 4.12.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/plans/fencing/hosts.hpp"
#include "common/base/result.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::cli::fencing_plan {

/// One value of `--device`.
struct DeviceType {
  std::string_view name;
  std::string_view agent;
  std::string_view title;         ///< completes "Power off a failed node through ..."
  std::string_view server;        ///< what the address belongs to
  std::string_view default_user;  ///< empty if the user must name one
  bool is_hypervisor = false;     ///< the device controls several virtual machines
  bool uses_tls = false;
  bool uses_ssh = false;
  edit::Pairs parameters{};                      ///< defaults, which `--option` can replace
  bool is_cloud = false;                         ///< the agent calls a provider's API, and needs no address
  std::string_view user_parameter = "username";  ///< empty if the agent takes no user
};

/// How long a cloud's agent may take to fence a node.
inline constexpr std::chrono::seconds cloud_fence_timeout{600};

[[nodiscard]] std::span<const DeviceType> device_types();

/// Returns whether the agent is that of a cloud in device_types().
[[nodiscard]] bool is_cloud_agent(std::string_view agent);

/// Errors: invalid, with the known names.
Result<const DeviceType*> find_device_type(std::string_view name);

/// How the cluster reaches the power switch of one node.
struct Access {
  std::string node;
  std::string address{}, user{}, password{}, ssh_key{};
  std::string machine{};  ///< the hypervisor's name, number or UUID for the node
  std::string system{};   ///< the URI of the only system of a Redfish BMC, if it is known
  std::string id{};       ///< the resource ID of the device
  edit::Pairs kept{};     ///< the parameters from an earlier setup, which the other members and the options override
  std::string listed_name{};  ///< the name under which the hypervisor lists `machine`, if it is known
};

/// The power devices of a cluster. Each node has its own, because each can run on another hypervisor.
struct Devices {
  const DeviceType* type = nullptr;
  std::vector<Access> nodes{};
  bool is_insecure = false;  ///< the server's certificate is not verified
  edit::Pairs options{};     ///< further parameters of the agent
  edit::AgentMetadata metadata{};
};

/// Returns the resource ID of a node's device. It uses the short name, unless two nodes have the same one.
[[nodiscard]] std::string device_id(const Hosts& hosts, const std::string& node);

/// Returns whether device_id() can return `id` for the node.
[[nodiscard]] bool is_device_id_of(const std::string& id, const std::string& node);

/// Returns whether the installed agent has the parameter.
[[nodiscard]] bool has_parameter(const Devices& devices, std::string_view name);

/// Returns the parameter of the installed agent that takes the password, key or token.
[[nodiscard]] std::string password_parameter(const Devices& devices);
/// Returns the same for a configured device.
[[nodiscard]] std::string password_parameter(const DeviceType& type, const edit::Pairs& parameters);

/// Returns the provider's ID of the host if the agent accepts it as `plug`, or else an empty string.
[[nodiscard]] std::string agent_instance_id(const DeviceType& type, const Host& host);

/// Returns the name by which a cloud's agent selects the node, or an empty string if the agent must list the machines.
[[nodiscard]] std::string cloud_machine(const DeviceType& type, const std::string& node, const Host& host);

/// Returns the parameters of a node's device, with the password in plain text.
/// Omits the defaults that the installed agent does not have.
[[nodiscard]] edit::Pairs device_parameters(const Devices& devices, const Access& access);

/// Fails if an option would replace a parameter that identifies the machine or the account, or would store a password
/// in plain text.
Status check_options(const edit::Pairs& options);

/// Fails if a node has the power switch of another one, or if an agent would misread a value.
Status check_devices(const Devices& devices, const Hosts& hosts);

/// Fails if the address is a URL, or has a port that the agent would not accept.
Status check_address(const DeviceType& type, const std::string& address);

/// Returns a warning for each machine that may not be its node, and for a certificate that is never verified.
[[nodiscard]] std::vector<UserMessage> device_warnings(const Devices& devices, const Hosts& hosts);

/// Returns the machine for messages, such as `101 (web1)`.
[[nodiscard]] std::string describe_machine(const Access& access);

/// Returns the alias of a machine in the output of the agent's `list`, or an empty string.
[[nodiscard]] std::string listed_name_of(const std::string& machine, std::string_view list);

/// Returns the virtual machine that has the node's full or short name. `list` is the output of the agent's `list`.
/// Returns an empty string if no machine or more than one has that name.
[[nodiscard]] std::string machine_named(const std::string& node, std::string_view list);

}  // namespace relevo::cli::fencing_plan
