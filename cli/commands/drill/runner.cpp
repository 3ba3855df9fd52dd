// A drill never starts a resource itself. It sets constraints and causes a fault, and the cluster does the rest.
#include "cli/commands/drill/runner.hpp"

#include <algorithm>

#include "cli/admin/node/fence.hpp"
#include "cli/commands/drill/stop_resource.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/process.hpp"
#include "common/config/detection_time.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/drill.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::cli::drill {
namespace {

using SteadyClock = std::chrono::steady_clock;

constexpr const char* client_name = "drill";
constexpr std::chrono::milliseconds poll_interval{200};
constexpr std::chrono::seconds first_probe_timeout{5}, publication_timeout{10};
/// A merge can give an event the time of a node whose clock is behind.
constexpr std::int64_t clock_offset_seconds = 60;
constexpr std::size_t max_history_bytes = 4U << 20U;

}  // namespace

std::string history_path(const Request& request) {
  return fmt::format("{}/{}", io::find_root(request.root).state_dir(), events::file_name);
}

std::int64_t wall_clock_ms() { return to_ms(std::chrono::system_clock::now().time_since_epoch()); }

Status Runner::set_scores(NodeScores scores) {
  if (auto read = session_.refresh(); !read) return read;
  // The guard of the edit makes the test and the change atomic, so only one of two simultaneous drills begins.
  auto done = session_.update(client_name, [&]() -> Result<cib::Edit> {
    const auto now = io::local_now().at;
    if (!scores.empty() && !plan_.constraints.are_in_force(session_.document(), now)) {
      if (!scores_.empty()) return fail(msg::drill::constraints_gone());
      if (const auto other = resource_in_drill(session_.document(), now); !other.empty())
        return fail(msg::drill::other_drill(other));
    }
    return cib::Edit{temporary::with_claim(plan_.constraints.replace(session_.document(), scores, now),
                                           {temporary::Purpose::drill})};
  });
  if (!done) return done;
  scores_ = std::move(scores);
  renewal_due_ = SteadyClock::now() + constraint_lifetime / 2;
  return {};
}

Status Runner::wait_for(const Condition& is_done, const UserMessage& timeout_reason, Duration limit) {
  for (const auto end = SteadyClock::now() + limit;;) {
    pause_for(poll_interval);
    if (DeferredSignals::received() != 0) return fail(msg::drill::interrupted());
    if (fault_.valid() && fault_.wait_for(Duration{}) == std::future_status::ready)
      if (auto caused = fault_.get(); !caused) return caused;
    if (auto read = session_.refresh(); !read) return read;
    const auto view = status::build(session_.document(), session_.snapshot(), io::local_now());
    if (!view) return pass(view.error());
    // While a node joins, the state is incomplete.
    if (session_.snapshot().synced) {
      if (auto healthy = check_health(*view, expected_); !healthy)
        return fail(msg::drill::ended_by_fault(healthy.error().reason));
      const auto done = is_done(*view);
      if (!done) return pass(done.error());
      if (*done) return {};
    }
    if (SteadyClock::now() >= end) return fail(timeout_reason);
    if (scores_.empty() || SteadyClock::now() < renewal_due_ || !view->quorate) continue;
    if (auto renewed = set_scores(scores_); !renewed) return renewed;
    if (is_probing_)
      if (const auto reply = ask_probe(hostd::ops.read_probe); !reply) return pass(reply.error());
  }
}

Result<hostd::ProbeCounts> Runner::ask_probe(
    const hostd::Operation<hostd::Probe, hostd::ProbeCounts>& operation) const {
  auto reply = hostd::client::request_on(io::find_root(request_.root), plan_.observer, operation,
                                         {plan_.constraints.drill_id, request_.probe});
  if (!reply) return fail(msg::drill::request_failed(plan_.observer, reply.error().reason));
  return reply;
}

Result<std::int64_t> Runner::wait_for_probe(Duration limit) {
  auto reply = ask_probe(hostd::ops.read_probe);
  if (!reply) return pass(reply.error());
  const auto before = reply->successes;
  const auto has_answered = [&](const status::ClusterView&) -> Result<bool> {
    reply = ask_probe(hostd::ops.read_probe);
    if (!reply) return pass(reply.error());
    return reply->successes > before;
  };
  if (auto done = wait_for(has_answered, msg::drill::probe_silent(plan_.observer), limit); !done)
    return pass(done.error());
  return reply->gap_ms;
}

void Runner::read_new_failovers(std::vector<events::Failover>& found) {
  const auto range = events::read_range(history_path(request_), max_history_bytes, history_from_);
  const auto history = events::decode(range ? range->text : "");
  for (auto& one : events::analyze_history(history, detection_delay_).failovers)
    if (plan_.primitives.contains(one.resource) && one.is_promotion == plan_.constraints.is_promotion &&
        one.from == plan_.source && known_starts_.insert(history[one.start_entry].event_id + one.resource).second)
      found.push_back(std::move(one));
}

