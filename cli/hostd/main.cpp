// The entry point of relevo-hostd, which runs as two processes: a helper with root privileges and an unprivileged
// network process. Under systemd, each has its own unit. Otherwise the program forks the network process and becomes
// the helper.
#include <fcntl.h>
#include <grp.h>
#include <malloc.h>
#include <pwd.h>
#include <sodium.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <functional>
#include <optional>

#include <nlohmann/json.hpp>

#include "cli/hostd/daemon/host.hpp"
#include "cli/hostd/daemon/web_ui.hpp"
#include "cli/hostd/helper/helper.hpp"
#include "cli/hostd/helper/pam_check.hpp"
#include "cli/hostd/metrics/service.hpp"
#include "cli/hostd/pcsd/pcsd_handler.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "cli/support/output.hpp"
#include "common/args/daemon_options.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/notify.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/version/version.hpp"

namespace {

using namespace relevo;
using namespace relevo::cli;

constexpr const char* service_user = "relevo-hostd";
constexpr const char* admin_group = "haclient";

int log_failure(const Error& error) {
  log::write(Level::error, error.reason);
  return 1;
}

/// Creates a directory, and makes `user` its owner.
Status make_owned_directory(const std::string& path, const passwd& user, mode_t mode) {
  if (auto made = io::make_directories(path, mode); !made) return made;
  if (::chown(path.c_str(), user.pw_uid, user.pw_gid) != 0 || ::chmod(path.c_str(), mode) != 0)
    return fail(msg::hostd::set_owner_failed(path, io::errno_text(errno)));
  return {};
}

/// Drops root privileges permanently, for this process and its children.
Status drop_privileges(const passwd& user) {
  const auto* group = ::getgrnam(admin_group);
  const auto gid = group != nullptr ? group->gr_gid : user.pw_gid;
  if (::initgroups(user.pw_name, gid) != 0 || ::setresgid(gid, gid, gid) != 0 ||
      ::setresuid(user.pw_uid, user.pw_uid, user.pw_uid) != 0 || ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0)
    return fail(msg::hostd::drop_privileges_failed(user.pw_name, io::errno_text(errno)));
  return {};
}

/// glibc keeps freed memory for the process. This daemon frees much after its start and after a large request, and is
/// then idle for a long time.
io::Steady trim_heap_periodically(io::Loop& loop) {
  loop.post([] { ::malloc_trim(0); });
  return {loop, std::chrono::seconds(30), [] { ::malloc_trim(0); }};
}

hostd::DaemonServices daemon_services_of(io::Loop& loop, const io::Root& root, hostd::Host& host) {
  return {loop,
          root,
          host.shared_data().own_name(),
          host.accounts(),
          host.login_limiter(),
          [&host]() -> const hostd::SharedStore& { return host.shared_data().store(); },
          [&host](const std::string& name, nlohmann::json value) { host.shared_data().write(name, std::move(value)); },
          [&host](const auto& done) { host.read_history(done); },
          [&host](const std::string& user, const std::string& operation, const nlohmann::json& args, const auto& done) {
            host.execute(operation, args,
                         {[](const std::string&) {},
                          [done](const hostd::Reply& reply) { done(reply.status, reply.body); },
                          {},
                          {.user = user}});
          },
          host.shared_data().own_key(),
          [&host](const auto& done) { host.replicator().sync_once([done](const auto&) { done(); }); }};
}

/// Runs the network process.
int run_network_process(const hostd::HostSettings& settings) {
  ::umask(077);
  io::Loop loop;
  const auto heap_trimmer = trim_heap_periodically(loop);
  io::ServiceNotifier notifier(loop);
  auto host = hostd::Host::make(loop, settings);
  if (!host) return log_failure(host.error());
  if (auto listening = (*host)->listen(); !listening) return log_failure(listening.error());
  hostd::WebUi ui(daemon_services_of(loop, settings.root, **host));
  hostd::metrics::Service metrics(daemon_services_of(loop, settings.root, **host), **host);
  (*host)->handlers().assert_complete(hostd::Process::network);
  hostd::pcsd::PcsdHandler pcsd(
      daemon_services_of(loop, settings.root, **host),
      [&helper_client = (*host)->helper()](const std::string& operation, const nlohmann::json& args, const auto& done) {
        helper_client.send(operation, args, {{}, done});
      });
  const auto handle = [&](const io::HttpRequest& request, const io::HttpExchange& exchange) {
    (*host)->replicator().after_initial_sync([&, request, exchange] {
      if (hostd::pcsd::is_pcsd_path(request.target))
        return pcsd.handle(request, [exchange](io::HttpResponse answer) { exchange.answer(std::move(answer)); });
      ui.handle(request, exchange);
    });
  };
  (*host)->serve_web(io::make_http_service(handle, ui.limits()));
  loop.on_signals({SIGTERM, SIGINT}, [&](int) { loop.stop(); });
  const auto where = msg::hostd::listening((*host)->shared_data().own_name(), (*host)->server().port());
  log::write(Level::notice, where);
  notifier.status(where.text());
  notifier.ready();
  loop.run();
  notifier.stopping();
  return 0;
}

/// Runs the network process as a child of the helper. `helper_ready` is a pipe that the helper closes once it is
/// listening.
int run_network_child(pid_t helper, const io::Fd& helper_ready, const hostd::HostSettings& settings,
                      const passwd& user) {
  if (auto done = drop_privileges(user); !done) return log_failure(done.error());
  // The kernel clears this setting when the user ID changes, so it must follow drop_privileges(). The helper may have
  // exited before the setting took effect, which the next line detects.
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != helper) return 1;
  char byte = 0;
  while (::read(helper_ready.get(), &byte, 1) < 0 && errno == EINTR) continue;
  return run_network_process(settings);
}

