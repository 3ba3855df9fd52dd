// Starts, previews, resumes, cancels and shows a run. The coordinator performs it.
#include "cli/commands/update/update.hpp"

#include "cli/admin/cluster/host_names.hpp"
#include "cli/admin/witness/state.hpp"
#include "cli/commands/update/coordinator.hpp"
#include "cli/commands/update/job.hpp"
#include "cli/commands/update/local_state.hpp"
#include "cli/commands/update/node.hpp"
#include "cli/hostd/core/identity.hpp"
#include "cli/plans/update/preview.hpp"
#include "cli/plans/update/step.hpp"
#include "cli/session/plan_footer.hpp"
#include "cli/session/stranding_check.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/update.hpp"
#include "common/message/codes/witness_command.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::update {
namespace {

constexpr std::array<std::string_view, 3> reboot_names{"auto", "always", "never"};
constexpr std::uint32_t default_timeout = 1800;

int exit_code_for(const Status& done) { return done ? exit_ok : print_error(done.error()); }

void apply_options(const Arguments& args, Run& run) {
  if (args.has("reboot"))
    run.reboot = static_cast<Reboot>(std::ranges::find(reboot_names, args.value("reboot")) - reboot_names.begin());
  if (args.has("timeout")) run.timeout = args.number("timeout");
}

/// Writes the run as a new generation to the nodes that have answered. Every command does so in the order of the node
/// names and stops at the first refusal, so only one of two concurrent commands succeeds.
Status claim_nodes(Run& run, Reports& reports) {
  const auto previous = newest_run(reports);
  run.generation = previous.generation + 1;
  run.owner = hostd::new_secret();
  run.deadline = io::local_now().at.seconds + run.timeout;
  for (auto& [name, report] : reports) {
    if (!report) continue;
    auto changed = change_node("", name, *report, run);
    // A coordinator that is still running changes the nonce. A cancel must succeed nevertheless.
    for (int attempt = 0; !changed && run.state == State::cancelled && attempt < 10; ++attempt)
      if (auto fresh = inspect_nodes("", {name}).at(name)) changed = change_node("", name, *fresh, run);
    if (!changed) return changed;
  }
  return {};
}

void warn_of_standby(const Run& run, bool can_resume = true) {
  const auto session = session::Session::open({});
  const auto cluster = facts_of(session);
  for (const auto& [name, node] : run.nodes)
    if (node.is_drained && !node.was_standby && node.next != Phase::done &&
        (!cluster.nodes.contains(name) || cluster.nodes.at(name).is_standby))
      print_warning((run.is_open() && can_resume ? msg::update::stays_in_standby : msg::update::needs_unstandby)(name));
}

/// Allows the coordinator a moment to report its own timeout.
bool is_overdue(const Run& run) { return io::local_now().at.seconds > run.deadline + 30; }

/// Prints the state of a run. Fails if it has stopped.
Status print_state(const Run& run) {
  if (run.state == State::running && !is_overdue(run)) {
    say("The update is running, and {} coordinates it. {} of {} nodes are updated.", run.coordinator,
        run.updated_nodes(), run.nodes.size());
    if (!run.reason.is(msg::update::coordinator_interrupted)) say("Waiting: {}", run.reason);
    return {};
  }
  warn_of_standby(run);
  if (run.is_open())
    return fail(msg::update::stopped(
        run.state == State::failed ? run.reason : msg::update::coordinator_interrupted(run.coordinator)));
  if (run.state == State::none)
    print_line("No update has been started.");
  else
    say("The update {}. {} of {} nodes are updated.", run.state == State::finished ? "is complete" : "was cancelled",
        run.updated_nodes(), run.nodes.size());
  return {};
}

/// Prints the progress until the run ends.
Status follow(std::size_t printed) {
  print_on_interrupt(msg::update::continues());
  while (true) {
    const auto run = load_run();
    if (!run) return pass(run.error());
    for (const auto& line : run->log.read(printed)) print_line(line);
    if (run->state == State::cancelled) return fail(msg::update::cancelled());
    if (run->state != State::running || is_overdue(*run)) return print_state(*run);
    pause_for(200ms);
  }
}

Status check_can_return(const Run& run, const Reports& reports) {
  for (const auto& [name, report] : reports)
    if (run.reboot != Reboot::never && !report->is_hostd_enabled) return fail(msg::update::hostd_disabled(name));
  return {};
}

Status launch(Run run, Reports& reports) {
  run.reason = run.phase == Phase::revert ? run.reason : msg::update::coordinator_interrupted(run.coordinator);
  {
    // An interruption here would leave a run without a coordinator.
    const DeferredSignals deferred(msg::update::continues());
    if (auto claimed = claim_nodes(run, reports); !claimed) return claimed;
    if (const auto started = become_coordinator(run); !started)
      return fail(msg::update::stopped(started.error().reason));
  }
  DeferredSignals::raise_received();
  print_line("The update continues if this terminal closes. 'relevo cluster update --status' shows it on any node.");
  return follow(run.log.count);
}

Status start(const Arguments& args, const Result<session::Session>& session, Reports& reports) {
  if (newest_run(reports).is_open()) return fail(ErrorKind::exists, msg::update::already_open());
  const auto cluster = facts_of(session);
  if (!cluster.obstacle.empty()) return fail(msg::update::not_started(cluster.obstacle));
  if (const auto witness = witness_admin::read_state({}); witness && !witness->obstacle().empty())
    return fail(msg::update::not_started(msg::witness_command::not_ready(witness->obstacle())));
  if (auto answered = check_all_answered(reports); !answered) return answered;
  Run run{.coordinator = session->snapshot().local_node,
          .command = args.value("run"),
          .timeout = default_timeout,
          .state = State::running};
  apply_options(args, run);
  if (auto can_return = check_can_return(run, reports); !can_return) return can_return;
  for (const auto& [name, report] : reports) {
    if (report->job.is_active()) return fail(msg::update::not_started(msg::update::job_running(name)));
    run.nodes[name] = {};
  }
  if (hostd::names_in(run.nodes) != hostd::names_in(cluster.nodes)) return fail(msg::update::nodes_changed());
  const auto nodes = preview_update(session->document(), session->conditions(), run);
  if (!nodes) return fail(msg::update::not_started(nodes.error().reason));
  Strings lines;
  for (const auto& one : *nodes) {
    if (args.has("plan")) std::ranges::for_each(one.warnings, print_warning);
    lines.push_back(fmt::format(
        "  {}. {}: moves {}{}{}", lines.size() + 1, one.node, one.moves.empty() ? "nothing" : join(one.moves, ", "),
        one.stays_in_standby ? ", and stays in standby" : "",
        one.returns.empty() ? "" : "\n     After its update: moves " + join(one.returns, ", ")));
  }
  say("Update order (reboot: {}):\n{}", reboot_names.at(static_cast<std::size_t>(run.reboot)), join(lines, "\n"));
  if (!args.has("plan")) {
    if (auto current = session::Session::open({}))
      for (const auto& one : *nodes)
        session::warn_about_stranding(*current, {}, {{forecast::EventKind::standby, one.node}});
    return launch(run, reports);
  }
  session::print_plan_footer();
  return {};
}

Status resume(const Arguments& args, const std::string& self, Reports& reports) {
  auto run = resumed(newest_run(reports), reports, args.value("run"));
  if (!run) return pass(run.error());
  if (!run->nodes.contains(self)) return fail(msg::update::nodes_changed());
  if (std::ranges::any_of(reports, [](const auto& one) { return one.second->is_coordinating; }))
    return args.has("reboot") || args.has("timeout") ? fail(ErrorKind::exists, msg::update::already_open()) : follow(0);
  run->coordinator = self;
  apply_options(args, *run);
  return check_can_return(*run, reports).and_then([&] { return launch(*run, reports); });
}

Status cancel(Reports& reports) {
  // A node that was unreachable at the end of the run still has an open copy.
  if (std::ranges::none_of(reports, [](const auto& one) { return one.second && one.second->run.is_open(); }))
    return fail(ErrorKind::not_found, msg::update::no_open_run());
  auto run = newest_run(reports);
  if (run.is_open()) run.state = State::cancelled;
  if (auto claimed = claim_nodes(run, reports); !claimed) return claimed;
  for (const auto& [name, report] : reports)
    if (report && report->job.is_active()) print_warning(msg::update::job_running(name));
  return print_state(run);
}

Status show_status(const Reports& reports) {
  const auto run = newest_run(reports);
  if (run.state != State::none) say("Command: {}", run.command);
  std::ranges::for_each(run.log.lines, print_line);
  const auto cluster = facts_of(session::Session::open({}));
  const auto coordinator = cluster.nodes.find(run.coordinator);
  if (!has_lost_coordinator(run, reports, coordinator == cluster.nodes.end() || coordinator->second.is_online))
    return print_state(run);
  if (reports.at(run.coordinator)) {
    warn_of_standby(run);
    return fail(msg::update::stopped(msg::update::coordinator_interrupted(run.coordinator)));
  }
  warn_of_standby(run, /*can_resume=*/false);
  return fail(msg::update::coordinator_offline(run.coordinator));
}

Status dispatch(const Arguments& args) {
  if (::geteuid() != 0) return fail(ErrorKind::permission, msg::update::needs_root());
  if (!io::find_root("").prefix.empty() || !session::selected_file().empty()) return fail(msg::update::needs_live());
  const auto nodes = cluster_admin::configured_nodes({});
  if (!nodes) return pass(nodes.error());
  // This node is also asked through relevo-hostd, which it needs to continue after a reboot.
  auto reports = inspect_nodes("", *nodes);
  if (args.has("status") || args.has("cancel")) {
    if (std::ranges::none_of(reports, [](const auto& one) { return one.second.has_value(); }))
      return check_all_answered(reports);
    for (const auto& [name, report] : reports)
      if (!report) print_warning(report.error().reason);
    return args.has("cancel") ? cancel(reports) : show_status(reports);
  }
  // The forecast needs the result of this check.
  (void)witness_admin::run_check({});
  const auto session = session::Session::open({});
  if (!session) return pass(session.error());
  return args.has("resume") ? resume(args, session->snapshot().local_node, reports) : start(args, session, reports);
}

int run_update(const Arguments& args) {
  constexpr std::size_t max_command = 16384;
  const auto given = [&](const Strings& keys) {
    return std::ranges::count_if(keys, [&](const auto& key) { return args.has(key); });
  };
  if (given({"run", "status", "resume", "cancel"}) == 0) return print_usage_error(msg::update::action_missing());
  if (given({"plan", "status", "resume", "cancel"}) > 1 ||
      (given({"status", "cancel"}) != 0 && given({"run", "reboot", "timeout"}) != 0))
    return print_usage_error(msg::update::options_conflict());
  if (std::ranges::count(reboot_names, args.value("reboot", "auto")) == 0)
    return print_usage_error(msg::update::reboot_invalid(args.value("reboot")));
  if (const auto text = args.value("run", "true");
      trim(text).empty() || text.size() > max_command || !resmgr::check_readable(text))
    return print_usage_error(msg::update::command_invalid(max_command));
  return exit_code_for(dispatch(args));
}

Command unit_command(const char* name, Status (*work)()) {
  return {name, "",
          [work](const Arguments&) {
            return exit_code_for(::geteuid() == 0 ? work() : fail(ErrorKind::permission, msg::update::needs_root()));
          },
          Usage("", 0, 0, "Perform a part of 'relevo cluster update' in its systemd unit.")};
}

}  // namespace

