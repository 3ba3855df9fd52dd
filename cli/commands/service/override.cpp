// Creates and deletes the override of a start guard, and releases all guards.
#include "cli/commands/service/override.hpp"

#include <unistd.h>

#include <algorithm>

#include "cli/commands/service/unit_control.hpp"
#include "cli/supervisor/release_guards.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/unit_guard/host/guard_files.hpp"

namespace relevo::cli::service_command {
namespace {

Result<std::string> guarded_main_unit(const std::string& name) {
  if (::geteuid() != 0) return fail(ErrorKind::permission, msg::vip_command::root_required());
  const auto unit = model::full_unit_name(name);
  for (const auto& [target, guard] : unit_guard::installed_guards())
    if (guard.main == unit || std::ranges::count(guard.units, unit) != 0) return guard.main;
  return fail(ErrorKind::not_found, msg::unit_guard::unknown_unit(unit));
}

int override_guard(const Arguments& args) {
  const auto main = guarded_main_unit(args.words()[0]);
  if (!main) return print_error(main.error());
  const auto path = unit_guard::override_path(*main);
  if (args.has("end")) {
    unit_guard::remove_with_directory(path);
    if (io::file_exists(path)) return print_error(Error(msg::unit_guard::not_deleted(path)));
    say("systemd now starts {} on this node only for the cluster.", *main);
    return exit_ok;
  }
  const auto written = io::make_directories(path.substr(0, path.rfind('/'))).and_then([&] {
    return io::write_file_durably(path, "", 0644);
  });
  if (!written) return print_error(written.error());
  say("'systemctl start {0}' is now allowed on this node. To remove the override, run 'relevo service override {0} "
      "--end'.",
      *main);
  print_warning(msg::unit_guard::override_hazard(*main));
  if (const auto note = mount_assertion_note(*main); !note.empty()) print_warning(note);
  return exit_ok;
}

int release_host(const Arguments& /*args*/) {
  if (::geteuid() != 0) return print_error({msg::vip_command::root_required(), ErrorKind::permission});
  const auto root = io::find_root("");
  if (supervisor::any_daemon(supervisor::what_runs(root)))
    return print_error(Error(msg::unit_guard::cluster_running()));
  return supervisor::release_guards(root) ? exit_ok : exit_failed;
}

}  // namespace

CommandTable guard_commands() {
  return {Command("override", "Allow a manual start of a unit on this node", override_guard,
                  Usage("UNIT [--end]", 1, 1,
                        "Allow systemd to start the units of a service on this node, without the cluster.\n"
                        "The override lasts until a reboot, or until the cluster stops the service on this node.\n"
                        "Warning: the service can then run on two nodes.\n\n"
                        "Examples:\n"
                        "  relevo service override nginx\n"
                        "  relevo service override nginx --end",
                        {{"--end", "End the override"}})),
          Command("release", "Remove the start guards before you uninstall Relevo", release_host,
                  Usage("", 0, 0,
                        "Stop and disable the units of all services on this host, and remove their start guards.\n"
                        "The cluster must be stopped on this host. It installs the guards again when it starts.\n"
                        "The packages and 'relevo cluster destroy' do this for you.\n\n"
                        "Examples:\n"
                        "  relevo service release"))};
}

}  // namespace relevo::cli::service_command