/// Runs the helper as its own systemd unit.
///
/// After an upgrade, a daemon of an earlier release can still run both processes and hold the socket. Starting this
/// unit must not disturb that daemon, so the helper retries until a restart has stopped it.
int run_helper_unit(const io::Root& root, const passwd& user) {
  ::umask(022);
  io::Loop loop;
  const auto heap_trimmer = trim_heap_periodically(loop);
  io::ServiceNotifier notifier(loop);
  io::Timer retry_timer(loop);
  hostd::Helper helper(loop, root, user.pw_uid);
  loop.on_signals({SIGTERM, SIGINT}, [&](int) { loop.stop(); });
  int code = 0;
  const std::function<void()> begin = [&] {
    const auto listening = helper.listen();
    if (!listening && listening.error().kind != ErrorKind::exists) {
      code = log_failure(listening.error());
      return loop.stop();
    }
    notifier.status(listening ? std::string() : msg::hostd::helper_waiting().text());
    notifier.ready();  // report readiness first, because finishing an interrupted setup can take long
    if (listening) return helper.start();
    retry_timer.after(500ms, begin);
  };
  loop.post(begin);
  loop.run();
  return code;
}

/// Runs the helper as the parent of the network process `network_pid`, which waits until `ready_pipe` is closed. If
/// either process exits, the other exits too.
int run_helper_parent(const io::Root& root, const passwd& user, pid_t network_pid, io::Fd ready_pipe) {
  ::umask(022);
  io::Loop loop;
  const auto heap_trimmer = trim_heap_periodically(loop);
  hostd::Helper helper(loop, root, user.pw_uid);
  int code = 0;
  const auto end = [&](int exit) {
    code = exit;
    loop.stop();
  };
  loop.on_signals({SIGTERM, SIGINT}, [&](int) { end(0); });
  const auto reap_child = [&] {
    if (network_pid == 0 || ::waitpid(network_pid, nullptr, WNOHANG) != network_pid) return;
    network_pid = 0;
    end(1);
  };
  loop.on_signals({SIGCHLD}, [&](int) { reap_child(); });
  loop.post(reap_child);  // the child may have exited before the signal handler was installed
  const auto listening = helper.listen();
  ready_pipe.reset();
  if (!listening) {
    code = log_failure(listening.error());
  } else {
    helper.start();
    loop.run();
  }
  if (network_pid != 0) {
    ::kill(network_pid, SIGTERM);
    ::waitpid(network_pid, nullptr, 0);
  }
  return code;
}

