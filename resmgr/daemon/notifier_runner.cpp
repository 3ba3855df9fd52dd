// Schedules the runs of the notifier, and passes their results to the log and the status.
#include "resmgr/daemon/notifier_runner.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/installation.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/notifier.hpp"
#include "common/message/parse_json.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/events/alerts/builtin.hpp"

namespace relevo::resmgr {
namespace {

/// The delay after an event. It leaves the processor to the recovery, and gives the history time to get the event.
constexpr Duration notifier_event_delay = 2s;
/// The delay after a change of the status without an event. Some agents change an attribute every few seconds.
constexpr Duration notifier_status_delay = 10s;
constexpr Duration notifier_retry_delay = 5s, notifier_poll_interval = 500ms;
/// A run limits its delivery itself. This limit ends a run that hangs elsewhere.
constexpr Duration notifier_run_limit = 10min;
/// A change of the membership can make a run fail, so the first failures are not shown.
constexpr int tolerated_notifier_failures = 2;

}  // namespace

NotifierRunner::NotifierRunner(io::Loop& loop, io::Root root, const controller::Controller& controller,
                               AlertRunner& alerts)
    : loop_(loop), root_(std::move(root)), controller_(controller), alerts_(alerts) {}

void NotifierRunner::observe(const controller::Output& output) {
  if (output.alert_programs) set_alerts(*output.alert_programs);
  if (jobs_.empty()) return;
  const bool is_reconfigured = std::exchange(change_number_, output.change_number) != output.change_number;
  if (was_dc_ && (is_reconfigured || !output.told.empty())) run_within(notifier_event_delay);
  if (loop_.now() < next_poll_ || output.exit || !controller_.is_synced()) return;
  next_poll_ = loop_.now() + notifier_poll_interval;
  poll();
}

void NotifierRunner::set_alerts(const std::map<std::string, std::string>& programs) {
  for (auto& [alert, job] : jobs_) job.is_configured = false;
  for (const auto& [alert, program] : programs)
    if (alerts::is_builtin(program)) jobs_[alert].is_configured = true;
  run_within({});
}

void NotifierRunner::run_within(Duration delay) {
  for (auto& [alert, job] : jobs_) job.due = std::min(job.due, loop_.now() + delay);
}

void NotifierRunner::poll() {
  const auto summary = controller_.summary();
  const bool is_dc = controller_.is_leader();
  if (std::exchange(was_dc_, is_dc) != is_dc) run_within(notifier_event_delay);
  const bool has_changed = std::exchange(version_, controller_.version()) != controller_.version();
  const bool has_idle_changed = std::exchange(was_idle_, summary.idle) != summary.idle;
  if (is_dc && (has_changed || has_idle_changed)) run_within(notifier_status_delay);
  const auto& cib = controller_.document();
  const auto self = cib.section("status").find_child_by_attribute("node_state", "uname", summary.local_node.c_str());
  for (auto& [alert, job] : jobs_) {
    if (job.is_running) continue;
    const auto name = attributes::private_name(alerts::state_attribute(alert));
    auto state = attributes::transient(cib, xml::attribute_or(self, "id"), name).value_or("");
    if (loop_.now() < job.due && (is_dc || state == job.state)) continue;
    job.state = std::move(state);
    start(alert, job);
  }
}

void NotifierRunner::start(const std::string& alert, Job& job) {
  job.is_running = true;
  job.due = Instant::max();
  io::ChildSpec spec;
  spec.program = io::installation().tool;
  spec.arguments = {alerts::notifier_command, alert};
  spec.timeout = notifier_run_limit;
  if (!root_.prefix.empty()) spec.environment.emplace("RELEVO_ROOT", root_.prefix);
  alerts_.preload(spec.program, [this, alert, spec] {
    const ScopedDefaultOomScore oom_score;
    jobs_[alert].child = io::Child::run(loop_, spec, [this, alert](const io::ChildResult& result) {
      // The Child object must not be destroyed inside its own callback.
      loop_.post([this, alert, result] { on_end(alert, result); });
    });
  });
}

void NotifierRunner::on_end(const std::string& alert, const io::ChildResult& result) {
  auto& job = jobs_[alert];
  job.child.reset();
  job.is_running = false;
  const auto output = parse_json(result.out);
  if (result.exit_code != 0 || !output.is_object()) {
    job.due = std::min(job.due, loop_.now() + notifier_retry_delay);
    auto why = result.started ? verbatim(trim(result.err)) : result.error;
    if (why.empty()) why = msg::notifier::run_ended();
    if (++job.failed_runs > tolerated_notifier_failures)
      alerts_.set_delivery_error(alert, msg::notifier::run_failed(why));
    return;
  }
  job.failed_runs = 0;
  if (const auto sent = output.value("sent", ""); !sent.empty())
    log::write(Level::info, msg::notifier::sent(alert, sent));
  // An alert that was removed during the run is due again.
  const bool is_forgotten = !job.is_configured && job.due == Instant::max();
  job.due = std::min(job.due, loop_.now() + std::chrono::milliseconds(output.value("next_ms", 0)));
  if (is_forgotten) jobs_.erase(alert);
  alerts_.set_delivery_error(alert, verbatim(output.value("error", "")));
}

}  // namespace relevo::resmgr
