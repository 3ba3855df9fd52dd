// Lists the classes of resource agents, which pcs calls standards, and what the agents of each class can do.
// Code asks this table for a capability and does not compare the name of a class.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace relevo::model {

/// The value of a primitive's `class` attribute. `unknown` stands for every other text, including the empty one.
enum class AgentClass : std::uint8_t { ocf, lsb, service, systemd, stonith, nagios, upstart, unknown };

/// The name and the capabilities of one agent class.
struct AgentClassInfo {
  AgentClass id = AgentClass::unknown;  ///< The class that this row describes.
  std::string_view name{};              ///< The name in the CIB and on the command line.
  bool is_supported = false;            ///< Relevo can list and run agents of this class.
  bool has_provider = false;            ///< An agent is named CLASS:PROVIDER:TYPE, and not CLASS:TYPE.
  bool takes_parameters = false;        ///< An agent receives the instance attributes of its resource.
  bool has_metadata = false;            ///< An agent prints its own metadata. For a service, Relevo generates it.
  bool can_validate = false;            ///< An agent can check its parameters with `validate-all`.
  bool is_promotable = false;           ///< An agent may implement `promote` and `demote`.
  bool allows_unique_clones = false;    ///< An agent receives its instance number, which `globally-unique` needs.
  bool follows_ocf_api = false;         ///< An agent is a program that uses the OCF variables, actions and exit codes.
  bool is_fence_agent = false;          ///< A resource is a fence device.
  bool is_system_service = false;       ///< A resource is a service of the host, and has only start, stop and monitor.
  bool uses_systemd = false;            ///< The type may name a systemd unit. A unit takes precedence over a script.
  bool uses_init_script = false;        ///< The type may name a script in /etc/init.d.
};

/// One row for each value of AgentClass, in the same order. Commands list the classes in this order.
inline constexpr std::array<AgentClassInfo, 8> agent_classes{{
    {.id = AgentClass::ocf,
     .name = "ocf",
     .is_supported = true,
     .has_provider = true,
     .takes_parameters = true,
     .has_metadata = true,
     .can_validate = true,
     .is_promotable = true,
     .allows_unique_clones = true,
     .follows_ocf_api = true},
    {.id = AgentClass::lsb, .name = "lsb", .is_supported = true, .is_system_service = true, .uses_init_script = true},
    {.id = AgentClass::service,
     .name = "service",
     .is_supported = true,
     .is_system_service = true,
     .uses_systemd = true,
     .uses_init_script = true},
    {.id = AgentClass::systemd,
     .name = "systemd",
     .is_supported = true,
     .is_system_service = true,
     .uses_systemd = true},
    {.id = AgentClass::stonith,
     .name = "stonith",
     .is_supported = true,
     .takes_parameters = true,
     .has_metadata = true,
     .can_validate = true,
     .is_fence_agent = true},
    // Pacemaker accepts these two classes, so a configuration may contain them. Relevo cannot run their agents.
    {.id = AgentClass::nagios, .name = "nagios", .takes_parameters = true},
    {.id = AgentClass::upstart, .name = "upstart"},
    {.id = AgentClass::unknown},
}};

/// Returns the row of a class.
[[nodiscard]] constexpr const AgentClassInfo& agent_class(AgentClass id) {
  return agent_classes.at(static_cast<std::size_t>(id));
}

/// Returns the row of the class with this name. Any other name gives the row `unknown`, which has no capability.
[[nodiscard]] constexpr const AgentClassInfo& agent_class(std::string_view name) {
  for (const auto& row : agent_classes)
    if (row.name == name) return row;
  return agent_class(AgentClass::unknown);
}

/// Returns the row for the class of a full agent name, such as `ocf:heartbeat:IPaddr2` or `stonith:fence_ipmilan`.
[[nodiscard]] constexpr const AgentClassInfo& class_of_agent(std::string_view agent) {
  const auto colon = agent.find(':');
  return colon == std::string_view::npos ? agent_class(AgentClass::unknown) : agent_class(agent.substr(0, colon));
}

/// Returns the name of a class.
[[nodiscard]] constexpr std::string_view agent_class_name(AgentClass id) { return agent_class(id).name; }

/// Returns whether the resources of the class with this name are fence devices.
[[nodiscard]] constexpr bool is_fence_class(std::string_view name) { return agent_class(name).is_fence_agent; }

static_assert(
    [] {
      for (std::size_t row = 0; row < agent_classes.size(); ++row)
        if (static_cast<std::size_t>(agent_classes.at(row).id) != row) return false;
      return agent_classes.back().id == AgentClass::unknown;
    }(),
    "agent_classes needs one row for each AgentClass, in the order of the enum");

}  // namespace relevo::model
