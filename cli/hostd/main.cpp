// The entry point of relevo-hostd, which runs as two processes: a helper with root privileges and an unprivileged
// network process. Under systemd, each has its own unit. Otherwise the program forks the network process and becomes
// the helper.
#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sodium.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <csignal>
#include <functional>
#include <optional>

#include "cli/hostd/account.hpp"
#include "cli/hostd/compat/door.hpp"
#include "cli/hostd/helper.hpp"
#include "cli/hostd/host.hpp"
#include "cli/hostd/settings/settings.hpp"
#include "cli/hostd/site.hpp"
#include "cli/support/output.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/notify.hpp"
#include "common/log/log.hpp"

namespace {

using namespace relevo;
using namespace relevo::cli;

constexpr const char* own_user = "relevo-hostd";
constexpr const char* admin_group = "haclient";

int refuse(const Error& error) {
  log::write(Level::error, error.message);
  return 1;
}

/// Creates a directory, and makes `user` its owner.
Status give_folder(const std::string& path, const passwd& user, mode_t mode) {
  if (auto made = io::make_directories(path, mode); !made) return made;
  if (::chown(path.c_str(), user.pw_uid, user.pw_gid) != 0 || ::chmod(path.c_str(), mode) != 0)
    return fail("{}: {}", path, io::errno_text(errno));
  return {};
}

/// Drops root privileges permanently, for this process and its children.
Status become(const passwd& user) {
  const auto* group = ::getgrnam(admin_group);
  const auto gid = group != nullptr ? group->gr_gid : user.pw_gid;
  if (::initgroups(user.pw_name, gid) != 0 || ::setresgid(gid, gid, gid) != 0 ||
      ::setresuid(user.pw_uid, user.pw_uid, user.pw_uid) != 0 || ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0)
    return fail("becoming the user {}: {}", user.pw_name, io::errno_text(errno));
  return {};
}

hostd::SiteSurroundings surroundings_of(io::Loop& loop, const io::Root& root, hostd::Host& host) {
  return {loop,
          root,
          host.own_name(),
          host,
          host.attempts(),
          [&host]() -> const hostd::Book& { return host.book(); },
          [&host](const std::string& name, nlohmann::json value) { host.write(name, std::move(value)); },
          [&host](const auto& done) { host.read_history(done); },
          [&host](const std::string&, const std::string& what, const nlohmann::json& words, const auto& done) {
            host.carry_out(
                what, words,
                {[](const std::string&) {}, [done](const hostd::Reply& reply) { done(reply.status, reply.answer); }});
          }};
}

/// Runs the network process.
int meet_network(const hostd::HostSettings& settings) {
  ::umask(077);
  io::Loop loop;
  io::ServiceNotifier manager(loop);
  auto host = hostd::Host::make(loop, settings);
  if (!host) return refuse(host.error());
  if (auto listening = (*host)->listen(); !listening) return refuse(listening.error());
  hostd::Site site(surroundings_of(loop, settings.root, **host));
  hostd::compat::Door old_clients(
      surroundings_of(loop, settings.root, **host),
      [&hands = (*host)->hands()](const std::string& what, const nlohmann::json& words, const auto& done) {
        hands.ask(what, words, {{}, done});
      });
  const auto handle = [&](const io::HttpRequest& request, const io::HttpExchange& exchange) {
    (*host)->when_caught_up([&, request, exchange] {
      if (hostd::compat::is_for_door(request.target))
        return old_clients.handle(request, [exchange](io::HttpResponse answer) { exchange.answer(std::move(answer)); });
      site.handle(request, exchange);
    });
  };
  (*host)->serve_web(io::make_web_door(handle, site.limits()));
  loop.on_signals({SIGTERM, SIGINT}, [&](int) { loop.stop(); });
  const auto where = fmt::format("{} listens on port {}", (*host)->own_name(), (*host)->server().port());
  log::write(Level::notice, where);
  manager.status(where);
  manager.ready();
  loop.run();
  manager.stopping();
  return 0;
}

/// Runs the network process as a child of the helper. `helping` is a pipe that the helper closes once it is listening.
int meet_network_beside(pid_t helper, const io::Fd& helping, const hostd::HostSettings& settings, const passwd& user) {
  if (auto done = become(user); !done) return refuse(done.error());
  // The kernel clears this setting when the user ID changes, so it must follow become(). The helper may have exited
  // before the setting took effect, which the next line detects.
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != helper) return 1;
  char nothing = 0;
  while (::read(helping.get(), &nothing, 1) < 0 && errno == EINTR) continue;
  return meet_network(settings);
}

/// Runs the helper as its own systemd unit.
///
/// After an upgrade, a daemon of an earlier release can still run both processes and hold the socket. Starting this
/// unit must not disturb that daemon, so the helper retries until a restart has stopped it.
int help_alone(const io::Root& root, const passwd& user) {
  ::umask(022);
  io::Loop loop;
  io::ServiceNotifier manager(loop);
  io::Timer again(loop);
  hostd::Helper helper(loop, root, user.pw_uid);
  loop.on_signals({SIGTERM, SIGINT}, [&](int) { loop.stop(); });
  int code = 0;
  const std::function<void()> begin = [&] {
    const auto listening = helper.listen();
    if (!listening && listening.error().kind != ErrorKind::exists) {
      code = refuse(listening.error());
      return loop.stop();
    }
    manager.status(listening ? "" : "waits: the relevo-hostd from before an update does this until it is restarted");
    manager.ready();  // report readiness first, because finishing an interrupted setup can take long
    if (listening) return helper.begin();
    again.after(500ms, begin);
  };
  loop.post(begin);
  loop.run();
  return code;
}

