// relevo-membershipd: command line, construction of everything, exit codes.
#include <sodium.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>

#include "common/args/daemon_options.hpp"
#include "common/base/quorum_line.hpp"
#include "common/config/log_format.hpp"
#include "common/io/loop.hpp"
#include "common/io/notify.hpp"
#include "common/log/background.hpp"
#include "common/log/fields.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"
#include "common/version/version.hpp"
#include "membership/daemon/daemon.hpp"
#include "membership/daemon/key_file.hpp"
#include "membership/daemon/priority.hpp"
#include "membership/daemon/setup.hpp"
#include "membership/watchdog/host/keeper.hpp"

namespace {

using namespace relevo;

constexpr int exit_refused = 1;       // configuration or key: somebody must mend it, a restart alone does not help
constexpr int exit_unavailable = 69;  // a disk that does not take the ring number
constexpr int exit_try_again =
    75;  // the address or the name server is not there yet, as after a boot: another start may succeed

/// Every nonce from the kernel anew. A pool would be faster, but a virtual machine that is set back or cloned would use what
/// was in it twice, and the kernel learns of such things.
class SystemRandom : public stack::Random {
 public:
  void fill(std::span<std::uint8_t> out) override { randombytes_buf(out.data(), out.size()); }
};

int log_failure(const Error& error) {
  log::write(Level::error, error.reason);
  return error.kind == ErrorKind::try_again ? exit_try_again : exit_refused;
}

/// A log file that cannot be opened is no reason not to run: the cluster matters more.
void start_log(const membership::Setup& setup) {
  log::write_stderr_in_background();
  log::use_json_format(config::logs_as_json(setup.config));
  if (auto opened = log::init(membership::log_config(setup)); !opened)
    log::write(Level::warning, opened.error().reason);
}

/// All that a start looks at before it opens a socket, and what the file says without effect.
int test(const membership::CommandLine& line) {
  if (sodium_init() < 0) return log_failure(Error{msg::membership::sodium_failed(), ErrorKind::failed});
  const auto setup = membership::prepare(line);
  if (!setup) return log_failure(setup.error());
  SystemRandom random;
  const auto stack = stack::Stack::create({setup->self, setup->config, setup->addresses, setup->key, setup->config_text}, random);
  if (!stack) return log_failure(in_context(stack.error(), setup->config_path).value());
  for (const auto& note : setup->config.notes) fmt::print("{}: {}\n", log::to_string(note.level), note.message);
  fmt::print("{}: the configuration is valid; this host is node {}\n", setup->config_path, setup->self);
  return 0;
}

int run(const membership::CommandLine& line, bool debug) {
  membership::protect_memory();
  if (sodium_init() < 0) return log_failure(Error{msg::membership::sodium_failed(), ErrorKind::failed});
  auto setup = membership::prepare(line);
  if (!setup) return log_failure(setup.error());
  setup->debug = debug;
  start_log(*setup);
  log::write(membership::raise_priority(setup->config.system));
  log::write(membership::lock_memory());
  membership::keep_freed_memory();
  log::write(membership::raise_file_limit());
  std::signal(SIGPIPE, SIG_IGN);
  io::Loop loop;
  SystemRandom random;
  auto daemon = membership::Daemon::create(loop, std::move(*setup), random);
  if (!daemon) return log_failure(daemon.error());
  loop.on_signals({SIGTERM, SIGINT},
                  [&](int signal) { (*daemon)->stop(verbatim(signal == SIGTERM ? "SIGTERM" : "SIGINT")); });
  loop.on_signals({SIGHUP}, [&](int) { (*daemon)->reload([](const Result<std::string>&) {}); });  // the log has it
  io::ServiceNotifier manager(loop);
  (*daemon)->on_quorum([&](const QuorumView& quorum) { manager.status(quorum_line(quorum)); });
  (*daemon)->on_grace_period([&](Duration grace) { manager.set_grace_period(grace); });
  if (auto started = (*daemon)->start(); !started) return log_failure(started.error());
  manager.ready();
  loop.run();
  if ((*daemon)->was_stopped()) manager.stopping();
  if (!(*daemon)->failed()) return 0;
  // The disk that failed may never give the helper thread back: local programs are let go, and that is all.
  const int code = (*daemon)->was_stopped() ? 0 : exit_unavailable;
  daemon->reset();
  log::finish();
  ::_exit(code);
}

}  // namespace

int main(int argc, char** argv) {
  if (argc == 2 && std::string_view(argv[0]) == watchdog::keeper_name) return watchdog::keeper_main(argv[1]);
  membership::CommandLine line;
  bool debug = false, only_test = false;
  args::OptionGroup options;
  options.text("--root", "DIR", "Use DIR as the root directory (default: RELEVO_ROOT, or /)", line.root);
  options.text("--config", "FILE", "Read this configuration file (default: /etc/relevo/cluster.conf, or corosync.conf)",
               line.config);
  options.text("--name", "NODE", "Run as this node (default: the node with this host's name or address)",
               line.node_name);
  options.flag("--debug", "Log debug messages", debug);
  options.flag("-t,--test", "Check the configuration, key and addresses, and exit with status 0 if they are valid",
               only_test);
  options.version(relevo::version_line("relevo-membershipd"));
  args::DaemonOptions command_line(
      "relevo-membershipd", "Provide cluster membership, messaging and quorum. The daemon runs in the foreground.",
      std::move(options));
  if (const auto ended = command_line.parse(argc, argv)) {
    fmt::print(ended->code == 0 ? stdout : stderr, "{}", ended->text);
    return ended->code;
  }
  return only_test ? test(line) : run(line, debug);
}
