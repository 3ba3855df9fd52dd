// Reads the options, shows the plan, asks for confirmation, and prints and records the result.
#include "cli/commands/drill/drill.hpp"

#include <syslog.h>
#include <unistd.h>

#include <algorithm>

#include "cli/admin/resource/run_procedure.hpp"
#include "cli/commands/drill/exit_guard.hpp"
#include "cli/commands/drill/runner.hpp"
#include "cli/commands/drill/trial_drill.hpp"
#include "cli/diagnosis/doctor/doctor.hpp"
#include "cli/session/stranding_check.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/health/probe_target.hpp"
#include "common/io/local_time.hpp"
#include "common/log/structured/journal_sender.hpp"
#include "common/message/codes/drill.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_address.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/events/log/journal_fields.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/procedure/sequence.hpp"

namespace relevo::cli::drill {
namespace {

/// Returns 8 hexadecimal digits that differ between drills.
std::string unique_id(const std::string& node) {
  return model::md5_hex(fmt::format("{} {} {}", node, ::getpid(), wall_clock_ms())).substr(0, 8);
}

int refuse(const UserMessage& why) { return print_error(Error(msg::drill::refused(why))); }

Status read_duration(const char* option, const std::string& text, Duration& value) {
  if (text.empty()) return {};
  const auto parsed = parse_duration(text);
  if (!parsed || parsed->count() <= 0 || *parsed > std::chrono::hours(24))
    return fail(msg::drill::duration_invalid(text, option));
  value = *parsed;
  return {};
}

Status check_with_doctor(const Request& request) {
  const auto failed = doctor::failed_checks(io::find_root(request.root));
  if (!failed) return pass(failed.error());
  return failed->empty() ? Status{} : fail(msg::drill::doctor_failed(join(*failed, ", ")));
}

void print_plan(const Request& request, const Plan& plan) {
  say("Plan:");
  if (request.kind == Kind::move) say("  1. Move {} from {} to {}.", request.resource, plan.source, plan.target);
  if (request.kind == Kind::fence) say("  1. Fence {} (reboot).", plan.source);
  if (request.kind == Kind::fail)
    say("  1. Stop {} on {} without notifying the cluster. Its monitor runs every {} ms.", plan.failing_primitive,
        plan.source, plan.monitor_interval_ms);
  for (const auto& effect : plan.effects) say("       {}", effect);
  say("  2. Measure the gap {}.",
      request.probe.empty() ? "from the event history" : "with a probe from " + plan.observer);
  say("  3. Move {} back to {}.", request.resource, plan.source);
  for (const auto& effect : plan.return_effects) say("       {}", effect);
  say("Warning: the drill interrupts {} twice.", request.resource);
  if (!request.probe.empty() && plan.observer == plan.target) print_warning(msg::drill::probe_on_target(plan.target));
}

bool is_confirmed(const Request& request, const Plan& plan) {
  if (request.kind != Kind::fence) return says_yes("Start the drill? [y/N] ");
  return ask(fmt::format("Type the name of the node to fence ({}): ", plan.source)) == plan.source;
}

void print_measurement(const Measurement& result, const Plan& plan) {
  say("Gap: {} ms{}", result.gap_ms(), result.probe_gap_ms ? fmt::format(" (probe from {})", plan.observer) : "");
  say("  detection {:6} ms\n  fencing   {:6} ms\n  stop      {:6} ms\n  start     {:6} ms", result.phases.detection_ms,
      result.phases.fencing_ms, result.phases.stop_ms, result.phases.start_ms);
  if (!result.incident.empty()) say("Incident: {}", result.incident);
}

/// Writes the result to the event history and the journal. relevo-hostd copies the entry to the other nodes.
void record(const Request& request, const Plan& plan, const Measurement* result, const UserMessage& failure) {
  const auto details =
      result == nullptr
          ? UserMessage()
          : msg::drill::measurement(plan.source, result->target, result->gap_ms(), result->phases.detection_ms,
                                    result->phases.fencing_ms, result->phases.stop_ms, result->phases.start_ms);
  const auto message = (failure.empty() ? msg::drill::passed : msg::drill::failed)(
      kind_names[static_cast<std::size_t>(request.kind)], request.resource, session::calling_user(),
      join_messages({details, failure}, "; "));
  const auto now = wall_clock_ms();
  auto entry = events::event_entry({now / 1000}, {message});
  entry.ms = now % 1000;
  entry.event_id = plan.constraints.drill_id + unique_id(plan.source);
  entry.duration_ms = result == nullptr ? 0 : result->gap_ms();
  if (const auto path = history_path(request); events::append_entry(path, entry) == 0)
    print_warning(msg::drill::history_unwritable(path));
  const auto root = io::find_root(request.root);
  const auto settings = supervisor::check_config(root);
  log::JournalSender journal(root.prefix + log::journal_socket_path);
  if (journal.send({"relevo", failure.empty() ? LOG_NOTICE : LOG_WARNING, message.text(),
                    events::journal_fields(entry, settings ? settings->totem.cluster_name : "")}))
    journal.flush(std::chrono::seconds(1));
}

void clean_up_after_kill(const Request& request, const Plan& plan) {
  pause_for(std::chrono::milliseconds(500));  // the last change of the command may not have been applied yet
  auto session = session::Session::open({"", request.root});
  const auto cleaned = session ? Runner(*session, request, plan).clean_up(true) : pass(session.error());
  record(request, plan, nullptr, msg::drill::interrupted());
  if (!cleaned) print_warning(cleaned.error().reason);
}

int perform(session::Session& session, const Request& request, const Plan& plan) {
  std::optional<ExitGuard> guard(std::in_place);
  if (auto armed = guard->arm([&] { clean_up_after_kill(request, plan); }); !armed) return refuse(armed.error().reason);
  Runner runner(session, request, plan);
  procedure::Sequence steps;
  std::optional<Result<Measurement>> result;  // empty until the drill has caused its failover
  std::vector<UserMessage> failures;          // of the steps after which the drill continues
  const auto fail_over = [&]() -> Status {
    say("Failing over to {}...", plan.target);
    const auto& measured = result.emplace(runner.fail_over());
    // A service that does not answer on the target must go back. After any other error, the cluster decides.
    if (!measured && !measured.error().reason.is(msg::drill::probe_silent)) return pass(measured.error());
    if (measured) print_measurement(*measured, plan);
    if (!measured)
      failures.push_back(measured.error().reason);
    else if (const auto limit = to_ms(request.max_gap); limit != 0 && measured->gap_ms() > limit)
      failures.push_back(msg::drill::gap_over_limit(measured->gap_ms(), limit));
    return {};
  };
  const auto move_back = [&] {
    say("Moving back to {}...", plan.source);
    return runner.restore().map_error([&](const Error& error) {
      return Error(msg::drill::not_restored(request.resource, plan.source, error.reason));
    });
  };
  const auto clean_up = [&]() -> Status {
    if (const auto cleaned = runner.clean_up(result && (!*result || steps.cause())); !cleaned)
      failures.push_back(cleaned.error().reason);
    guard.reset();
    for (const auto& failure : failures) (void)print_error(Error(failure));
    if (steps.cause()) failures.push_back(steps.cause()->reason);
    if (result) record(request, plan, *result ? &**result : nullptr, join_messages(failures, "; "));
    return {};
  };
  steps.add(nullptr, procedure::action(clean_up));
  steps.add(procedure::action([&] { return runner.prepare(); }));
  steps.add(procedure::action(fail_over));
  steps.add(procedure::action(move_back));
  steps.add(procedure::action(clean_up));
  const auto done = resource_admin::run_procedure(
      session, steps, {.client = "drill", .interrupt_notice = msg::drill::interrupt_note()});
  if (!done) return result ? print_error(Error(done.error().reason)) : refuse(done.error().reason);
  if (failures.empty()) say("The drill passed. {} is back on {}.", request.resource, plan.source);
  return failures.empty() ? exit_ok : exit_failed;
}

int plan_and_perform(Request request, bool only_plan, bool skip_question) {
  if (::geteuid() != 0) return print_error({msg::drill::refused(msg::drill::needs_root()), ErrorKind::permission});
  if (!session::selected_file().empty()) return refuse(msg::drill::needs_cluster());
  auto session = session::Session::open({"", request.root});
  if (!session) return print_error(session.error(), start_hint(session.error()));
  if (const auto node = edit::find_node(session->document(), request.to); node && !request.to.empty())
    request.to = node->attribute("uname").value();
  const auto resource = edit::resolve_resource(session->document(), request.resource);
  if (!resource) return refuse(resource.error().reason);
  request.resource = *resource;
  const auto plan = make_plan(session->document(), session->snapshot(), request,
                              unique_id(session->snapshot().local_node), session->conditions());
  if (!plan) return refuse(plan.error().reason);
  print_plan(request, *plan);
  if (request.kind == Kind::fence)
    session::warn_about_stranding(*session, {}, {{forecast::EventKind::fence, plan->source}});
  else
    session::warn_about_stranding(
        *session, {}, {{forecast::EventKind::location, request.resource + "=" + plan->target + ":INFINITY"}});
  if (only_plan) return exit_ok;
  if (!skip_question && ::isatty(STDIN_FILENO) != 1) return refuse(msg::drill::needs_confirmation());
  say("Running the checks of 'relevo doctor'...");
  if (const auto checked = check_with_doctor(request); !checked) return refuse(checked.error().reason);
  if (!skip_question && !is_confirmed(request, *plan)) return print_error(Error(msg::drill::not_confirmed()));
  return perform(*session, request, *plan);
}

int run(const Arguments& args) {
  Request request;
  request.to = args.value("to");
  request.probe = args.value("probe");
  request.root = args.value("root");
  for (const auto& read : {read_duration("--max-gap", args.value("max-gap"), request.max_gap),
                           read_duration("--timeout", args.value("timeout"), request.timeout)})
    if (!read) return print_usage_error(read.error().reason);
  if (args.words().empty() != args.has("all")) return print_usage_error(msg::trial::subject_required());
  if (args.value("kind") == "trial") return run_trial_drill(args, request.timeout);
  for (const auto* option : {"all", "json"})
    if (args.has(option)) return print_usage_error(msg::trial::option_needs_trial(option));
  request.resource = args.words().front();
  const auto* name = std::ranges::find(kind_names, args.value("kind", "move"));
  if (name == std::end(kind_names)) return print_usage_error(msg::drill::kind_invalid(args.value("kind", "move")));
  request.kind = static_cast<Kind>(name - std::begin(kind_names));
  if (!request.probe.empty())
    if (const auto target = health::parse_probe_target(request.probe); !target)
      return print_usage_error(target.error().reason);
  return plan_and_perform(std::move(request), args.has("plan"), args.has("yes"));
}

}  // namespace

Command command() {
  return Command(
      "drill", "Test the failover of a resource and measure the gap", run,
      Usage("RESOURCE [--to NODE] [--kind KIND] [--probe PROBE] [--max-gap TIME] [--yes]", 0, 1,
            "Fail a resource over, measure the gap in its service, and move it back.\n"
            "Warning: a drill interrupts the service twice.\n"
            "With --kind trial, the standby nodes start the service in isolation, and clients notice nothing.\n\n"
            "Examples:\n"
            "  relevo drill nginx --kind trial\n"
            "  relevo drill VIP --probe tcp:192.0.2.20:443 --max-gap 2s\n"
            "  relevo drill db-clone --kind fence",
            {{"--to NODE", "Fail over to this node, or run the trial only there"},
             {"--kind KIND", "Select the kind of drill: move (default), fail, fence or trial"},
             {"--all", "Run the trial for all resources, instead of RESOURCE"},
             {"--json", "Print the results of the trial as JSON"},
             {"--probe PROBE", "Measure the gap by probing tcp:HOST:PORT or a URL"},
             {"--max-gap TIME", "Exit with status 1 if the gap is longer than this"},
             {"--timeout TIME", "Wait at most this long for each step (default: 5m)"},
             {"--plan", "Show the plan without running the drill"},
             {"-y, --yes", "Do not ask for confirmation"},
             root_option}));
}

}  // namespace relevo::cli::drill