int run_both(const hostd::HostSettings& settings, const passwd& user) {
  const auto helper_pid = ::getpid();
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0)
    return log_failure(Error{msg::hostd::create_pipe_failed(io::errno_text(errno)), ErrorKind::failed});
  io::Fd reading(ends[0]), writing(ends[1]);
  const auto child = ::fork();
  if (child < 0) return log_failure(Error{msg::cli::fork_failed(io::errno_text(errno)), ErrorKind::failed});
  if (child != 0) return run_helper_parent(settings.root, user, child, std::move(writing));
  writing.reset();
  return run_network_child(helper_pid, reading, settings, user);
}

/// `process` selects the process to run: `helper`, `network`, or empty for both.
int run(const hostd::HostSettings& settings, const std::string& process) {
  log::LogConfig config;
  config.name = "relevo-hostd";
  (void)log::init(config);
  std::signal(SIGPIPE, SIG_IGN);
  const auto* found = ::getpwnam(service_user);
  const bool is_user = found != nullptr && ::geteuid() == found->pw_uid;
  if (process == "network" && is_user) return run_network_process(settings);  // systemd has created the directories
  if (::geteuid() != 0) return log_failure(Error{msg::hostd::root_required(), ErrorKind::permission});
  if (found == nullptr) return log_failure(Error{msg::hostd::service_user_missing(service_user), ErrorKind::not_found});
  const auto user = *found;
  const auto& root = settings.root;
  if (auto made = io::make_directories(root.run_dir(), 0755); !made) return log_failure(made.error());
  if (process == "helper") return run_helper_unit(root, user);
  for (const auto& [path, mode] :
       {std::pair{root.hostd_dir(), mode_t{0700}}, std::pair{root.hostd_run_dir(), mode_t{0755}}})
    if (auto given = make_owned_directory(path, user, mode); !given) return log_failure(given.error());
  if (process.empty()) return run_both(settings, user);
  if (auto done = drop_privileges(user); !done) return log_failure(done.error());
  return run_network_process(settings);
}

}  // namespace

int main(int argc, char** argv) {
  std::string root, listen, account, client_address, process;
  std::optional<std::uint16_t> port;
  bool with_password = false, print_key = false;
  args::OptionGroup options;
  options.text("--root", "DIR", "Use DIR as the root directory (default: RELEVO_ROOT, or /)", root);
  options.text("--listen", "ADDRESS", "Listen on this IP address (default: from hostd.conf, or all addresses)", listen);
  options.port("--port", "Listen on this TCP port (default: from hostd.conf, or 2224)", port);
  options.version(relevo::version_line("relevo-hostd"));
  options.flag("--key", "Print the key fingerprint that 'relevo host auth' shows for this host, and exit", print_key);
  options.choice("--half", "", {"helper", "network"}, process);  // for the systemd units
  options.text("--account", "USER", "", account);                // for verify_account(), as are the next two
  options.flag("--password", "", with_password);
  options.text("--from", "ADDRESS", "", client_address);
  args::DaemonOptions command_line("relevo-hostd", "Serve the web UI and run cluster commands across hosts.",
                                   std::move(options));
  if (const auto ended = command_line.parse(argc, argv)) {
    fmt::print(ended->code == 0 ? stdout : stderr, "{}", ended->text);
    return ended->code;
  }
  if (!account.empty()) return hostd::account_main(account, with_password, client_address);
  if (sodium_init() < 0) return log_failure(Error{msg::hostd::libsodium_init_failed(), ErrorKind::failed});
  if (print_key) {
    const auto file = io::find_root(root).hostd_dir() + "/identity";
    // Identity::load() would create a missing key as root, and the network process could not read that file.
    if (!io::file_exists(file)) return log_failure(Error{msg::hostd::host_key_missing(), ErrorKind::not_found});
    const auto identity = hostd::Identity::load(file);
    if (!identity) return log_failure(identity.error());
    print_line(hostd::fingerprint(identity->key()));
    return 0;
  }
  std::array<char, 256> name{};
  ::gethostname(name.data(), name.size() - 1);
  const auto configured = hostd::read_settings(io::find_root(root));
  if (!configured) return log_failure(configured.error());
  auto address = listen.empty() ? configured->bind.value_or(Address{}) : parse_ip(listen);
  if (!address) return log_failure(Error{msg::hostd::listen_address_invalid(listen), ErrorKind::invalid});
  address->port = port.value_or(configured->port);
  return run({io::find_root(root), name.data(), *address}, process);
}