Status Runner::prepare() {
  // The results that `relevo doctor` has just published make the DC plan once more.
  for (const auto end = SteadyClock::now() + publication_timeout;; pause_for(poll_interval)) {
    if (auto read = session_.refresh(); !read) return read;
    if (session_.snapshot().idle || SteadyClock::now() >= end) break;
  }
  const auto now = io::local_now();
  const auto current =
      make_plan(session_.document(), session_.snapshot(), request_, plan_.constraints.drill_id, session_.conditions());
  if (!current) return pass(current.error());
  if (current->effects != plan_.effects) return fail(msg::drill::plan_outdated());
  if (const auto settings = supervisor::check_config(io::find_root(request_.root)))
    detection_delay_ = config::detection_time(settings->totem);
  history_from_ = now.at.seconds - clock_offset_seconds;
  if (auto marked = set_scores({{plan_.source, "0"}}); !marked) return marked;
  if (request_.probe.empty()) return {};
  if (const auto reply = ask_probe(hostd::ops.start_probe); !reply) return pass(reply.error());
  is_probing_ = true;
  const auto gap = wait_for_probe(std::min<Duration>(first_probe_timeout, request_.timeout));
  return gap ? Status{} : pass(gap.error());
}

void Runner::start_fault() {
  if (request_.kind == Kind::fence) {
    expected_.fenced_node = plan_.source;
    fault_ = std::async(std::launch::async, [this] {
      return node_admin::fence_node({.node = plan_.source, .client = client_name}, request_.root);
    });
  } else if (request_.kind == Kind::fail) {
    expected_ = {.failed_resource = plan_.failing_primitive, .failed_node = plan_.source};
    fault_ = std::async(std::launch::async, [this] { return stop_resource(plan_.failing_primitive, request_.root); });
  }
}

Result<Measurement> Runner::fail_over() {
  std::vector<events::Failover> earlier, failovers;
  read_new_failovers(earlier);
  if (auto set = set_scores(plan_.scores); !set) return pass(set.error());
  const auto fault_ms = request_.kind == Kind::fail ? std::optional(wall_clock_ms()) : std::nullopt;
  // Ctrl-C during the commit must not be followed by a fence.
  if (DeferredSignals::received() != 0) return fail(msg::drill::interrupted());
  start_fault();
  const auto has_moved = [&](const status::ClusterView&) {
    if (!session_.snapshot().idle || fault_.valid()) return false;
    read_new_failovers(failovers);
    return failovers.size() >= plan_.primitives.size();
  };
  if (auto done = wait_for(has_moved, msg::drill::move_timed_out(request_.resource, plan_.target), request_.timeout);
      !done)
    return pass(done.error());
  auto result = measure(failovers, fault_ms);
  if (!is_probing_) return result;
  const auto gap = wait_for_probe(request_.timeout);
  if (!gap) return pass(gap.error());
  result.probe_gap_ms = *gap;
  return result;
}

Status Runner::wait_until_on_source() {
  return wait_for(
      [&](const status::ClusterView& view) { return session_.snapshot().idle && node_of(view, plan_) == plan_.source; },
      msg::drill::move_timed_out(request_.resource, plan_.source), request_.timeout);
}

Status Runner::restore() {
  if (request_.kind == Kind::fail)
    if (auto cleaned = session_.client().cleanup(plan_.failing_primitive, plan_.source, false); !cleaned)
      return pass(cleaned.error());
  const auto is_healthy = [&](const status::ClusterView& view) {
    return session_.snapshot().idle && check_health(view);
  };
  const auto why = request_.kind == Kind::fence ? msg::drill::node_timed_out(plan_.source) : msg::drill::busy();
  if (auto done = wait_for(is_healthy, why, request_.timeout); !done) return done;
  expected_ = {};
  // A database that has just been demoted or restarted can be promoted only after it has caught up.
  Result<NodeScores> scores;
  const auto can_return = [&](const status::ClusterView&) {
    scores = scores_for_move(session_.document(), plan_, plan_.target, plan_.source, io::local_now());
    return scores.has_value();
  };
  if (auto done = wait_for(can_return, msg::drill::target_unusable(request_.resource, plan_.source), request_.timeout);
      !done)
    return done;
  if (auto set = set_scores(std::move(*scores)); !set) return set;
  if (auto back = wait_until_on_source(); !back) return back;
  if (is_probing_)
    if (const auto gap = wait_for_probe(request_.timeout); !gap) return pass(gap.error());
  if (auto removed = set_scores({}); !removed) return removed;
  return wait_until_on_source();
}

Status Runner::clean_up(bool probe_resource) {
  auto removed = set_scores({});
  if (!request_.probe.empty())
    (void)ask_probe(hostd::ops.stop_probe);  // a probe that cannot be reached stops by itself
  if (fault_.valid()) fault_.wait();
  if (probe_resource && request_.kind == Kind::fail && session_.refresh()) {
    // A refresh also erases failures, so it must not follow a real one.
    const auto view = status::build(session_.document(), session_.snapshot(), io::local_now());
    if (view && check_health(*view, {.failed_resource = plan_.failing_primitive, .failed_node = plan_.source}))
      (void)session_.client().cleanup(plan_.failing_primitive, plan_.source, true);
  }
  return removed ? removed : fail(msg::drill::cleanup_failed(removed.error().reason, constraint_lifetime.count()));
}

}  // namespace relevo::cli::drill