Command command() {
  return {"update", "Patch and reboot all nodes, one at a time", run_update,
          Usage("--run COMMAND [--plan] | --status | --resume | --cancel", 0, 0,
                "Patch all nodes, one at a time, starting with those that run no services.\n"
                "Each node enters standby, runs the command, reboots if needed, and must pass the trial starts.\n"
                "A failure stops the update and leaves that node in standby. Only root can use this command.\n\n"
                "Examples:\n"
                "  relevo cluster update --run 'apt-get update && apt-get -y dist-upgrade'\n"
                "  relevo cluster update --run 'dnf -y upgrade' --reboot always --plan",
                {{"--run COMMAND", "Run this shell command as root on each node, without terminal input"},
                 {"--reboot WHEN", "Reboot each node: auto (if the system needs it; the default), always or never"},
                 number_option("--timeout SECONDS", "Limit each step except the command (default: 1800)", 10, 604800),
                 {"--plan", "Show the order of the nodes and the moves, and change nothing"},
                 {"--status", "Show the progress of the current or last update"},
                 {"--resume", "Continue or watch the update; with --run, repeat the current node with that command"},
                 {"--cancel", "Abandon the update, without interrupting a command or ending a standby"}})};
}

CommandTable unit_commands() {
  return {unit_command(coordinator_command, coordinate), unit_command(job_command, perform_job)};
}

void add_handlers(hostd::Handlers& handlers) {
  handlers.add(hostd::ops.update_node,
               [](const nlohmann::json& request, const hostd::Respond<nlohmann::json>& respond) {
                 respond.with(answer_request(request));
               });
  handlers.add(hostd::ops.continue_update,
               [](const hostd::Respond<>& respond) { respond.with(continue_coordination()); });
}

}  // namespace relevo::cli::update
