// Parses the options of `relevo doctor`, and prints the findings.
#include "cli/commands/doctor/doctor.hpp"

#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/diagnosis/doctor/codec.hpp"
#include "cli/diagnosis/doctor/doctor.hpp"
#include "cli/diagnosis/doctor/local.hpp"
#include "cli/diagnosis/trial/scheduled.hpp"
#include "cli/diagnosis/trial/trial.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/run_advice.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::doctor {
namespace {

using relevo::doctor::Grade;
using resmgr::text_of;

/// The short form only counts the checks that have passed, and those that an unreachable host has prevented.
/// `hides_unused` omits the checks that do not apply to `relevo run`.
void print_findings(const nlohmann::json& report, bool is_short, bool hides_unused) {
  std::map<std::string, int> counts;
  int incomplete = 0;
  for (const auto& one : report.at("findings")) {
    const auto status = resmgr::flag_of(one, "note") ? "NOTE" : text_of(one, "status");
    const auto host = text_of(one, "host"), resource = text_of(one, "resource");
    const auto evidence = message_from_json(one.value("typed_evidence", nlohmann::json()), "");
    if (is_short && evidence.is(msg::doctor::not_checked_on)) {
      ++incomplete;
      continue;
    }
    if (hides_unused && evidence.is(msg::run_advice::check_unused)) continue;
    ++counts[status];
    if (is_short && status == grade_name(Grade::pass)) continue;
    const auto subject = fmt::format("{}{}{}", resource, resource.empty() || host.empty() ? "" : " on ", host);
    say("{}  {:<24} {}{}{}", status, text_of(one, "id"), subject, subject.empty() ? "" : ": ",
        text_of(one, "evidence"));
    if (const auto remedy = text_of(one, "remedy"); !remedy.empty()) say("{:31}{}", "", remedy);
  }
  if (!is_short) say("\nHosts: {}", join(report.value("hosts", std::vector<std::string>()), ", "));
  say("{} PASS, {} WARN, {} FAIL{}{}", counts["PASS"], counts["WARN"], counts["FAIL"],
      incomplete == 0 ? "" : fmt::format(", {} not run on every host", incomplete),
      is_short ? ". To list all checks, add --all." : "");
  for (const auto& warning : report.value("warnings", std::vector<std::string>())) print_warning(verbatim(warning));
}

int run(const Arguments& args) {
  if (args.count("only") > 1) return print_usage_error(msg::doctor::only_repeated());
  auto report = run_checks(io::find_root(args.value("root")), args.value("only"), args.has("record"));
  // An error must not have the exit code of a warning.
  if (!report) return std::max(print_error(report.error()), static_cast<int>(Grade::fail));
  if (args.has("json"))
    print_json(*report);
  else
    print_findings(*report, !args.has("all") && ::isatty(STDOUT_FILENO) == 1, !args.has("all") && !args.has("only"));
  for (const auto grade : {Grade::pass, Grade::warn})
    if (text_of(*report, "status") == grade_name(grade)) return static_cast<int>(grade);
  return static_cast<int>(Grade::fail);
}

Status run_periodic_work(const io::Root& root, bool all) {
  return run_periodic_checks(root, all).map([&] { trial::run_scheduled(root); });
}

}  // namespace

void add_handlers(hostd::Handlers& handlers) {
  using hostd::ops, hostd::Respond;
  const auto root = io::find_root("");
  handlers.add(ops.run_checks, [root](const Selection& selection, const Respond<nlohmann::json>& respond) {
    respond.with(run_checks(root, selection.only));
  });
  handlers.add(ops.gather_facts, [root](const Selection& selection, const Respond<hostd::Text>& respond) {
    respond({encode_facts(gather_facts(root, list_hosts(root), selection))});
  });
  handlers.add(ops.run_periodic_checks, [root](const hostd::PeriodicChecks& checks, const Respond<>& respond) {
    respond.with(run_periodic_work(root, checks.all));
  });
  handlers.add(ops.refresh_starts, [root](const Respond<>& respond) {
    respond.with(refresh_starts(root).map([&] { trial::announce_next_trial(root); }));
  });
  handlers.add(ops.run_trial, [root](const trial::Request& request, const Respond<trial::NodeReport>& respond) {
    respond(trial::run_here(root, request));
  });
}

Command command() {
  return Command(
      "doctor", "Check all hosts for problems that could prevent a failover", run,
      Usage("[--only ID] [--all] [--json] [--record]", 0, 0,
            "Check all hosts for problems that could prevent a failover.\n"
            "The exit status is 0 if all checks pass, 1 after a warning, and 2 after a failure.\n\n"
            "Example:\n"
            "  relevo doctor --only takeover",
            {repeatable_option(
                 "--only ID",
                 "Run one check, or one area: hosts, network, cluster, takeover, storage, fencing or configuration"),
             {"--all", "List all checks on a terminal, and not only the problems"},
             {"--json", "Print the findings as JSON"},
             {"--record", "Fail if a node cannot publish its takeover results for the status"},
             root_option}));
}

}  // namespace relevo::cli::doctor
