// Parses the options of `relevo doctor`, and prints the findings.
#include "cli/commands/doctor/doctor.hpp"

#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/doctor/codec.hpp"
#include "cli/doctor/doctor.hpp"
#include "cli/doctor/local.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::doctor {
namespace {

using relevo::doctor::Grade;
using resmgr::text_of;

void print_findings(const nlohmann::json& report) {
  std::map<std::string, int> counts;
  for (const auto& one : report.at("findings")) {
    const auto status = text_of(one, "status"), host = text_of(one, "host"), resource = text_of(one, "resource");
    const auto subject = fmt::format("{}{}{}", resource, resource.empty() || host.empty() ? "" : " on ", host);
    say("{}  {:<24} {}{}{}", status, text_of(one, "id"), subject, subject.empty() ? "" : ": ",
        text_of(one, "evidence"));
    if (const auto remedy = text_of(one, "remedy"); !remedy.empty()) say("{:31}{}", "", remedy);
    ++counts[status];
  }
  say("\nHosts: {}", join(report.value("hosts", std::vector<std::string>()), ", "));
  say("{} PASS, {} WARN, {} FAIL", counts["PASS"], counts["WARN"], counts["FAIL"]);
  for (const auto& warning : report.value("warnings", std::vector<std::string>())) print_warning(verbatim(warning));
}

}  // namespace

int run(const std::vector<std::string>& args) {
  std::string root;
  std::vector<std::string> only;
  bool as_json = false, record = false;
  Options options("relevo doctor [--only ID] [--json] [--record]",
                  "Check all hosts for problems that could prevent a failover.\n"
                  "The exit status is 0 if all checks pass, 1 after a warning, and 2 after a failure.\n\n"
                  "Example:\n"
                  "  relevo doctor --only takeover");
  options.values("--only", "ID",
                 "Run one check, or one area: hosts, network, cluster, takeover, storage, fencing or configuration",
                 only);
  options.flag("--json", "Print the findings as JSON", as_json);
  options.flag("--record", "Fail if a node cannot publish its takeover results for the status", record);
  options.value("--root", "DIR", "Use DIR instead of / as the root directory", root);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  if (only.size() > 1) return print_usage_error(msg::doctor::only_repeated());
  auto report = run_checks(io::find_root(root), only.empty() ? "" : only.front(), record);
  // An error must not have the exit code of a warning.
  if (!report) return std::max(print_error(report.error()), static_cast<int>(Grade::fail));
  if (as_json)
    print_json(*report);
  else
    print_findings(*report);
  for (const auto grade : {Grade::pass, Grade::warn})
    if (text_of(*report, "status") == grade_name(grade)) return static_cast<int>(grade);
  return static_cast<int>(Grade::fail);
}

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
    respond.with(run_periodic_checks(root, checks.all));
  });
}

int run_on_node(const std::vector<std::string>& args) {
  Selection selection;
  bool periodic = false, all = false;
  Options options("relevo doctor-node [OPTIONS]", "Print the facts of this host for relevo-hostd.");
  options.value("--only", "ID", "Gather only the facts for this check or area", selection.only);
  options.flag("--record", "Publish the results of the takeover checks", selection.record);
  options.flag("--periodic", "Repeat and publish the takeover checks that have not passed, and print nothing",
               periodic);
  options.flag("--all", "With --periodic, repeat all takeover checks", all);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  if (::geteuid() != 0) return print_error({msg::doctor::node_command_needs_root(), ErrorKind::permission});
  const auto root = io::find_root("");
  if (periodic) {
    const auto done = run_periodic_checks(root, all);
    return done ? exit_ok : print_error(done.error());
  }
  print_line(encode_facts(gather_facts(root, list_hosts(root), selection)));
  return exit_ok;
}

}  // namespace relevo::cli::doctor
