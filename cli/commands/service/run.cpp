// Connects the driver of the procedures to the terminal and to relevo-hostd.
#include "cli/commands/service/run.hpp"

#include <cstdio>

#include "cli/cluster_admin/vip_cluster.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/resource_admin/run_procedure.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::service_command {

int run_or_preview(procedure::StepMachine& procedure, service::Mode mode) {
  auto session = cluster_admin::open_cluster();
  if (!session) return print_error(session.error());
  resource_admin::ProcedureOptions options{.client = "service", .defers_signals = mode == service::Mode::apply};
  cib::Edit planned;
  options.before_step = [&planned](const service::Step& step) {
    // Unlike print_line(), this does not abort a procedure if the terminal has gone.
    for (const auto& line : step.info) (void)std::fputs((line.text() + "\n").c_str(), stdout);
    (void)std::fflush(stdout);
    for (const auto& warning : step.warnings) resource_admin::print_progress(fmt::format("Warning: {}\n", warning));
    planned = step.edit;
  };
  options.ask_nodes = [](const std::string& request) {
    return resmgr::read_json(request)
        .and_then([](const auto& args) { return hostd::client::send(io::find_root(""), hostd::ops.service, args); })
        .map(resmgr::write_json);
  };
  auto done = resource_admin::run_procedure(*session, procedure, options);
  if (done && mode == service::Mode::preview)
    done = session->commit(std::move(planned.operations), {.plan = true, .wait = {}, .client = options.client});
  return done ? exit_ok : print_error(done.error());
}

}  // namespace relevo::cli::service_command
