// Turns the options of `relevo fencing setup` into a complete plan, and asks for what they leave open.
#pragma once

#include <string>
#include <vector>

#include "cli/admin/witness/candidate.hpp"
#include "cli/plans/fencing/arrangement.hpp"
#include "common/io/root.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::fencing {

/// The options as the user has typed them.
struct SetupOptions {
  std::string root, device, ssh_key, disk, arbiter, arbiter_token_file, preferred_node;
  std::vector<std::string> addresses, users, password_files, machines, agent_options;
  bool watchdog = false, softdog = false, insecure = false, reboots = false, yes = false, plan = false;
  witness_admin::WitnessOptions witness{};
};

/// Everything that the setup needs.
struct SetupPlan {
  fencing_plan::Arrangement arrangement;
  fencing_plan::Devices devices{};
  std::string disk{}, arbiter{}, arbiter_token{};
  std::string preferred_node{};  ///< as given by the user, or empty
  witness_admin::Candidate witness{};
};

/// Selects the arrangement and collects its settings. It changes nothing, but may list the machines of a hypervisor.
/// Without a terminal, it fails and names the missing options.
Result<SetupPlan> make_plan(const io::Root& root, const fencing_plan::Situation& situation,
                            const SetupOptions& options);

/// Returns the call of a node's device that is not yet in the CIB.
[[nodiscard]] relevo::doctor::FenceQuery query_of(const fencing_plan::Devices& devices,
                                                  const fencing_plan::Access& access);

}  // namespace relevo::cli::fencing
