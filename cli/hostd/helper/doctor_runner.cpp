// Starts the checks, and limits how many of them run at once.
#include "cli/hostd/helper/doctor_runner.hpp"

#include <algorithm>

#include "cli/supervisor/running.hpp"
#include "cli/support/file_stamps.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/doctor/judge.hpp"

namespace relevo::cli::hostd {

DoctorRunner::DoctorRunner(io::Loop& loop, io::Root root, RunChild run, Duration interval)
    : root_(std::move(root)),
      run_(std::move(run)),
      interval_(interval),
      timer_(loop),
      watch_timer_(loop),
      worker_(loop.context(), io::Worker::AtEnd::leave) {
  watch_starts();
  timer_.after(interval_, [this] { run_periodic_checks(); });
}

void DoctorRunner::watch_starts() {
  const auto continue_later = [this] {
    watch_timer_.after(3s * (1 + std::min(failed_refreshes_, 9)), [this] { watch_starts(); });
  };
  if (!io::file_exists(root_.resmgr_socket())) return continue_later();
  struct Seen {
    std::string stamp;
    std::optional<std::int64_t> next_trial;
  };
  const auto seen = std::make_shared<Seen>();
  worker_.add(
      [seen, list = watched_paths_file(root_), announcement = next_trial_file(root_)] {
        if (const auto paths = io::read_file(list)) seen->stamp = stamp_of(split(*paths, '\n'));
        seen->next_trial = parse_int(io::read_file(announcement).value_or(""));
      },
      [this, seen, continue_later] {
        const auto next_trial = seen->next_trial.value_or(INT64_MAX);
        // At the announced time, the refresh decides again whether the trial is due.
        const bool has_waited = next_trial != 0 && next_trial <= io::local_now().at.seconds;
        if (!has_waited && (seen->stamp.empty() || seen->stamp == handled_stamp_)) {
          if (next_trial == 0) run_due_trials();
          return continue_later();
        }
        const auto done = [this, seen, continue_later](const Reply& reply) {
          if (reply.ok()) handled_stamp_ = seen->stamp;
          // A long transition must not be slowed down by repeated reads of the CIB.
          failed_refreshes_ = reply.ok() ? 0 : failed_refreshes_ + 1;
          continue_later();
        };
        run_({ops.refresh_starts, encode(Nothing{})}, {{}, done});
      });
}

void DoctorRunner::run_due_trials() {
  // A trial that cannot even be recorded stays due, and must not keep the node busy.
  constexpr auto min_pause = 20s;
  if (is_checking_ || std::chrono::steady_clock::now() < next_trials_) return;
  is_checking_ = true;
  const auto done = [this, min_pause](const Reply&) {
    is_checking_ = false;
    next_trials_ = std::chrono::steady_clock::now() + min_pause;
  };
  // The static checks run first, because a verdict needs them too.
  run_({ops.run_periodic_checks, encode(PeriodicChecks{false})}, {{}, done});
}

void DoctorRunner::run_periodic_checks() {
  constexpr int runs_per_full_check = 6;
  timer_.after(interval_, [this] { run_periodic_checks(); });
  if (!io::file_exists(root_.resmgr_socket())) return;
  // Frequent trials must not postpone the full check.
  runs_until_full_ = std::max(runs_until_full_ - 1, 0);
  if (is_checking_) return;
  is_checking_ = true;
  run_({ops.run_periodic_checks, encode(PeriodicChecks{runs_until_full_ == 0})},
       {{}, [this, is_full = runs_until_full_ == 0](const Reply& reply) {
          is_checking_ = false;
          // A full check that found the cluster busy is repeated by the next run.
          if (reply.ok() && is_full) runs_until_full_ = runs_per_full_check;
        }});
}

void DoctorRunner::add_handlers(Handlers& handlers) {
  handlers.add(ops.doctor_clock, [this](const Respond<Clock>& respond) {
    const bool is_running = supervisor::any_daemon(supervisor::what_runs(root_));
    respond({std::chrono::system_clock::now().time_since_epoch() / 1ms, is_running});
  });
  handlers.add(ops.doctor_facts, [this](const CheckSelection& selection, const Responder& responder) {
    run_checks(ops.gather_facts, selection, 16, responder);
  });
  // A viewer may request the findings. That request cannot add to the work that `only` selects, and it must leave room
  // for the requests of other hosts.
  handlers.add(ops.doctor, [this](const CheckSelection& selection, const Respond<nlohmann::json>& respond) {
    run_checks(ops.run_checks, {selection.only}, 4,
               {{}, [respond](const Reply& child) {
                  if (!child.ok()) return respond.fail(child.status, child.reason());
                  const auto findings = resmgr::read_json(decode<Text>(child.body).text);
                  findings ? respond(*findings) : respond.fail(500, msg::doctor::answer_unreadable());
                }});
  });
}

void DoctorRunner::run_checks(const OperationRow& operation, const CheckSelection& selection, std::size_t max_runs,
                              const Responder& responder) {
  if (std::ranges::none_of(relevo::doctor::check_ids(),
                           [&](const auto& id) { return relevo::doctor::is_selected(id, selection.only); }))
    return responder.end(error_reply(400, msg::doctor::request_invalid()));
  const auto key = fmt::format("{} {} {}", operation.wire.name, selection.record, selection.only);
  if (!waiting_.contains(key) && waiting_.size() >= max_runs)
    return responder.end(error_reply(503, msg::doctor::too_many_requests()));
  auto& waiting = waiting_[key];
  waiting.push_back(responder);
  if (waiting.size() > 1) return;
  run_({operation, encode(selection)}, {{}, [this, key](const Reply& reply) {
                                          const auto ended = waiting_.extract(key);
                                          for (const auto& one : ended.mapped()) one.end(reply);
                                        }});
}

}  // namespace relevo::cli::hostd
