// Reports a lack of quorum in terms that a user of virtual IPs knows.
#include "cli/commands/vip/commit.hpp"

#include "cli/admin/resource/run_procedure.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/procedure.hpp"
#include "common/message/codes/vip_command.hpp"

namespace relevo::cli::vip {
namespace {

int wait_after_commit(session::Session& session, Status done) {
  if (!done && done.error().kind == ErrorKind::no_quorum)
    return print_error({msg::vip_command::too_few_nodes(), ErrorKind::no_quorum});
  if (done) done = session.client().wait_idle(std::chrono::seconds(30));
  return done ? exit_ok : print_error(done.error());
}

}  // namespace

int commit_and_wait(session::Session& session, edit::EditResult change) {
  for (const auto& refusal : change.errors) (void)print_error({refusal, ErrorKind::invalid});
  if (!change.errors.empty()) return exit_failed;
  session::CommitOptions commit_options;
  commit_options.client = "vip";
  return wait_after_commit(session, session.commit(std::move(change.operations), commit_options));
}

int commit_and_wait(session::Session& session, const std::function<edit::EditResult()>& derive) {
  edit::EditResult change;
  auto done = session.update("vip", [&]() -> Result<cib::Edit> {
    change = derive();
    return change.errors.empty() ? cib::Edit{std::move(change.operations), cib::Guard::rewrites} : cib::Edit{};
  });
  for (const auto& refusal : change.errors) (void)print_error({refusal, ErrorKind::invalid});
  return change.errors.empty() ? wait_after_commit(session, std::move(done)) : exit_failed;
}

int commit_and_wait(session::Session& session, const edit::Draft& draft) {
  edit::EditResult change;
  change.operations = draft.operations();
  return commit_and_wait(session, std::move(change));
}

int run_steps(session::Session& session, procedure::StepMachine&& steps) {
  resource_admin::ProcedureOptions options{"vip", std::chrono::seconds(30)};
  options.after_commit = [](const procedure::Step& step) {
    for (const auto& warning : step.warnings) print_warning(warning);
  };
  const auto done = resource_admin::run_procedure(session, steps, options);
  if (!done && done.error().kind == ErrorKind::no_quorum && done.error().reason.find(msg::procedure::remains).empty() &&
      done.error().reason.find(msg::vip_command::addition_not_reverted).empty())
    return print_error({msg::vip_command::too_few_nodes(), ErrorKind::no_quorum});
  return done ? exit_ok : print_error(done.error());
}

}  // namespace relevo::cli::vip
