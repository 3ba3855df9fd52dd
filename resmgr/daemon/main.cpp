// The program relevo-resmgrd: reads its options and runs the daemon in the foreground.
#include <malloc.h>

#include <csignal>
#include <cstdio>

#include "common/args/daemon_options.hpp"
#include "common/io/fd.hpp"
#include "common/io/loop.hpp"
#include "common/io/memory_lock.hpp"
#include "common/io/notify.hpp"
#include "common/log/background.hpp"
#include "common/log/fields.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/version/version.hpp"
#include "resmgr/daemon/actives_file.hpp"
#include "resmgr/daemon/daemon.hpp"
#include "resmgr/daemon/restart_files.hpp"

namespace {

/// The main loop renews the leases, so a page fault anywhere in it can let an address expire while a disk is stalled.
void keep_in_memory() {
  using namespace relevo;
  if (!io::may_lock_all_memory()) return log::write(Level::info, msg::resmgrd::memory_lock_limited());
  int error = io::lock_memory();
  if (error == 0) error = io::lock_program_code();
  if (error != 0) log::write(Level::warning, msg::resmgrd::memory_lock_failed(io::errno_text(error)));
}

int run(const std::string& root, const relevo::log::LogConfig& config) {
  using namespace relevo;
  // The heap of a thread cannot shrink once it is locked, so it would stay as large as the largest CIB has made it.
  ::mallopt(M_ARENA_MAX, 1);
  log::write_stderr_in_background();
  log::use_json_format(resmgr::is_json_log_configured(io::find_root(root)));
  if (auto opened = log::init(config); !opened) log::write(Level::warning, opened.error().reason);
  keep_in_memory();
  io::Loop loop;
  resmgr::Daemon daemon(loop, io::find_root(root));
  io::ServiceNotifier manager(loop);
  daemon.on_state([&](const std::string& state) { manager.status(state); });
  daemon.on_grace_period([&](Duration grace) { manager.set_grace_period(grace); });
  loop.on_signals({SIGTERM, SIGINT, SIGHUP, SIGPIPE}, [&](int signal) {
    if (signal == SIGTERM || signal == SIGINT) daemon.stop();
    if (signal == SIGHUP) {
      if (auto opened = log::init(config); !opened) log::write(Level::warning, opened.error().reason);
      log::write(Level::notice, msg::resmgrd::log_reopened());
    }
  });
  if (auto started = daemon.listen(); !started) {
    log::write(Level::error, msg::resmgrd::cannot_start(started.error().reason));
    return 1;
  }
  manager.ready();
  daemon.start();
  loop.run();
  manager.stopping();
  return daemon.exit_code();
}

/// What may still run here by the list of the last run: for `relevo cluster stop`, after the daemons ended.
int print_left(const std::string& root) {
  const auto top = relevo::io::find_root(root);
  const auto actives = relevo::resmgr::load_actives(relevo::resmgr::RestartFiles(top).current_actives_path(top));
  if (!actives) {
    fmt::print(stderr, "relevo-resmgrd: {}\n", actives.error().message);
    return 1;
  }
  for (const auto& operation : actives->operations) fmt::print("{}\n", operation.resource);
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  std::string root;
  std::string level = "info";
  relevo::log::LogConfig config;
  config.name = "relevo-resmgrd";
  bool only_left = false;
  relevo::args::OptionGroup options;
  options.text("--root", "DIR", "Use DIR as the root directory (default: RELEVO_ROOT, or /)", root);
  options.text("--log-level", "LEVEL", "Set the log level: error, warning, notice, info (default), debug or trace",
               level);
  options.text("--log-file", "FILE", "Also write the log to this file", config.logfile);
  options.version(relevo::version_line("relevo-resmgrd"));
  options.flag("--left", "List the resources that the daemon left running when it last exited, then exit", only_left);
  relevo::args::DaemonOptions command_line(
      "relevo-resmgrd", "Place, start, monitor and stop the resources of a cluster.", std::move(options));
  if (const auto ended = command_line.parse(argc, argv)) {
    fmt::print(ended->code == 0 ? stdout : stderr, "{}", ended->text);
    return ended->code;
  }
  if (only_left) return print_left(root);
  const auto parsed = relevo::log::parse_level(level);
  if (!parsed) {
    relevo::log::write(relevo::Level::error, relevo::msg::resmgrd::unknown_log_level(level));
    return 2;
  }
  config.level = *parsed;
  return run(root, config);
}
