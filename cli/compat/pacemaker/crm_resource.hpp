// The commands that only crm_resource has. The others are in cli/admin/resource. Each function returns the exit code.
// crm_resource.cpp parses the command line. Texts and exit codes follow crm_resource 2.1.5, run on CIB files.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/session/session.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::pacemaker::resource {

/// The context of a command that needs a CIB.
struct Call {
  session::Session& session;
  const Arguments& arguments;
  std::string id;    ///< the value of --resource; already validated if the command requires it
  std::string node;  ///< the full name of the node that --node selects, or an empty string
};

/// Parameter values by name.
using Assignments = std::map<std::string, std::string>;
/// Parses words of the form NAME=VALUE. Errors: invalid.
Result<Assignments> parse_assignments(const std::vector<std::string>& words);

// Commands that inspect the agents on this host. They do not read the CIB.
int list_standards(const Arguments& arguments);
/// Implements --list-ocf-providers and --list-ocf-alternatives.
int list_providers(const Arguments& arguments);
int list_agents(const Arguments& arguments);
int show_metadata(const Arguments& arguments);

// Commands that display information from the CIB.

/// Prints the names of all primitives and clone instances.
int list_raw(Call& call);
/// Implements --query-xml and --query-xml-raw.
int show_xml(Call& call);
/// Prints whether resources are running, and which of their own settings prevent that.
int why(Call& call);
/// Prints the parameter digests of a resource on a node. The operands override parameters.
int show_digests(Call& call);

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
/// Records a failure of a running primitive on one node, and raises its fail count.
int mark_failed(Call& call);

/// Deletes the resource from the configuration. --resource-type must name its element type.
int remove(Call& call);

}  // namespace relevo::cli::pacemaker::resource
