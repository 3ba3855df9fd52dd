// Reads the command line and the file, and prepares the host for the main loop.
#include "cli/commands/run/run.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "cli/commands/run/children.hpp"
#include "cli/commands/run/foreground.hpp"
#include "cli/commands/run/node_setup.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"

namespace relevo::cli::run {
namespace {

constexpr const char* default_state_directory = "/var/lib/relevo-run";

io::Root state_directory(const Arguments& args) {
  const auto chosen = io::find_root(args.value("state-dir")).prefix;
  std::error_code ignored;
  return {chosen.empty() ? default_state_directory : std::filesystem::absolute(chosen, ignored).string()};
}

int run_in_foreground(const Arguments& args) {
  const auto path = args.value("config");
  if (path.empty()) return print_usage_error(msg::run::config_required());
  if (args.has("check")) {
    const auto checked = read_input(path);
    if (const auto unusable = checked ? run_file::unusable_settings(checked->file) : std::vector<UserMessage>();
        !unusable.empty())
      return print_error({join_messages(unusable, "\n"), ErrorKind::invalid});
    if (checked) print_line(msg::run::file_valid(path).text());
    return checked ? exit_ok : print_error(checked.error());
  }
  handle_signals();
  auto read = read_input(path);
  const auto root = state_directory(args);
  if (const auto local = read ? local_node(read->file) : std::string(); !local) {
    // A node that the file no longer names was removed, and must not start with its stored configuration.
    if (!lists_stored_node(root, read->file)) return print_error(local.error());
    read = pass(local.error());
  }
  // A node that restarts with a bad file must still return to the cluster.
  if (!read && !has_stored_configuration(root)) return print_error(read.error());
  const auto input = read ? std::optional(*read) : std::nullopt;
  const auto lock = check_capabilities().and_then([&] { return lock_state_directory(root); });
  if (!lock) return print_error(lock.error());
  ::umask(022);
  ::dup2(STDOUT_FILENO, STDERR_FILENO);
  (void)log::init({.name = "relevo-run", .logfile = {}});
  if (!read) log::write(Level::error, msg::run::start_with_stored(read.error().reason));
  // The supervisor of a killed command stops its daemons first.
  while (supervisor::live_supervisor(root) && !is_stop_requested()) pause_for(200ms);
  if (is_stop_requested()) return exit_ok;
  if (const auto prepared = prepare_node(root, input); !prepared) return print_error(prepared.error());
  return run_main_loop(root, path, input);
}

}  // namespace

Command command() {
  return {"run", "Hold the virtual IPs of one YAML file in the foreground, as in a container", run_in_foreground,
          Usage("--config FILE [--state-dir DIR] [--check]", 0, 0,
                "Hold virtual IPs in the foreground, without systemd or a join step. Every host needs the same file "
                "and key.\n"
                "SIGHUP loads a changed file, and SIGTERM hands the addresses over.\n\n"
                "Examples:\n"
                "  relevo run --config /etc/relevo/run.yaml",
                {{"--config FILE", "Read the nodes, addresses and health checks from this YAML file"},
                 {"--state-dir DIR", "Keep the state in DIR (default: RELEVO_ROOT, or /var/lib/relevo-run)"},
                 {"--check", "Check the file and its key, and exit"}})};
}

}  // namespace relevo::cli::run
