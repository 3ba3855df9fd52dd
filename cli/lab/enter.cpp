// Entering a host. A forked child joins, forks once more into the PID namespace, and the code travels back.
#include "cli/lab/enter.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>

#include "cli/lab/guest_files.hpp"
#include "cli/lab/host_devices.hpp"
#include "cli/lab/verb.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/support/self.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/lab.hpp"

namespace relevo::cli::lab {
namespace {

volatile pid_t forward_to = 0;  // the child that a signal to `exec` is meant for

void forward(int signal) {
  if (forward_to > 0) ::kill(forward_to, signal);
}

/// Ctrl-C reaches the command by the terminal itself; TERM and HUP sent to us alone are passed on.
void forward_signals(pid_t child) {
  forward_to = child;
  struct sigaction action{};
  action.sa_handler = forward;
  for (const int signal : {SIGTERM, SIGHUP}) ::sigaction(signal, &action, nullptr);
  action.sa_handler = SIG_IGN;
  for (const int signal : {SIGINT, SIGQUIT}) ::sigaction(signal, &action, nullptr);
}

void set_environment() {
  const char* path = std::getenv("PATH");
  const auto value = fmt::format("{}:{}:{}:{}", guest_programs, bin_dir(), compat_dir(),
                                 path ? path : "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  ::setenv("PATH", value.c_str(), 1);
  ::unsetenv("RELEVO_ROOT");
  ::setenv("HOME", "/root", 1);
}

[[noreturn]] void run_command(const std::vector<std::string>& command, const std::string& folder) {
  set_environment();
  if (::chdir(folder.c_str()) != 0 && ::chdir("/") != 0) ::_exit(127);
  const int error =
      io::exec_program({.path = command[0], .search_path = true, .arguments = {command.begin() + 1, command.end()}});
  print_error({msg::general::context(command[0], io::errno_text(error)), ErrorKind::failed});
  ::_exit(error == ENOENT ? 127 : 126);
}

std::string current_folder() {
  std::array<char, 4096> buffer{};
  return ::getcwd(buffer.data(), buffer.size()) ? std::string(buffer.data()) : std::string("/");
}

}  // namespace

Status join_host(const Machine& machine) {
  // All are opened first: after the mount namespace is joined, /proc is the host's own.
  struct Wanted {
    const char* name;
    int flag;
  };
  constexpr std::array<Wanted, 5> kinds = {{{"ipc", CLONE_NEWIPC},
                                            {"uts", CLONE_NEWUTS},
                                            {"net", CLONE_NEWNET},
                                            {"pid", CLONE_NEWPID},
                                            {"mnt", CLONE_NEWNS}}};
  std::array<io::Fd, 5> fds;
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    const auto path = fmt::format("/proc/{}/ns/{}", machine.init.pid, kinds[i].name);
    fds[i] = io::Fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (!fds[i].valid()) return fail(msg::general::context(path, io::errno_text(errno)));
  }
  if (!is_alive(machine.init)) return fail(ErrorKind::not_found, msg::lab::host_just_stopped());
  for (std::size_t i = 0; i < kinds.size(); ++i)
    if (::setns(fds[i].get(), kinds[i].flag) != 0)
      return fail(msg::lab::host_namespace_failed(kinds[i].name, io::errno_text(errno)));
  return forbid_module_loading();
}

Result<pid_t> fork_in(const Lab& lab, const Host& host, const std::function<int()>& body) {
  const auto machine = machine_of(lab, host);
  if (!machine) return fail(ErrorKind::not_found, msg::lab::host_off(host.name, lab.name));
  const auto outer = ::fork();
  if (outer < 0) return fail(msg::cli::fork_failed(io::errno_text(errno)));
  if (outer > 0) return outer;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (auto joined = join_host(*machine); !joined) ::_exit(print_error(joined.error()));
  const auto inner = ::fork();
  if (inner < 0) ::_exit(exit_failed);
  if (inner == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    ::_exit(body());
  }
  forward_signals(inner);
  ::_exit(io::wait_for_exit(inner));
}

Result<int> exec_in(const Lab& lab, const Host& host, const std::vector<std::string>& command) {
  const auto folder = current_folder();
  const auto child = fork_in(lab, host, [&]() -> int { run_command(command, folder); });
  if (!child) return pass(child.error());
  forward_signals(*child);
  return io::wait_for_exit(*child);
}

Result<Captured> capture_in(const Lab& lab, const Host& host, const std::vector<std::string>& command,
                            std::chrono::milliseconds limit) {
  std::array<int, 2> pipe{};
  if (::pipe2(pipe.data(), O_CLOEXEC) != 0) return fail(msg::lab::pipe_failed(io::errno_text(errno)));
  const io::Fd reader(pipe[0]);
  io::Fd writer(pipe[1]);
  const auto child = fork_in(lab, host, [&]() -> int {
    const int null = ::open("/dev/null", O_RDONLY);
    ::dup2(null, 0);
    ::dup2(writer.get(), 1);
    ::dup2(writer.get(), 2);
    run_command(command, "/");
  });
  if (!child) return pass(child.error());
  writer.reset();
  Captured captured;
  const auto end = std::chrono::steady_clock::now() + limit;
  std::array<char, 4096> buffer{};
  while (true) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(end - std::chrono::steady_clock::now());
    pollfd ready{reader.get(), POLLIN, 0};
    const int polled = left.count() <= 0 ? 0 : ::poll(&ready, 1, static_cast<int>(left.count()));
    if (polled < 0) continue;  // a signal: the time limit still holds
    if (polled == 0) {
      ::kill(*child, SIGKILL);
      io::wait_for_exit(*child);
      return fail(ErrorKind::timeout, msg::lab::command_timed_out(command[0], host.name, limit.count()));
    }
    const auto n = ::read(reader.get(), buffer.data(), buffer.size());
    if (n <= 0) break;
    captured.out.append(buffer.data(), static_cast<std::size_t>(n));
  }
  captured.exit_code = io::wait_for_exit(*child);
  return captured;
}

int exec_main(const std::vector<std::string>& args) {
  // Both `exec NODE -- CMD` and `exec NODE CMD`: what follows the host's name is never taken for our own options,
  // except --name before the two dashes.
  const auto dashes = std::find(args.begin(), args.end(), "--");
  const Usage usage("NODE -- CMD [ARG...]", 0, any_number,
                    "Run a command on a lab host, and exit with the status of that command.\n\n"
                    "Example:\n"
                    "  relevo lab exec nodo1 -- relevo status",
                    {name_option}, exit_usage, dashes == args.end() ? 1 : any_number);
  const auto run = [&](const Arguments& parsed) {
    auto words = parsed.words();
    if (dashes != args.end()) words.insert(words.end(), dashes + 1, args.end());
    if (words.size() < 2) return print_usage_error(msg::lab::exec_arguments_missing());
    const auto lab = check_rights().and_then([&] { return load(lab_name(parsed)); });
    const auto host = lab ? find_host(*lab, words.front()) : pass(lab.error());
    const auto code = host ? exec_in(*lab, *host, {words.begin() + 1, words.end()}) : pass(host.error());
    return code ? *code : print_error(code.error());
  };
  return run_with_usage("relevo lab exec", usage, run, {args.begin(), dashes});
}

}  // namespace relevo::cli::lab
