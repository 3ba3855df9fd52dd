// The commands of crm_resource. Each function implements one command and returns the exit code.
// crm_resource.cpp parses the command line. Texts and exit codes follow crm_resource 2.1.5, run on CIB files.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cli/compat/tool/arguments.hpp"
#include "cli/session/session.hpp"

namespace relevo::cli::pacemaker::resource {

/// The context of a command that needs a CIB.
struct Call {
  session::Session& session;
  const tool::Arguments& arguments;
  std::string id;  ///< the value of --resource; already validated if the command requires it
};

// Commands that inspect the agents on this host. They do not read the CIB.
int list_standards(const tool::Arguments& arguments);
/// Implements --list-ocf-providers and --list-ocf-alternatives.
int list_providers(const tool::Arguments& arguments);
int list_agents(const tool::Arguments& arguments);
int show_metadata(const tool::Arguments& arguments);

// Commands that display information from the CIB.
int list(Call& call);
/// Prints the names of all primitives and clone instances.
int list_raw(Call& call);
/// Implements --list-operations and --list-all-operations.
int list_operations(Call& call);
/// Implements --query-xml and --query-xml-raw. Both print the resource's element without expanding its template.
int show_xml(Call& call);
/// Implements --constraints and --stack, which list location and colocation constraints.
int show_constraints(Call& call);
/// Prints whether resources are running. For the reason, it refers to `relevo explain`.
int why(Call& call);

// Commands for instance attributes, meta attributes (--meta) and utilization (--utilization).
int get_parameter(Call& call);
int set_parameter(Call& call);
int delete_parameter(Call& call);

// Commands that show or change the location of a resource.
int locate(Call& call);
/// Adds a constraint that prefers the node. Without --node, bans the resource from its current node.
int move(Call& call);
/// Adds a constraint that bans the resource from the node, by default from its current node.
int ban(Call& call);
/// Removes the constraints that move() and ban() created.
int clear(Call& call);

// Commands that need a running cluster.

/// Waits until the cluster is idle.
int wait(Call& call);
/// Clears failures.
int cleanup(Call& call);
/// Clears the whole operation history, so that the resource is probed again.
int refresh(Call& call);
/// Stops the resource by setting its target-role, and then restores the previous target-role.
/// With --node, a clone or bundle is stopped only on that node, by a temporary ban.
int restart(Call& call);

/// Deletes the resource from the configuration. --resource-type must name its element type.
int remove(Call& call);

/// Implements --validate and the --force-* actions. Runs the agent directly on this node, without notifying the
/// cluster. Returns the agent's exit code.
int run_agent(Call& call);

/// Applies the operations that `build` derives from the session's CIB. Prints errors and returns the exit code.
/// After a concurrent configuration change, checks that the resource still exists and calls `build` again.
int update_configuration(Call& call, const std::function<std::vector<cib::Operation>()>& build);

/// Returns the value of --timeout, or `fallback` if the option is missing. Errors: invalid.
Result<Duration> time_limit(const Call& call, Duration fallback);

/// A node on which a resource is active.
struct ActiveAt {
  std::string node;
  bool promoted = false;
};
/// Returns the nodes on which a resource is active.
/// For a group, clone or bundle, the list has one entry for each active member instance, so a node can repeat.
[[nodiscard]] std::vector<ActiveAt> active_nodes(const session::Session& session, const std::string& resource);

/// Prints an error such as `crm_resource: Resource 'x' not found`. Returns the exit code for a missing object.
int report_not_found(const char* what, const std::string& name);

}  // namespace relevo::cli::pacemaker::resource
