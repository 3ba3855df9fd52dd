// Shows how the cluster responds to a CIB and to injected events, for crm_simulate and `crm resource scores`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace relevo::cli::simulation {

/// The events that can be injected into the CIB.
enum class InjectionKind : std::uint8_t {
  node_up,
  node_down,
  node_fail,
  ticket_grant,
  ticket_revoke,
  ticket_standby,
  ticket_activate,
  operation_result
};

/// One event to inject.
struct Injection {
  InjectionKind kind = InjectionKind::node_up;
  std::string subject{};  ///< a node, a ticket, or an operation as `RESOURCE_TASK_INTERVAL@NODE=CODE`
};

/// The parameters of simulate(). An empty string means that the parameter is not set.
struct SimulationRequest {
  // The input. Without a file, CIB_file or else the running cluster is used.
  std::string file{};  ///< a CIB file, or `-` for standard input
  std::string root{};  ///< the value of --root
  bool live = false;   ///< ignore `file`

  // The changes to the input.
  std::vector<Injection> injections{};  ///< applied in this order
  std::string datetime{};               ///< the effective time
  std::string quorum{}, watchdog{};     ///< Boolean values

  // The steps. Each one requires the one before it.
  bool run = false;                     ///< compute the plan
  bool simulate = false;                ///< simulate the execution of the plan
  bool in_place = false;                ///< write the resulting CIB to `file`
  std::vector<std::string> failures{};  ///< operations that fail during the execution, written as in Injection

  // The output.
  bool quiet = false;  ///< omit the status and the transition
  bool attributes = false, failcounts = false, scores = false, utilization = false;  ///< additional sections
  bool fancy = false;  ///< keep the headings when scores are shown
  bool as_xml = false;
  std::string command_line{};               ///< quoted in the XML output
  std::string output_to = "-";              ///< a file, or `-` for standard output
  std::string save_input{}, save_output{};  ///< files for the CIB before and after the transition
  std::string save_graph{}, save_dot{};     ///< files for the transition graph
  bool all_actions = false;                 ///< include the actions that are not executed in `save_dot`
};

/// Runs a simulation, which never changes a running cluster.
/// Prints the output and errors in the format of crm_simulate, and returns its exit code.
int simulate(const SimulationRequest& request);

}  // namespace relevo::cli::simulation
