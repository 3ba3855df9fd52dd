// Observes the nodes and the cluster, calls step(), and performs its output.
#include "cli/commands/update/coordinator.hpp"

#include "cli/admin/witness/state.hpp"
#include "cli/commands/update/local_state.hpp"
#include "cli/commands/update/node.hpp"
#include "cli/commands/update/standby.hpp"
#include "cli/hostd/protocol/messages.hpp"
#include "cli/plans/update/step.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/update.hpp"
#include "common/message/codes/witness_command.hpp"
#include "resmgr/cib/notices.hpp"

namespace relevo::cli::update {
namespace {

/// Stores the run on this node, and then on the other nodes that answer. A later step brings those up to date.
Status distribute(const Run& run, Reports& reports) {
  const auto store = [&run](const std::string& name, Result<NodeReport>& report) -> Status {
    if (!report) return pass(report.error());
    return report->run == run ? Status{} : change_node(run.coordinator, name, *report, run);
  };
  // No step follows the last one, so this node stores that one last. After a crash, it then repeats the distribution.
  if (run.state == State::running)
    if (auto stored = store(run.coordinator, reports.at(run.coordinator)); !stored) return stored;
  for (auto& [name, report] : reports)
    if (name != run.coordinator) (void)store(name, report);
  return store(run.coordinator, reports.at(run.coordinator));
}

Status perform_output(const Output& out, Reports& reports) {
  if (auto stored = distribute(out.run, reports); !stored) return stored;
  for (const auto& [node, is_on] : out.standby)
    if (auto set = set_standby(node, is_on); !set) return set;
  if (!out.job) return {};
  return change_node(out.run.coordinator, out.run.current, *reports.at(out.run.current), out.run, out.job);
}

/// Takes one step. `busy_at` is the last time at which the cluster was not idle or the phase changed.
Status take_step(const Run& run, std::chrono::steady_clock::time_point& busy_at) {
  Observation seen{.reports = inspect_nodes(run.coordinator, hostd::names_in(run.nodes))};
  auto& own = seen.reports.at(run.coordinator);
  if (!own) return pass(own.error());
  // The run may have been cancelled on another node while this one was down.
  for (const auto& [name, report] : seen.reports)
    if (report && !run.may_replace(report->run)) {
      auto newer = report->run;
      // Two commands that reached different nodes can have written the same generation. This one yields.
      if (!newer.may_replace(run)) ++newer.generation;
      return change_node(run.coordinator, run.coordinator, *own, newer);
    }
  const auto session = session::Session::open({"", "", 10s});
  const auto now = std::chrono::steady_clock::now();
  if (!session || !session->snapshot().idle) busy_at = now;
  seen.cluster = facts_of(session);
  if (const auto witness = witness_admin::read_state({}); witness && !witness->obstacle().empty())
    seen.cluster.witness_problem = msg::witness_command::not_ready(witness->obstacle());
  seen.now = io::local_now().at.seconds;
  seen.idle_for = (now - busy_at) / 1s;
  const auto out = step(run, seen);
  auto printed = run.log.count;
  for (const auto& line : out.run.log.read(printed)) print_line(line);
  if (out.run.state == State::failed) (void)print_error(Error(out.run.reason));
  auto done = perform_output(out, seen.reports);
  if (out.run.phase != run.phase || !out.standby.empty()) busy_at = std::chrono::steady_clock::now();
  return done;
}

}  // namespace

ClusterFacts facts_of(const Result<session::Session>& session) {
  if (!session) return {session.error().reason};
  if (!session->snapshot().synced) return {msg::update::node_offline(session->snapshot().local_node)};
  // The scheduler could crash this process in safe mode.
  if (cib::has_notice(session->document(), cib::safe_mode_notice))
    return {join_messages(cib::notices(session->document()), "; ")};
  return read_facts(session->document(), session->conditions());
}

Status become_coordinator(const Run& run) {
  // The coordinator of the previous generation may be about to exit.
  (void)run_tool("systemctl", {"stop", fmt::format("relevo-{}", coordinator_command)});
  if (auto written = save_owner(run); !written) return written;
  return start_unit(coordinator_command);
}

Status continue_coordination() {
  const auto run = load_run();
  if (!run) return pass(run.error());
  return is_coordinated_here(*run) && !may_unit_run(coordinator_command) ? start_unit(coordinator_command) : Status{};
}

Status coordinate() {
  auto busy_at = std::chrono::steady_clock::now();
  bool owns_standby = false;
  while (true) {
    const auto run = load_run();
    if (!run) return pass(run.error());
    if (!is_coordinated_here(*run)) return {};
    // After a reboot, this fails until the cluster runs on this node.
    owns_standby = owns_standby || claim_earlier_standby();
    // The next step sees what is missing, and repeats the request or stops the run.
    if (const auto done = take_step(*run, busy_at); !done) print_warning(done.error().reason);
    pause_for(run->phase == Phase::command ? 1000ms : 300ms);
  }
}

}  // namespace relevo::cli::update
