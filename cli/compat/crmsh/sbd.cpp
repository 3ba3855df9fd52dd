// The arguments of the `crm sbd` commands. cli/admin/sbd performs the operations.
#include "cli/compat/crmsh/sbd.hpp"

#include "cli/admin/sbd/enable.hpp"
#include "cli/admin/sbd/reconfigure.hpp"
#include "cli/admin/sbd/report.hpp"
#include "cli/admin/sbd/settings.hpp"
#include "cli/session/session.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/sbd/io/config_file.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::crmsh {
namespace {

Status sbd_usage_error(const std::string& verb) {
  return fail(ErrorKind::invalid,
              msg::command::usage(fmt::format("crm sbd {} {}", verb, usages_by_name(sbd_commands()).at(verb))));
}

Status show_sbd_variables(const io::Root& root) {
  const auto variables = sbd::read_config_text(root).and_then(sbd::parse_variables);
  if (!variables) return in_context(variables.error(), sbd::config_path(root));
  for (const auto& [name, value] : *variables) say("{}={}", name, value);
  return {};
}

Status show_sbd_properties(const io::Root& root) {
  const auto cib = sbd_admin::read_cluster(root).and_then(sbd_admin::read_cib);
  if (!cib) return pass(cib.error());
  for (const auto& [name, value] : edit::properties(*cib))
    if (name.starts_with("stonith-") || name.starts_with("fencing-") || name == "have-watchdog" ||
        name == "priority-fencing-delay")
      say("{}={}", name, value);
  return {};
}

Status show_sbd_settings(const io::Root& root, const Words& operands) {
  const std::map<std::string, Status (*)(const io::Root&)> parts{{"disk_metadata", sbd_admin::print_headers},
                                                                 {"property", show_sbd_properties},
                                                                 {"sysconfig", show_sbd_variables}};
  if (operands.size() == 2 && parts.contains(operands[1])) return parts.at(operands[1])(root);
  if (operands.size() != 1) return sbd_usage_error("configure");
  for (const auto& [name, show] : parts)
    if (auto shown = show(root); !shown) return shown;
  return {};
}

Status configure_sbd(const io::Root& root, const Arguments& arguments) {
  if (arguments.words.empty()) return sbd_usage_error("configure");
  if (arguments.words[0] == "show") return show_sbd_settings(root, arguments.words);
  std::map<std::string, std::string> options;
  for (const auto& word : arguments.words) {
    const auto name = word.substr(0, word.find('='));
    if (word.size() <= name.size() + 1) return fail(msg::sbd_command::value_missing(name));
    if (!options.emplace(name, word.substr(name.size() + 1)).second)
      return fail(msg::sbd_command::option_repeated(name));
  }
  return sbd_admin::reconfigure(root, options);
}

Status change_sbd_devices(const io::Root& root, const Arguments& arguments) {
  const auto& operands = arguments.words;
  if (operands.empty()) return sbd_usage_error("device");
  auto paths = split(join({operands.begin() + 1, operands.end()}, ";"), ';');
  std::erase(paths, "");
  if (!paths.empty() && operands[0] == "add") return sbd_admin::add_devices(root, paths, arguments.force);
  if (!paths.empty() && operands[0] == "remove") return sbd_admin::remove_devices(root, paths);
  return sbd_usage_error("device");
}

Status purge_sbd_crashdump(const io::Root& root) {
  const auto cluster = sbd_admin::read_active_cluster(root);
  const auto settings = cluster ? sbd::read_config(root) : pass(cluster.error());
  if (!settings) return pass(settings.error());
  if (settings->timeout_action == sbd::TimeoutAction::crashdump)
    return sbd_admin::reconfigure(root, {{"crashdump-watchdog-timeout", ""}});
  say("SBD is not configured for crash dumps.");
  return {};
}

Status purge_sbd(const io::Root& root, const Arguments& arguments) {
  if (arguments.words == Words{"crashdump"}) return purge_sbd_crashdump(root);
  if (!arguments.words.empty()) return sbd_usage_error("purge");
  return sbd_admin::disable(root, {.allows_no_fencing = arguments.force, .deletes_devices = true});
}

Status show_sbd_status(const io::Root& root, const Arguments& arguments) {
  if (!arguments.words.empty()) return sbd_usage_error("status");
  auto shown = sbd_admin::print_fencing(root, arguments.json);
  return shown && !arguments.json && sbd_admin::is_enabled(root) ? sbd_admin::print_slots(root) : shown;
}

Command sbd_command(const char* name, const char* usage, Status (*run)(const io::Root&, const Arguments&)) {
  return {name, usage, run == show_sbd_status ? "--root --json" : "--root --force", [run](const Arguments& arguments) {
            const auto live = session::need_live(arguments);
            return live ? run(io::find_root(arguments.root), arguments) : live;
          }};
}

}  // namespace

CommandTable sbd_commands() {
  return {sbd_command("configure", "[show [disk_metadata|sysconfig|property]] [NAME=VALUE...]", configure_sbd),
          sbd_command("device", "add|remove PATH...", change_sbd_devices),
          sbd_command("purge", "[crashdump]", purge_sbd), sbd_command("status", "", show_sbd_status)};
}

}  // namespace relevo::cli::crmsh
