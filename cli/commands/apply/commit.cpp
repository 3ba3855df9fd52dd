// Each step has a version guard and is not retried, because the user has confirmed one particular plan.
// The resource managers perform a rollback. This command only waits for it.
#include "cli/commands/apply/commit.hpp"

#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/manifest.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/manifest/state/ownership.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/manifest/state/rollback.hpp"

namespace relevo::cli::apply_commands {
namespace {

using Stage = manifest::PendingRollback::Stage;

constexpr const char* apply_client = "apply";

Status send_configuration(session::Session& session, const cib::Document& result,
                          const std::string& client = apply_client) {
  auto done = session.apply({cib::version_guard(session.document()), manifest::replace_configuration(result)}, client);
  if (!done && done.error().kind == ErrorKind::not_found && session.live())
    return fail(ErrorKind::try_again, msg::manifest::concurrent_change());
  return done;
}

class Commit {
 public:
  Commit(session::Session& session, const manifest::Planner& planner, const CommitTimes& times,
         manifest::ApplyPlan plan)
      : session_(session),
        planner_(planner),
        times_(times),
        plan_(std::move(plan)),
        base_(session.document().clone()),
        first_version_(manifest::next_version(base_)) {}

  Status run() {
    if (plan_.differences.empty()) times_.rollback_after.reset();
    if (times_.wait || times_.rollback_after) {
      auto expected = manifest::expected_resources(base_, plan_, io::local_now());
      if (!expected) return pass(expected.error());
      expected_ = std::move(*expected);
    }
    if (!plan_.operations.empty())
      if (auto sent =
              session_.live() && !resources_to_stop().empty() ? stop_and_apply() : send(plan_.document, Stage::applied);
          !sent)
        return sent;
    if (!plan_.differences.empty()) say("The configuration was changed.");
    if (!times_.wait && !times_.rollback_after) return {};
    print_on_interrupt(times_.rollback_after ? msg::manifest::interrupted_with_rollback()
                                             : msg::manifest::interrupted_while_waiting());
    if (auto ended = times_.rollback_after ? wait_for_rollback() : wait_until_idle(times_.limit); !ended) return ended;
    if (const auto missing = missing_resources(); !missing.empty()) return fail(msg::manifest::not_started(missing));
    say("All resources that should run have started.");
    return {};
  }

 private:
  [[nodiscard]] std::string resources_to_stop() const {
    return join(manifest::resources_to_stop(session_.document(), plan_, io::local_now()), ", ");
  }

  [[nodiscard]] std::string missing_resources() const {
    return join(manifest::missing_resources(session_.document(), expected_, io::local_now()), ", ");
  }

  Status wait_until_idle(Duration limit) {
    const auto idle = session_.client().wait_idle(limit);
    return idle ? session_.refresh() : idle;
  }

  Status send(const cib::Document& result, Stage stage) {
    if (!times_.rollback_after) return send_configuration(session_, result);
    // The current second is partly over, so it does not count.
    manifest::PendingRollback rollback{stage,
                                       {io::local_now().at.seconds + times_.rollback_after->count() + 1},
                                       session::calling_user(),
                                       first_version_};
    if (!has_other_change_) rollback.last_version = manifest::next_version(session_.document());
    if (stage == Stage::applied) rollback.expected = expected_;
    rollback.changes = manifest::changed_objects(base_, result);
    auto with_record = result.clone();
    manifest::store_rollback(with_record, rollback);
    return send_configuration(session_, with_record);
  }

  Status stop_and_apply() {
    const auto stop = manifest::StopStep::make(base_, plan_);
    if (!stop) return pass(stop.error());
    print_on_interrupt(times_.rollback_after ? msg::manifest::interrupted_with_rollback()
                                             : msg::manifest::interrupted_while_stopping());
    say("Stopping {}...", resources_to_stop());
    if (auto sent = send(stop->disabled(), Stage::preparing); !sent) return sent;
    auto done = wait_and_plan_again(*stop);
    if (done) {
      done = send(plan_.document, Stage::applied);
      // Without an answer, the change may have been applied.
      if (done || done.error().kind == ErrorKind::timeout) return done;
    }
    if (const auto restored = enable_again(*stop); !restored)
      print_warning(msg::manifest::left_disabled(join(plan_.removed_resources, ", "), restored.error().reason));
    return done;
  }

  [[nodiscard]] cib::Document without_own_rollback() const {
    return is_pending() ? manifest::without_rollback(session_.document()) : session_.document().clone();
  }

  Status wait_and_plan_again(const manifest::StopStep& stop) {
    if (auto idle = wait_until_idle(times_.rollback_after.value_or(times_.limit)); !idle) return idle;
    auto next = stop.plan_main_step(without_own_rollback(), planner_, io::local_now());
    if (!next) return pass(next.error());
    base_ = std::move(next->base);
    plan_ = std::move(next->plan);
    has_other_change_ = next->has_other_change;
    return {};
  }

  Status enable_again(const manifest::StopStep& stop) {
    return session_.update(apply_client, [&]() -> Result<cib::Edit> {
      const auto read = session_.refresh();
      const auto restored = read ? stop.reverted(without_own_rollback()) : pass(read.error());
      if (!restored) return pass(restored.error());
      return cib::Edit{{manifest::replace_configuration(*restored)}};
    });
  }

  [[nodiscard]] bool is_pending() const {
    const auto rollback = manifest::pending_rollback(session_.document());
    return rollback && rollback->first_version == first_version_;
  }

  Status wait_for_rollback() {
    say("The cluster reverts the change unless its resources start within {} s. Waiting...",
        times_.rollback_after->count());
    const auto deadline = std::chrono::steady_clock::now() + *times_.rollback_after + times_.limit;
    do {
      if (std::chrono::steady_clock::now() > deadline)
        return fail(ErrorKind::timeout, msg::manifest::rollback_undecided());
      pause_for(500ms);
      if (auto read = session_.refresh(); !read) return in_context(read.error(), msg::manifest::rollback_continues());
    } while (is_pending());
    if (manifest::last_apply(session_.document()) == manifest::last_apply(base_))
      return fail(msg::manifest::rolled_back());
    // An abandoned rollback leaves the new resources disabled, and disabled resources do not count as missing.
    const auto enabled = manifest::running_resources(session_.document(), io::local_now()).resources;
    for (const auto& [id, count] : expected_.resources)
      if (!enabled.contains(id)) return fail(msg::manifest::not_started(id));
    return {};
  }

  session::Session& session_;
  const manifest::Planner& planner_;
  CommitTimes times_;
  manifest::ApplyPlan plan_;
  cib::Document base_;  ///< the CIB from which `plan_` was derived, and which a rollback restores
  std::string first_version_;
  manifest::RunningResources expected_;
  bool has_other_change_ = false;  ///< another change came between the two steps
};

}  // namespace

Status commit(session::Session& session, const manifest::Planner& planner, const CommitTimes& times) {
  auto plan = planner(session.document());
  if (!plan) return pass(plan.error());
  return Commit(session, planner, times, std::move(*plan)).run();
}

Status cancel_rollback(session::Session& session) {
  const auto rollback = manifest::pending_rollback(session.document());
  if (!rollback) return fail(ErrorKind::not_found, msg::manifest::no_rollback());
  auto done = send_configuration(session, manifest::without_rollback(session.document()),
                                 to_string(cib::ClientName{apply_client, rollback->last_version}));
  if (done) say("The rollback was canceled.");
  return done;
}

}  // namespace relevo::cli::apply_commands
