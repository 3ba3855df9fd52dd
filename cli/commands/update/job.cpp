// Runs the administrator's command, the trial starts, the reboot or the restart of the daemons.
#include "cli/commands/update/job.hpp"

#include "cli/commands/update/local_state.hpp"
#include "cli/commands/update/run_to_end.hpp"
#include "cli/commands/update/user_command.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/update.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::update {
namespace {

Status program_failure(const std::string& name, const Strings& arguments, const io::ChildResult& result) {
  return fail(msg::update::program_failed(name + " " + join(arguments, " "),
                                          result.started ? verbatim(trim(result.err)) : result.error));
}

Status run_checked(const std::string& name, const Strings& arguments) {
  const auto result = run_to_end(name, arguments);
  return result.exit_code == 0 ? Status{} : program_failure(name, arguments, result);
}

Status run_trials(const std::string& node, Job& job) {
  const Strings arguments{"drill", "--all", "--kind", "trial", "--to", node, "--json"};
  const auto result = run_to_end("relevo", arguments);
  const auto answer = resmgr::read_json(result.out);
  if (answer && answer->contains("trials") && hostd::decode_into(answer->at("trials"), job.trials)) return {};
  return program_failure("relevo", arguments, result);
}

Status start_daemons() { return run_checked("systemctl", {"start", "relevo-membershipd", "relevo-resmgrd"}); }

/// `cluster stop` releases DLM, and refuses if the stop would cost quorum or leave the watchdog armed.
Status stop_cluster_and(const Strings& systemctl_arguments) {
  if (auto stopped = run_checked("relevo", {"cluster", "stop"}); !stopped) return stopped;
  auto done = run_checked("systemctl", systemctl_arguments);
  if (!done) (void)start_daemons();
  return done;
}

Status execute(const Run& run, Job& job) {
  switch (job.kind) {
    case JobKind::trial:
      return run_trials(run.current, job);
    case JobKind::command:
      return run_user_command(run, job);
    case JobKind::reboot:
      return stop_cluster_and({"reboot"});
    case JobKind::restart_daemons:
      return stop_cluster_and({"restart", "relevo-hostd"}).and_then(start_daemons);
    case JobKind::start_daemons:
      return start_daemons();
    default:
      return fail(msg::update::release_too_old(run.current));
  }
}

}  // namespace

Status perform_job() {
  auto lock = lock_state();
  const auto run = lock ? load_run() : pass(lock.error());
  auto job = run ? load_job() : pass(run.error());
  if (!job) return pass(job.error());
  // A restart of the unit must not run the command again.
  if (job->id.empty() || job->state != JobState::ordered) return {};
  job->state = JobState::running;
  if (auto saved = save_job(*job); !saved) return saved;
  lock->reset();
  const auto done = execute(*run, *job);
  job->state = done ? JobState::succeeded : JobState::failed;
  if (!done) job->error = done.error().reason;
  const auto result_lock = lock_state();
  return save_job(*job);
}

}  // namespace relevo::cli::update
