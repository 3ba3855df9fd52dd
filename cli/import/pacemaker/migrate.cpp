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

int check(const Words& args) {
  bool as_json = false;
  Options options(
      "relevo migrate check [--json]",
      "What a move of this Pacemaker cluster to Relevo would meet. Changes nothing. Exit code: 0 when all is "
      "well, 1 when there is something to know, 2 when something has to be mended first.");
  options.flag("--json", "for programs", as_json);
  if (const auto early_exit = options.words(0, 0).parse_or_end(args)) return *early_exit;
  if (const auto root = require_root(); !root) return print_error(root.error());
  const auto findings = preflight_migration();
  const int code = exit_code(findings);
  if (as_json) {
    auto list = nlohmann::json::array();
    for (const auto& finding : findings)
      list.push_back({{"grade", to_lower(severity_name(finding.severity))},
                      {"text", finding.message.text()},
                      {"remedy", finding.remedy.text()}});
    print_json({{"grade", to_lower(severity_name(static_cast<Severity>(code)))}, {"findings", std::move(list)}});
    return code;
  }
  for (const auto& finding : findings) print(finding);
  print_line(code == 2 ? "Mend what has FAIL first. Nothing was changed."
                       : "Ready: 'relevo migrate go' on every node. Nothing was changed.");
  return code;
}

int backup(const Words& args) {
  Options options("relevo migrate backup FILE",
                  "Keeps this node's files of Corosync and Pacemaker, with keys, and which services start at boot. "
                  "'tar -xjf FILE -C /' brings them back.");
  Words words;
  if (const auto early_exit = options.words(1, 1).parse_or_end(args, words)) return *early_exit;
  if (const auto root = require_root(); !root) return print_error(root.error());
  if (const auto saved = back_up(words[0]); !saved) return print_error(saved.error());
  say("{}: this node. The same on the others, then 'relevo migrate go'", words[0]);
  return exit_ok;
}

/// Implements `migrate go`, or `migrate back` if `is_rollback` is set.
int run_switch(const Words& args, bool is_rollback) {
  const Direction direction =
      is_rollback ? Direction{relevo_stack(), pacemaker_stack(), "relevo migrate back", "relevo migrate go"}
                  : Direction{pacemaker_stack(), relevo_stack(), "relevo migrate go", "relevo migrate back"};
  std::uint32_t limit = 600;
  MigrationOptions settings;
  Options options(direction.command + " [--without NODE]... [--wait-limit S]",
                  fmt::format("Type it on every node. When the last one has it, all of them end {} and start {}; "
                              "services run on where they are.",
                              direction.from.name, direction.to.name));
  options.values("--without", "NODE", "this node is switched off, and you have made sure of it",
                 settings.powered_off_nodes);
  options.number("--wait-limit", "seconds to wait for the other nodes (default: 600)", limit, 1, 86400);
  if (const auto early_exit = options.words(0, 0).parse_or_end(args)) return *early_exit;
  settings.wait_limit = std::chrono::seconds(limit);
  if (const auto root = require_root(); !root) return print_error(root.error());
  for (const auto* stack : {&direction.from, &direction.to})
    if (const auto installed = check_installed(*stack); !installed) return print_error(installed.error());
  // The checks need the old stack. It is already stopped if this run resumes an interrupted migration.
  if (is_active(direction.from.manager_unit)) {
    const auto findings = is_rollback ? preflight_rollback() : preflight_migration();
    for (const auto& finding : findings)
      if (finding.severity != Severity::pass) print(finding);
    if (exit_code(findings) == 2) return print_error({msg::migrate::checks_failed(), ErrorKind::invalid});
  }
  if (const auto switched = switch_stack(direction, settings); !switched)
    return print_error(switched.error().error, switched.error().advice);
  if (is_in_maintenance(direction.to))
    say("This node was migrated to {}. Maintenance mode is still on, so resources are not managed. To turn it off, "
        "run 'pcs property set maintenance-mode=false'",
        direction.to.name);
  else
    say("This node was migrated to {0}. Its resources are managed again", direction.to.name);
  return exit_ok;
}

}  // namespace

int run(const Words& args) {
  return run_command(
      "relevo migrate",
      {{"check", "what would be different, what has to be mended; changes nothing", check},
       {"backup", "FILE: keep this node's files of Corosync and Pacemaker", backup},
       {"go", "from Pacemaker to Relevo, services run on", [](const Words& a) { return run_switch(a, false); }},
       {"back", "from Relevo to Pacemaker, the same way", [](const Words& a) { return run_switch(a, true); }}},
      args);
}

}  // namespace relevo::cli::migrate