/// Runs the helper as the parent of the network process `other`, which waits until `listens` is closed. If either
/// process exits, the other exits too.
int help(const io::Root& root, const passwd& user, pid_t other, io::Fd listens) {
  ::umask(022);
  io::Loop loop;
  hostd::Helper helper(loop, root, user.pw_uid);
  int code = 0;
  const auto end = [&](int exit) {
    code = exit;
    loop.stop();
  };
  loop.on_signals({SIGTERM, SIGINT}, [&](int) { end(0); });
  const auto look_for_end = [&] {
    if (other == 0 || ::waitpid(other, nullptr, WNOHANG) != other) return;
    other = 0;
    end(1);
  };
  loop.on_signals({SIGCHLD}, [&](int) { look_for_end(); });
  loop.post(look_for_end);  // the child may have exited before the signal handler was installed
  const auto listening = helper.listen();
  listens.reset();
  if (!listening) {
    code = refuse(listening.error());
  } else {
    helper.begin();
    loop.run();
  }
  if (other != 0) {
    ::kill(other, SIGTERM);
    ::waitpid(other, nullptr, 0);
  }
  return code;
}

int run_both(const hostd::HostSettings& settings, const passwd& user) {
  const auto me = ::getpid();
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return refuse(Error{"a pipe: " + io::errno_text(errno), ErrorKind::failed});
  io::Fd reading(ends[0]), writing(ends[1]);
  const auto child = ::fork();
  if (child < 0) return refuse(Error{"fork: " + io::errno_text(errno), ErrorKind::failed});
  if (child != 0) return help(settings.root, user, child, std::move(writing));
  writing.reset();
  return meet_network_beside(me, reading, settings, user);
}

/// `half` selects the process to run: `helper`, `network`, or empty for both.
int run(const hostd::HostSettings& settings, const std::string& half) {
  log::LogConfig config;
  config.name = "relevo-hostd";
  (void)log::init(config);
  std::signal(SIGPIPE, SIG_IGN);
  const auto* found = ::getpwnam(own_user);
  const bool is_user = found != nullptr && ::geteuid() == found->pw_uid;
  if (half == "network" && is_user) return meet_network(settings);  // systemd has created the directories
  if (::geteuid() != 0)
    return refuse(Error{"relevo-hostd is started by root, and gives most of its rights away", ErrorKind::permission});
  if (found == nullptr)
    return refuse(Error{fmt::format("there is no user {}: 'useradd --system --shell /usr/sbin/nologin {}' makes it",
                                    own_user, own_user),
                        ErrorKind::not_found});
  const auto user = *found;
  const auto& root = settings.root;
  if (auto made = io::make_directories(root.run_dir(), 0755); !made) return refuse(made.error());
  if (half == "helper") return help_alone(root, user);
  for (const auto& [path, mode] :
       {std::pair{root.hostd_dir(), mode_t{0700}}, std::pair{root.hostd_run_dir(), mode_t{0755}}})
    if (auto given = give_folder(path, user, mode); !given) return refuse(given.error());
  if (half.empty()) return run_both(settings, user);
  if (auto done = become(user); !done) return refuse(done.error());
  return meet_network(settings);
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Administration of several hosts, and the cluster's web page.", "relevo-hostd");
  std::string root, listen, account, client_address, half;
  std::optional<std::uint16_t> port;
  bool with_password = false, shows_key = false;
  app.add_option("--root", root, "directory that stands for / (default: RELEVO_ROOT, else the machine's own)");
  app.add_option("--listen", listen, "IP address to listen on (default: as /etc/relevo/hostd.conf says, else all)");
  app.add_option("--port", port, "TCP port (default: as that file says, else 2224)");
  app.set_version_flag("--version", "relevo-hostd " RELEVO_VERSION);
  app.add_flag("--key", shows_key, "print the key that other hosts are shown at 'pcs host auth', and end");
  app.add_option("--half", half)->group("")->check(CLI::IsMember({"helper", "network"}));  // for the systemd units
  app.add_option("--account", account)->group("");                                         // for ask_account()
  app.add_flag("--password", with_password)->group("");
  app.add_option("--from", client_address)->group("");
  CLI11_PARSE(app, argc, argv);
  if (!account.empty()) return hostd::account_main(account, with_password, client_address);
  if (sodium_init() < 0) return refuse(Error{"libsodium cannot start", ErrorKind::failed});
  if (shows_key) {
    const auto file = io::find_root(root).hostd_dir() + "/identity";
    // Identity::load() would create a missing key as root, and the network process could not read that file.
    if (!io::file_exists(file))
      return refuse(Error{"this host has no key yet: relevo-hostd makes it when it starts for the first time",
                          ErrorKind::not_found});
    const auto identity = hostd::Identity::load(file);
    if (!identity) return refuse(identity.error());
    print_line(hostd::fingerprint(identity->key()));
    return 0;
  }
  std::array<char, 256> name{};
  ::gethostname(name.data(), name.size() - 1);
  const auto wanted = hostd::read_settings(io::find_root(root));
  if (!wanted) return refuse(wanted.error());
  auto address = listen.empty() ? wanted->bind.value_or(Address{}) : parse_ip(listen);
  if (!address) return refuse(Error{"--listen: '" + listen + "' is no IP address", ErrorKind::invalid});
  address->port = port.value_or(wanted->port);
  return run({io::find_root(root), name.data(), *address}, half);
}
