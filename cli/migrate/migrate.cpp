// Argument parsing and output for `relevo migrate check`, `backup`, `go` and `back`.
#include "cli/migrate/migrate.hpp"

#include <unistd.h>

#include <nlohmann/json.hpp>

#include "cli/migrate/backup.hpp"
#include "cli/migrate/look.hpp"
#include "cli/migrate/move.hpp"
#include "cli/support/commands.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::migrate {
namespace {

using Words = std::vector<std::string>;

void print(const Finding& finding) {
  say("{}  {}", word(finding.grade), finding.text);
  if (!finding.remedy.empty()) say("      {}", finding.remedy);
}

Status need_root() {
  return ::geteuid() == 0 ? Status() : fail(ErrorKind::permission, "only root may do that: try again as root");
}

int check(const Words& args) {
  bool as_json = false;
  Options options(
      "relevo migrate check [--json]",
      "What a move of this Pacemaker cluster to Relevo would meet. Changes nothing. Exit code: 0 when all is "
      "well, 1 when there is something to know, 2 when something has to be mended first.");
  options.flag("--json", "for programs", as_json);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  if (const auto root = need_root(); !root) return print_error(root.error());
  const auto findings = look_at_pacemaker();
  const int code = exit_code(findings);
  if (as_json) {
    auto list = nlohmann::json::array();
    for (const auto& finding : findings)
      list.push_back({{"grade", to_lower(word(finding.grade))}, {"text", finding.text}, {"remedy", finding.remedy}});
    print_json({{"grade", to_lower(word(static_cast<Grade>(code)))}, {"findings", std::move(list)}});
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
  if (const auto ended = options.words(1, 1).parse_or_end(args, words)) return *ended;
  if (const auto root = need_root(); !root) return print_error(root.error());
  if (const auto kept = back_up(words[0]); !kept) return print_error(kept.error());
  say("{}: this node. The same on the others, then 'relevo migrate go'", words[0]);
  return exit_ok;
}

/// Implements `migrate go`, or `migrate back` if `is_return` is set.
int change(const Words& args, bool is_return) {
  const Route route = is_return ? Route{relevo_stack(), pacemaker_stack(), "relevo migrate back", "relevo migrate go"}
                                : Route{pacemaker_stack(), relevo_stack(), "relevo migrate go", "relevo migrate back"};
  std::uint32_t limit = 600;
  Wishes wishes;
  Options options(route.command + " [--without NODE]... [--wait-limit S]",
                  fmt::format("Type it on every node. When the last one has it, all of them end {} and start {}; "
                              "services run on where they are.",
                              route.from.name, route.to.name));
  options.values("--without", "NODE", "this node is switched off, and you have made sure of it", wishes.without);
  options.number("--wait-limit", "seconds to wait for the other nodes (default: 600)", limit, 1, 86400);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  wishes.limit = std::chrono::seconds(limit);
  if (const auto root = need_root(); !root) return print_error(root.error());
  for (const auto* stack : {&route.from, &route.to})
    if (const auto there = check_installed(*stack); !there) return print_error(there.error());
  // The checks need the old stack. It is already stopped if this run resumes an interrupted migration.
  if (is_active(route.from.manager)) {
    const auto findings = is_return ? look_at_relevo() : look_at_pacemaker();
    for (const auto& finding : findings)
      if (finding.grade != Grade::pass) print(finding);
    if (exit_code(findings) == 2)
      return print_error({"something has to be mended first (see above): nothing was changed", ErrorKind::invalid});
  }
  if (const auto moved = move(route, wishes); !moved) return print_error(moved.error().error, moved.error().next);
  if (is_in_maintenance(route.to))
    say("This node was migrated to {}. Maintenance mode is still on, so resources are not managed. To turn it off, "
        "run 'pcs property set maintenance-mode=false'",
        route.to.name);
  else
    say("This node was migrated to {0}. Its resources are managed again", route.to.name);
  return exit_ok;
}

}  // namespace

int run(const Words& args) {
  return run_command(
      "relevo migrate",
      {{"check", "what would be different, what has to be mended; changes nothing", check},
       {"backup", "FILE: keep this node's files of Corosync and Pacemaker", backup},
       {"go", "from Pacemaker to Relevo, services run on", [](const Words& a) { return change(a, false); }},
       {"back", "from Relevo to Pacemaker, the same way", [](const Words& a) { return change(a, true); }}},
      args);
}

}  // namespace relevo::cli::migrate
