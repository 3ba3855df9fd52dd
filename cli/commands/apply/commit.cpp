// Runs manifest::ApplyProcedure, and prints its progress.
#include "cli/commands/apply/commit.hpp"

#include "cli/admin/resource/run_procedure.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/manifest.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/manifest/state/objects.hpp"

namespace relevo::cli::apply_commands {
namespace {

using Phase = manifest::ApplyProcedure::Phase;

constexpr const char* apply_client = "apply";

/// Tells the user what the procedure waits for, and what an interruption would leave behind.
class Progress {
 public:
  Progress(const manifest::ProcedureOptions& options, bool has_differences, bool is_quiet)
      : rollback_after_(options.rollback_after), has_differences_(has_differences), is_quiet_(is_quiet) {}

  /// Call it before each step, including the last.
  void show(const manifest::ApplyProcedure& procedure, const Status& result) {
    if (procedure.is_applied() && std::exchange(has_differences_, false)) print("The configuration was changed.");
    const auto phase = procedure.phase();
    const auto previous = std::exchange(phase_, phase);
    if (phase == previous) return;
    if (phase == Phase::disabling)
      print_on_interrupt(rollback_after_ ? msg::manifest::interrupted_with_rollback()
                                         : msg::manifest::interrupted_while_stopping());
    if (phase == Phase::stopping && previous == Phase::disabling)
      print(fmt::format("Stopping {}...", join(procedure.stopped_resources(), ", ")));
    if (phase == Phase::starting) print_on_interrupt(msg::manifest::interrupted_while_waiting());
    if (phase == Phase::deciding && rollback_after_) {
      print_on_interrupt(msg::manifest::interrupted_with_rollback());
      print(fmt::format("The cluster reverts the change unless its resources start within {} s. Waiting...",
                        rollback_after_->count()));
    }
    if (phase == Phase::finished && result && (previous == Phase::starting || previous == Phase::deciding))
      print(procedure.expects_all() ? "All resources that should run have started."
                                    : "The resources that replace the removed ones have started.");
  }

 private:
  void print(std::string_view line) const {
    if (!is_quiet_) print_line(line);
  }

  std::optional<std::chrono::seconds> rollback_after_;
  bool has_differences_, is_quiet_;
  Phase phase_ = Phase::checking;
};

}  // namespace

CommitResult commit(session::Session& session, const manifest::Planner& planner,
                    const manifest::ProcedureOptions& options, bool is_quiet) {
  auto plan = planner(session.document());
  if (!plan) return {pass(plan.error())};
  Progress progress(options, !plan->differences.empty(), is_quiet);
  manifest::ApplyProcedure procedure(planner, options, session.document().clone(), std::move(*plan));
  // An apply reverts nothing after a signal. The progress says what remains, and `--rollback-after` survives the
  // command.
  const auto result =
      resource_admin::run_procedure(session, procedure,
                                    {.client = apply_client,
                                     .before_step = [&](const auto& step) { progress.show(procedure, step.result()); },
                                     .defers_signals = false});
  if (const auto& error = procedure.enable_error())
    print_warning(msg::manifest::left_disabled(join(procedure.stopped_resources(), ", "), error->reason));
  return {result, procedure.is_applied() || result.has_value()};
}

Status cancel_rollback(session::Session& session) {
  const auto rollback = manifest::pending_rollback(session.document());
  if (!rollback) return fail(ErrorKind::not_found, msg::manifest::no_rollback());
  auto done = session.apply({cib::version_guard(session.document()),
                             manifest::replace_configuration(manifest::without_rollback(session.document()))},
                            to_string(cib::ClientName{apply_client, rollback->last_version}));
  if (!done && done.error().kind == ErrorKind::not_found && session.live())
    return fail(ErrorKind::try_again, msg::manifest::concurrent_change());
  return done;
}

}  // namespace relevo::cli::apply_commands
