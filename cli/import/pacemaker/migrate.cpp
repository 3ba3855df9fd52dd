// Argument parsing and output for `relevo migrate check`, `backup`, `go` and `back`.
#include "cli/import/pacemaker/migrate.hpp"

#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/import/pacemaker/backup.hpp"
#include "cli/import/pacemaker/preflight.hpp"
#include "cli/import/pacemaker/switch_stack.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/migrate.hpp"

namespace relevo::cli::migrate {
namespace {

using Words = std::vector<std::string>;

void print(const Finding& finding) {
  say("{}  {}", severity_name(finding.severity), finding.message);
  if (!finding.remedy.empty()) say("      {}", finding.remedy);
}

Status require_root() {
  return ::geteuid() == 0 ? Status() : fail(ErrorKind::permission, msg::migrate::root_required());
}

int check(const Arguments& args) {
  if (const auto root = require_root(); !root) return print_error(root.error());
  const auto findings = preflight_migration();
  const int code = exit_code(findings);
  if (args.has("json")) {
    auto list = nlohmann::json::array();
    for (const auto& finding : findings)
      list.push_back({{"grade", to_lower(severity_name(finding.severity))},
                      {"text", finding.message.text()},
                      {"remedy", finding.remedy.text()}});
    print_json({{"grade", to_lower(severity_name(static_cast<Severity>(code)))}, {"findings", std::move(list)}});
    return code;
  }
  for (const auto& finding : findings) print(finding);
  print_line(code == 2 ? "Fix the items marked FAIL before you migrate. Nothing was changed."
                       : "Ready to migrate. Run 'relevo migrate go' on every node. Nothing was changed.");
  return code;
}

int backup(const Arguments& args) {
  if (const auto root = require_root(); !root) return print_error(root.error());
  if (const auto saved = back_up(args.words()[0]); !saved) return print_error(saved.error());
  say("Saved the files of this node to {}. Back up the other nodes, then run 'relevo migrate go'.", args.words()[0]);
  return exit_ok;
}

/// Implements `migrate go`, or `migrate back` if `is_rollback` is set.
int run_switch(const Arguments& args, bool is_rollback) {
  const Direction direction =
      is_rollback ? Direction{relevo_stack(), pacemaker_stack(), "relevo migrate back", "relevo migrate go"}
                  : Direction{pacemaker_stack(), relevo_stack(), "relevo migrate go", "relevo migrate back"};
  MigrationOptions settings;
  settings.powered_off_nodes = args.values("without");
  settings.wait_limit = std::chrono::seconds(args.number("wait-limit", 600));
  if (const auto root = require_root(); !root) return print_error(root.error());
  for (const auto* stack : {&direction.from, &direction.to})
    if (const auto installed = check_installed(*stack); !installed) return print_error(installed.error());
  // Most checks need the old stack. It is already stopped if this run resumes an interrupted migration.
  if (is_stack_running(direction.from)) {
    const auto findings = !is_active(direction.from.manager_unit) ? preflight_resume()
                          : is_rollback                           ? preflight_rollback()
                                                                  : preflight_migration();
    for (const auto& finding : findings)
      if (finding.severity != Severity::pass) print(finding);
    if (exit_code(findings) == 2) return print_error({msg::migrate::checks_failed(), ErrorKind::invalid});
  }
  if (const auto switched = switch_stack(direction, settings); !switched)
    return print_error(switched.error().error, switched.error().advice);
  if (is_in_maintenance(direction.to))
    say("This node was migrated to {}. Maintenance mode is still on, so resources are not managed. To turn it off, "
        "run 'relevo property set maintenance-mode=false'",
        direction.to.name);
  else
    say("This node was migrated to {0}. Its resources are managed again", direction.to.name);
  return exit_ok;
}

Command switch_command(const char* name, const char* summary, bool is_rollback) {
  const auto about = fmt::format(
      "Replace {0} with {1}. Run this command on every node.\n"
      "The migration begins once the command has been started on all nodes.\n"
      "Resources keep running, but are not monitored during the migration.\n\n"
      "Example:\n"
      "  relevo migrate {2}",
      is_rollback ? "Relevo" : "Corosync and Pacemaker", is_rollback ? "Corosync and Pacemaker" : "Relevo", name);
  return {
      name, summary, [is_rollback](const Arguments& args) { return run_switch(args, is_rollback); },
      Usage("[--without NODE]... [--wait-limit N]", 0, 0, about,
            {repeatable_option(
                 "--without NODE",
                 "Do not wait for NODE. Warning: unless NODE is powered off, a resource can run on two nodes"),
             number_option("--wait-limit N", "Wait at most N seconds for the other nodes (default: 600)", 1, 86400)})};
}

}  // namespace

CommandTable commands() {
  return {Command("check", "Check whether this Pacemaker cluster can be migrated", check,
                  Usage("[--json]", 0, 0,
                        "Check whether this Pacemaker cluster can be migrated to Relevo. Nothing is changed.\n"
                        "The exit status is 0 if there are no problems, 1 if there are warnings, and 2 if a problem\n"
                        "blocks the migration.\n\n"
                        "Example:\n"
                        "  relevo migrate check",
                        {{"--json", "Print the results as JSON"}})),
          Command("backup", "Save the Corosync and Pacemaker files of this node to an archive", backup,
                  Usage("FILE", 1, 1,
                        "Save the Corosync and Pacemaker files of this node to an archive.\n"
                        "The archive includes the keys, and records which services start at boot.\n"
                        "To restore the files, run 'tar -xjf FILE -C /'.\n\n"
                        "Example:\n"
                        "  relevo migrate backup /root/pacemaker.tar.bz2")),
          switch_command("go", "Replace Corosync and Pacemaker with Relevo, without stopping resources", false),
          switch_command("back", "Return to Corosync and Pacemaker, without stopping resources", true)};
}

}  // namespace relevo::cli::migrate
