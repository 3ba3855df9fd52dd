// relevo-arbiter: the daemon of the third host, and the commands that go with it.
#include <sodium.h>

#include <csignal>
#include <cstdio>

#include "common/args/daemon_options.hpp"
#include "common/io/file.hpp"
#include "common/io/notify.hpp"
#include "common/log/background.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/arbiter.hpp"
#include "common/message/codes/membership.hpp"
#include "common/version/version.hpp"
#include "membership/arbiterd/arbiterd.hpp"

namespace {

using namespace relevo;

int log_failure(const Error& error) {
  log::write(Level::error, error.reason);
  return 1;
}

int run(arbiterd::Settings settings, bool debug) {
  log::LogConfig config;
  config.name = "relevo-arbiter";
  config.level = debug ? Level::debug : Level::info;
  log::write_stderr_in_background();
  (void)log::init(config);
  std::signal(SIGPIPE, SIG_IGN);
  io::Loop loop;
  auto arbiter = arbiterd::Arbiter::create(loop, std::move(settings));
  if (!arbiter) return log_failure(arbiter.error());
  loop.on_signals({SIGTERM, SIGINT}, [&](int) { loop.stop(); });
  loop.on_signals({SIGHUP}, [&](int) { (*arbiter)->reload(); });
  log::write(Level::notice, msg::arbiter::listening((*arbiter)->port()));
  io::ServiceNotifier manager(loop);
  manager.ready();
  loop.run();
  manager.stopping();
  return 0;
}

int status(const arbiterd::Paths& paths, bool json) {
  io::Loop loop;
  auto connection = io::connect_unix(loop, io::file_exists(paths.socket()) ? paths.socket() : paths.former_socket());
  if (!connection) {
    fmt::print(stderr, "{}\n", msg::arbiter::not_running(connection.error().reason));
    return 1;
  }
  int exit = 1;
  (*connection)
      ->start(
          [&](const io::Frame& frame) {
            const auto text = json ? Result<std::string>(std::string(as_text(frame.payload)) + "\n")
                                   : arbiterd::status_text(as_text(frame.payload));
            fmt::print(text ? stdout : stderr, "{}", text ? *text : text.error().message + "\n");
            exit = text ? 0 : 1;
            loop.stop();
          },
          [&](const UserMessage& reason) {
            fmt::print(stderr, "{}\n", msg::arbiter::no_status_reply(reason));
            loop.stop();
          });
  (*connection)->send(arbiterd::status_request, {});
  loop.run();
  return exit;
}

int add(const arbiterd::Paths& paths, const std::string& cluster) {
  if (auto done = arbiterd::add_cluster(paths, cluster); !done) return log_failure(done.error());
  fmt::print("{}\nCopy this file to /etc/relevo/arbiter.token on every cluster node, with mode 0600.\n",
             paths.token(cluster));
  return 0;
}

int remove(const arbiterd::Paths& paths, const std::string& cluster) {
  if (auto done = arbiterd::remove_cluster(paths, cluster); !done) return log_failure(done.error());
  fmt::print("The token was deleted. If relevo-arbiter is running, send it SIGHUP to apply the change.\n");
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  std::string root, listen, cluster;
  std::uint16_t port = 5403;
  auto lease_ms = static_cast<std::uint32_t>(to_ms(arbiter::default_lease));
  bool debug = false, json = false;
  args::OptionGroup options, run_options, status_options;
  options.text("--root", "DIR", "Use DIR as the root directory (default: RELEVO_ROOT, or /)", root);
  options.version(relevo::version_line("relevo-arbiter"));
  for (auto* group : {&options, &run_options}) {
    group->text("--listen", "ADDRESS", "Listen on this IP address (default: all)", listen);
    group->port("--port", fmt::format("Listen on this TCP port (default: {})", port), port);
    group->number(
        "--lease", "MS",
        fmt::format("Set how long a granted vote remains valid, from 200 to 60000 ms (default: {})", lease_ms), 200,
        60000, lease_ms);
    group->flag("--debug", "Log debug messages", debug);
  }
  status_options.flag("--json", "Print the status as JSON", json);
  args::DaemonOptions command_line(
      "relevo-arbiter", "Provide a quorum vote to Relevo clusters from a host that is not a cluster node.",
      std::move(options),
      {{"run", "Run in the foreground (default)", run_options},
       {"add-cluster", "Create a token for the cluster with this cluster_name", {}, "NAME", &cluster},
       {"remove-cluster", "Delete the token of the cluster with this cluster_name", {}, "NAME", &cluster},
       {"status", "Show the clusters, nodes and votes of the running arbiter", status_options}});
  if (const auto ended = command_line.parse(argc, argv)) {
    fmt::print(ended->code == 0 ? stdout : stderr, "{}", ended->text);
    return ended->code;
  }
  if (sodium_init() < 0) return log_failure(Error{msg::membership::sodium_failed(), ErrorKind::failed});
  arbiterd::Settings settings;
  settings.paths.root = io::find_root(root);
  if (command_line.subcommand() == "add-cluster") return add(settings.paths, cluster);
  if (command_line.subcommand() == "remove-cluster") return remove(settings.paths, cluster);
  if (command_line.subcommand() == "status") return status(settings.paths, json);
  settings.listen.port = port;
  settings.lease = std::chrono::milliseconds(lease_ms);
  if (!listen.empty()) {
    const auto address = parse_ip(listen, port);
    if (!address) return log_failure(Error{msg::arbiter::invalid_listen_address(listen), ErrorKind::invalid});
    settings.listen = *address;
  }
  return run(std::move(settings), debug);
}
