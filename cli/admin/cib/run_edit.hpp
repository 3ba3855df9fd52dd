// Runs a verb (resmgr/edit) for a pcs or crm command: reads the CIB, calls the verb, prints its messages and commits
// its change.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cli/admin/cib/edit_options.hpp"
#include "cli/session/session.hpp"
#include "resmgr/edit/addresses.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::cli::cib_admin {

/// Computes a change from a CIB. It is called again if the commit conflicts with a concurrent change.
using EditFunction = std::function<Result<edit::EditResult>(const edit::EditContext&)>;

/// Opens the cluster or the CIB file that `options` selects, and runs the verb. Makes up to 20 attempts on conflicts.
Status run_edit(const EditOptions& options, const EditFunction& verb);
/// Runs the verb on an open session. If the verb returns no operations, nothing is committed.
Status run_edit(session::Session& session, const EditOptions& options, const EditFunction& verb);

/// Runs the verb. With --wait, then reports where `resources` run.
/// Errors: also if one of them is stopped although `should_run` is true, or active although it is false.
Status run_edit(const EditOptions& options, const EditFunction& verb, const std::vector<std::string>& resources,
                bool should_run);
/// Does the same on an open session.
Status run_edit(session::Session& session, const EditOptions& options, const EditFunction& verb,
                const std::vector<std::string>& resources, bool should_run);

/// Returns the network probe for virtual IPs. It is empty for a CIB file, which may belong to another cluster.
edit::AddressProbe address_probe(const edit::EditContext& context, const EditOptions& options);

}  // namespace relevo::cli::cib_admin
