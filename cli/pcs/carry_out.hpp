// Runs a verb (cli/verbs) for a pcs command: reads the CIB, calls the verb, prints its messages and commits its change.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cli/access/session.hpp"
#include "cli/pcs/arguments.hpp"
#include "cli/verbs/addresses.hpp"
#include "cli/verbs/change.hpp"

namespace relevo::cli::pcs {

/// Computes a change from a CIB. It is called again if the commit conflicts with a concurrent change.
using Verb = std::function<Result<verbs::Change>(const verbs::Asked&)>;

/// Opens the cluster or the CIB file that `arguments` selects, and runs the verb. Makes up to 20 attempts on conflicts.
Status carry_out(const Arguments& arguments, const Verb& verb);
/// Runs the verb on an open session. If the verb returns no operations, nothing is committed.
Status carry_out(access::Session& session, const Arguments& arguments, const Verb& verb);

/// Runs the verb. With --wait, then reports where `resources` run.
/// Errors: also if one of them is stopped although `should_run` is true, or active although it is false.
Status carry_out(const Arguments& arguments, const Verb& verb, const std::vector<std::string>& resources,
                 bool should_run);

/// Returns the network probe for virtual IPs. It is empty for a CIB file, which may belong to another cluster.
verbs::LookAround looking_around(const verbs::Asked& asked, const Arguments& arguments);

}  // namespace relevo::cli::pcs
