// Declares the commands, and runs their procedure from cli/plans/service/lifecycle.hpp.
#include "cli/commands/service/lifecycle.hpp"

#include "cli/admin/cluster/service_procedure.hpp"
#include "cli/admin/cluster/vip_cluster.hpp"
#include "cli/plans/service/lifecycle.hpp"
#include "cli/session/planned_move.hpp"
#include "cli/support/output.hpp"

namespace relevo::cli::service_command {
namespace {

Command action_command(const char* name, const char* summary, const char* details) {
  const auto action = *service::action_named(name);
  const bool takes_node = action == service::Action::move;
  const auto run = [action](const Arguments& args) {
    const auto& operands = args.words();
    const auto mode = args.has("plan") ? service::Mode::preview : service::Mode::apply;
    const service::ActionRequest request{action, operands[0], operands.size() > 1 ? operands[1] : ""};
    auto cluster = cluster_admin::open_cluster();
    if (!cluster) return print_error(cluster.error());
    return cluster_admin::run_or_preview(*cluster, *service::lifecycle(request, session::check_planned_move, mode),
                                         mode);
  };
  return {name, summary, run,
          Usage(takes_node ? "NAME [NODE]" : "NAME", 1, takes_node ? 2 : 1,
                fmt::format("{}, and wait for the result.\n{}\n\nExamples:\n  relevo service {} nginx{}", summary,
                            details, name, takes_node ? " node2" : ""),
                {{"--plan", "Preview the change without applying it"}})};
}

}  // namespace

CommandTable lifecycle_commands() {
  return {
      action_command("move", "Move a service to another node",
                     "Without NODE, the cluster selects the node. The move leaves no constraint behind.\n"
                     "Services that share a virtual IP move together."),
      action_command("restart", "Restart the units of a service",
                     "A service that runs everywhere restarts on one node at a time, and its virtual IPs can move."),
      action_command("stop", "Stop a service on all nodes",
                     "The service stays stopped until you run 'relevo service start'.\n"
                     "Its virtual IPs keep running, unless the service runs everywhere and is their only user."),
      action_command("start", "Start a stopped service",
                     "If the start fails, the service stays enabled, and the cluster tries again later.")};
}

}  // namespace relevo::cli::service_command
