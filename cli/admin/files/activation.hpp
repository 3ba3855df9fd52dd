// Gives changed files to the units that run on this node.
#pragma once

#include "cli/plans/files/tree.hpp"
#include "cli/plans/service/configuration.hpp"

namespace relevo::cli::files {

/// Returns whether a unit of the service is active on this node.
[[nodiscard]] bool is_running_here(const service::Service& service);
/// Waits until no unit of the service is reading its files for a start. Errors: try_again.
Status await_starts(const service::Service& service);
/// Lets systemd read the unit files if the paths include one.
Status reload_unit_files(const Strings& changed);

/// Returns whether each running unit has started or reloaded since the last change of the files.
[[nodiscard]] bool has_read(const service::Service& service, const Tree& files);

/// How the running units get their files.
struct Activation {
  Strings units{};  ///< in the order of their start
  bool restarts = false;
};
/// All units restart if one cannot reload, or if a unit file or an environment file has changed. A restart of only some
/// would run the health checks while the others still have their old files.
[[nodiscard]] Activation plan_activation(const service::Service& service, const Strings& changed, bool must_restart);

/// Reloads the units or lets the cluster restart them, and waits for the health checks.
/// Errors: try_again, if the cluster has refused the restart. The files are then neither proven nor disproven.
Status activate(const service::Service& service, const std::string& node, const Activation& activation);
/// Clears the failures of the service on this node, after the files that have caused them are gone.
void clear_failures(const service::Service& service, const std::string& node);

}  // namespace relevo::cli::files
