// Converts the results of common/script_scan to findings.
#include "cli/import/keepalived/script_inspection.hpp"

#include <algorithm>
#include <set>

#include "cli/import/keepalived/import_change.hpp"
#include "common/message/codes/import_checks.hpp"

namespace relevo::cli::keepalived {
namespace {

void add_use(Findings& findings, const std::string& node, const ImportedCommand& command,
             const script_scan::KeepalivedUse& use) {
  namespace text = msg::import_checks;
  using script_scan::Action;
  const auto place =
      use.file.empty() ? text::inline_command(command.text, node) : text::script_line(use.file, use.line, node);
  findings.add(Finding::Kind::error, command.at,
               use.action == Action::query   ? text::queries_keepalived(place)
               : use.action == Action::start ? text::starts_keepalived(place)
               : command.is_check            ? text::check_stops_keepalived(place)
                                             : text::notify_stops_keepalived(place));
}

/// Returns the checks that an imported instance of the node tracks.
std::vector<const Check*> tracked_checks(const ImportPlan& plan, const NodeFile& node_file) {
  std::set<CheckId> tracked;
  for (const auto& service : plan.services)
    for (const auto& candidate : service.candidates)
      if (candidate.node_name == node_file.name && is_importable(service))
        for (const auto& weighted : candidate.checks) tracked.insert(weighted.check);
  std::vector<const Check*> out;
  for (const auto& [id, check] : node_file.configuration.checks)
    if (tracked.contains(id)) out.push_back(&check);
  return out;
}

/// Returns whether the check tracks keepalived's own process, or a file that keepalived writes.
bool tracks_keepalived(const Check& check) {
  return check.id.kind != CheckKind::script &&
         script_scan::action_on_keepalived(
             {check.id.kind == CheckKind::process ? "pidof" : "cat", check.command.substr(0, check.command.find(' '))},
             false);
}

}  // namespace

std::vector<ImportedCommand> imported_commands(const ImportPlan& plan, const NodeFile& node_file) {
  std::vector<ImportedCommand> out;
  std::set<std::string> known;
  const auto add = [&](const ImportedCommand& command) {
    if (!command.text.empty() && known.insert(command.text).second) out.push_back(command);
  };
  const auto& configuration = node_file.configuration;
  for (const auto* check : tracked_checks(plan, node_file))
    if (check->id.kind == CheckKind::script) add({check->command, check->at, true});
  for (const auto& instance : configuration.instances)
    for (const auto& script : instance.scripts) add({script.command, script.at});
  for (const auto& group : configuration.groups)
    for (const auto& script : group.scripts) add({script.command, script.at});
  for (const auto& [name, fifo] : configuration.fifos)
    if (!fifo.path.empty()) add({fifo.reader, {configuration.file, 0}});
  return out;
}

bool calls_script_files(const ImportPlan& plan, const NodeFile& node_file) {
  const auto no_files = [](const std::string&) { return std::vector<std::string>(); };
  return std::ranges::any_of(imported_commands(plan, node_file), [&](const ImportedCommand& command) {
    return !script_scan::scan_command(command.text, no_files).unread.empty();
  });
}

Findings inspect_scripts(const ImportPlan& plan, const std::vector<ConfigSource>& sources) {
  Findings findings;
  for (std::size_t i = 0; i < sources.size(); ++i) {
    const auto& node_file = plan.node_files[i];
    const NodeFileReader reader(sources, i);
    for (const auto* check : tracked_checks(plan, node_file))
      if (tracks_keepalived(*check))
        findings.add(Finding::Kind::error, check->at, msg::import_checks::tracks_keepalived(describe(check->id)));
    for (const auto& command : imported_commands(plan, node_file)) {
      const auto result =
          script_scan::scan_command(command.text, [&](const std::string& path) { return reader.find_scripts(path); });
      for (const auto& use : result.uses) add_use(findings, node_file.name, command, use);
      if (!sources[i].is_local && !result.unread.empty())
        findings.add(Finding::Kind::note, command.at,
                     msg::import_checks::script_not_copied(*result.unread.begin(), node_file.name));
    }
  }
  return findings;
}

Findings reported_script_findings(const ImportPlan& plan, const Reports& reports) {
  Findings findings;
  for (const auto& node_file : plan.node_files) {
    const auto report = reports.find(node_of(plan, node_file.name));
    if (report != reports.end() && report->second.has_inspected) {
      const auto commands = imported_commands(plan, node_file);
      for (const auto& [index, use] : report->second.keepalived_uses)
        if (index < commands.size()) add_use(findings, node_file.name, commands[index], use);
    } else if (calls_script_files(plan, node_file)) {
      findings.add(Finding::Kind::warning, {node_file.configuration.file, 0},
                   msg::import_checks::node_not_inspected(node_file.name));
    }
  }
  return findings;
}

}  // namespace relevo::cli::keepalived
