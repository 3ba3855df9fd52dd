// Creates processes with posix_spawn(), which copies no page tables and reports a failed exec to the caller.
#include "common/io/program.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <string_view>

#include "common/io/fd.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace {

/// The argv and envp arrays for a program.
class ExecArrays {
 public:
  explicit ExecArrays(const Program& program) : arguments_{program.name.empty() ? program.path : program.name} {
    arguments_.insert(arguments_.end(), program.arguments.begin(), program.arguments.end());
    if (program.inherit_environment) {
      for (char** entry = environ; entry != nullptr && *entry != nullptr; ++entry) {
        const std::string_view variable(*entry);
        if (!program.environment.contains(std::string(variable.substr(0, variable.find('=')))))
          variables_.emplace_back(variable);
      }
    }
    for (const auto& [name, value] : program.environment) variables_.emplace_back(name).append("=").append(value);
    argv_ = pointers_to(arguments_);
    envp_ = pointers_to(variables_);
  }
  ExecArrays(const ExecArrays&) = delete;
  ExecArrays& operator=(const ExecArrays&) = delete;

  [[nodiscard]] char* const* argv() const { return argv_.data(); }
  [[nodiscard]] char* const* envp() const { return envp_.data(); }

 private:
  static std::vector<char*> pointers_to(std::vector<std::string>& strings) {
    std::vector<char*> pointers;
    pointers.reserve(strings.size() + 1);
    for (auto& text : strings) pointers.push_back(text.data());
    pointers.push_back(nullptr);
    return pointers;
  }

  std::vector<std::string> arguments_, variables_;
  std::vector<char*> argv_, envp_;
};

/// A prepared call of posix_spawn().
class SpawnCall {
 public:
  SpawnCall(const Program& program, const ProcessSetup& setup) : program_(program), arrays_(program) {
    posix_spawnattr_init(&attributes_);
    posix_spawn_file_actions_init(&actions_);
    set_attributes(setup);
    set_descriptors(setup);
    if (!setup.directory.empty()) posix_spawn_file_actions_addchdir_np(&actions_, setup.directory.c_str());
  }
  ~SpawnCall() {
    posix_spawnattr_destroy(&attributes_);
    posix_spawn_file_actions_destroy(&actions_);
  }
  SpawnCall(const SpawnCall&) = delete;
  SpawnCall& operator=(const SpawnCall&) = delete;

  /// Starts the process and stores its pid. Returns 0 or an errno value.
  int run(pid_t& pid) const {
    const char* const path = program_.path.c_str();
    return program_.search_path ? ::posix_spawnp(&pid, path, &actions_, &attributes_, arrays_.argv(), arrays_.envp())
                                : ::posix_spawn(&pid, path, &actions_, &attributes_, arrays_.argv(), arrays_.envp());
  }

 private:
  void set_attributes(const ProcessSetup& setup) {
    int flags = 0;
    sigset_t signals;
    if (setup.signals != SignalState::inherited) {
      sigemptyset(&signals);
      posix_spawnattr_setsigmask(&attributes_, &signals);
      flags |= POSIX_SPAWN_SETSIGMASK;
    }
    if (setup.signals == SignalState::reset) {
      sigfillset(&signals);
      posix_spawnattr_setsigdefault(&attributes_, &signals);
      flags |= POSIX_SPAWN_SETSIGDEF;
    }
    // The default group ID of the attributes is 0, which selects the pid of the new process.
    if (setup.group == ProcessGroup::new_group) flags |= POSIX_SPAWN_SETPGROUP;
    if (setup.group == ProcessGroup::new_session) flags |= POSIX_SPAWN_SETSID;
    posix_spawnattr_setflags(&attributes_, static_cast<short>(flags));
  }

  void set_descriptors(const ProcessSetup& setup) {
    int target = 0;
    for (const int source : setup.descriptors) {
      if (source >= 0) posix_spawn_file_actions_adddup2(&actions_, source, target);
      ++target;
    }
    // Open /dev/null after the copies. If the caller's standard streams are closed, a source can have a number below 3.
    target = 0;
    for (const int source : setup.descriptors) {
      if (source == null_device)
        posix_spawn_file_actions_addopen(&actions_, target, "/dev/null", target == STDIN_FILENO ? O_RDONLY : O_RDWR, 0);
      ++target;
    }
    if (setup.close_other_descriptors) posix_spawn_file_actions_addclosefrom_np(&actions_, target);
  }

  const Program& program_;
  ExecArrays arrays_;
  posix_spawnattr_t attributes_{};
  posix_spawn_file_actions_t actions_{};
};

tl::unexpected<Error> start_failure(const Program& program, int error) {
  const auto kind = error == ENOENT                      ? ErrorKind::not_found
                    : error == EACCES || error == EPERM  ? ErrorKind::permission
                    : error == ENOEXEC                   ? ErrorKind::unsupported
                    : error == EAGAIN || error == ENOMEM ? ErrorKind::try_again
                                                         : ErrorKind::failed;
  return fail(kind, msg::io::run_failed(program.path, errno_text(error)));
}

}  // namespace

Result<pid_t> start_program(const Program& program, const ProcessSetup& setup) {
  pid_t pid = -1;
  if (const int error = SpawnCall(program, setup).run(pid); error != 0) return start_failure(program, error);
  return pid;
}

Status start_detached(const Program& program, const ProcessSetup& setup) {
  const SpawnCall call(program, setup);
  // An intermediate process creates the session and exits, so that init adopts the program. Its exit code is the errno
  // value of the start.
  const pid_t intermediate = ::fork();
  if (intermediate < 0) return start_failure(program, errno);
  if (intermediate == 0) {
    ::setsid();
    pid_t pid = -1;
    ::_exit(call.run(pid));
  }
  // The status stays 0 if the caller ignores SIGCHLD. A failed start is then not detected.
  int status = 0;
  while (::waitpid(intermediate, &status, 0) < 0 && errno == EINTR) continue;
  if (WIFEXITED(status) && WEXITSTATUS(status) != 0) return start_failure(program, WEXITSTATUS(status));
  return {};
}

Result<int> run_interactive(const Program& program) {
  const auto child = start_program(program);
  if (!child) return pass(child.error());
  return wait_for_exit(*child);
}

int wait_for_exit(pid_t child) {
  int status = 0;
  while (::waitpid(child, &status, 0) < 0)
    if (errno != EINTR) return 1;
  return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

int exec_program(const Program& program) {
  const ExecArrays arrays(program);
  if (program.search_path)
    ::execvpe(program.path.c_str(), arrays.argv(), arrays.envp());
  else
    ::execve(program.path.c_str(), arrays.argv(), arrays.envp());
  return errno;
}

}  // namespace relevo::io
