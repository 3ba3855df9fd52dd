// Connects the procedures of a service to the session, to relevo-hostd and to the terminal.
#include "cli/admin/cluster/service_procedure.hpp"

#include <nlohmann/json.hpp>

#include "cli/admin/resource/run_procedure.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/plans/service/removal.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/sequence_plan.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/timed_question.hpp"
#include "common/message/codes/service_placement.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/metadata/resource_agents.hpp"

namespace relevo::cli::cluster_admin {
namespace {

using service::Step;

/// The tool that the history names as the author of the changes.
constexpr const char* service_client = "service";

/// Unlike print_line(), this does not abort a procedure if the terminal has gone.
void print_messages(const Step& step) {
  for (const auto& line : step.info) (void)std::fputs((line.text() + "\n").c_str(), stdout);
  (void)std::fflush(stdout);
  for (const auto& warning : step.warnings) (void)std::fputs(fmt::format("Warning: {}\n", warning).c_str(), stderr);
}

Result<std::string> ask_nodes(const std::string& request) {
  return resmgr::read_json(request)
      .and_then([](const auto& args) { return hostd::client::send(io::find_root(""), hostd::ops.service, args); })
      .map(resmgr::write_json);
}

Status confirm_local_data() {
  return may_continue("Continue? [Y/n] ", 30s) ? Status() : fail(msg::service_placement::declined());
}

/// Runs a procedure, and returns the exit code. For a preview, `planned` receives the last step.
int run_procedure(session::Session& session, procedure::StepMachine& procedure, Step* planned = nullptr) {
  const auto show = [planned](const Step& step) {
    print_messages(step);
    if (planned != nullptr) *planned = step;
  };
  const auto done = resource_admin::run_procedure(
      session, procedure,
      {.client = service_client, .before_step = show, .ask_nodes = ask_nodes, .defers_signals = planned == nullptr});
  return done ? exit_ok : print_error(done.error());
}

int show_plan(session::Session& session, std::vector<cib::Operation> operations) {
  const auto shown = session.commit(std::move(operations), {.plan = true, .wait = {}, .client = service_client});
  return shown ? exit_ok : print_error(shown.error());
}

}  // namespace

int run_or_preview(session::Session& session, procedure::StepMachine& procedure, service::Mode mode) {
  if (mode == service::Mode::apply) return run_procedure(session, procedure);
  Step planned;
  if (const int code = run_procedure(session, procedure, &planned); code != exit_ok) return code;
  if (planned.previewed_commits.empty()) return show_plan(session, std::move(planned.edit.operations));
  const auto shown = session::print_sequence_plan(session, planned.previewed_commits, service_client);
  return shown ? exit_ok : print_error(shown.error());
}

int update_service(session::Session& session, const std::string& name, const service::Request& request,
                   service::Mode mode, bool may_ask, service::Environment environment) {
  environment.load_metadata = metadata::ask_agent;
  environment.probe_address = session::address_checker("");
  environment.local_node = session.snapshot().local_node;
  if (may_ask) environment.confirm = confirm_local_data;
  return run_or_preview(session, *service::update(name, request, std::move(environment), mode), mode);
}

int remove_service(session::Session& session, const std::string& name, service::Mode mode) {
  if (mode == service::Mode::apply) return run_procedure(session, *service::removal(name));
  const auto found = service::find_service(session.document(), name);
  if (!found) return print_error(found.error());
  auto deletion = service::deletion_of(session.document(), *found);
  for (const auto& warning : deletion.warnings) print_warning(warning);
  return show_plan(session, std::move(deletion.operations));
}

}  // namespace relevo::cli::cluster_admin
