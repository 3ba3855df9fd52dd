// Starts other programs. Every program that Relevo runs is created by start_program(), in one of these forms:
//
//   asynchronous, with captured output and a timeout   Child::run() in child.hpp
//   blocking, with captured output and a timeout       run_and_wait() in child.hpp
//   blocking, on the caller's terminal                 run_interactive()
//   in the background, independent of the caller       start_detached()
//   in the background, reaped by the caller            start_program()
//
// exec_program() creates no process. It replaces the calling one.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::io {

/// An executable file with its arguments and environment.
struct Program {
  std::string path;
  bool search_path = false;  ///< search the caller's PATH if `path` has no slash
  std::string name{};        ///< argv[0]; the default is `path`
  std::vector<std::string> arguments{};
  bool inherit_environment = true;
  std::map<std::string, std::string> environment{};  ///< these variables replace inherited ones of the same name
};

/// Values for ProcessSetup::descriptors: keep the caller's descriptor of the same number, or open /dev/null.
inline constexpr int inherited_descriptor = -1, null_device = -2;

/// The process group and session of a new process.
enum class ProcessGroup : std::uint8_t {
  inherited,    ///< signals from the terminal reach the process
  new_group,    ///< the process leads a new group in the caller's session
  new_session,  ///< the process leads a new session, which has no terminal
};

/// The signal state of a new process. Signals that the caller handles always get their default action.
enum class SignalState : std::uint8_t {
  inherited,  ///< blocked signals stay blocked, and ignored signals stay ignored
  unblocked,  ///< no signal is blocked, but ignored signals stay ignored
  reset,      ///< no signal is blocked or ignored
};

/// The state in which a new process starts. By default, it inherits everything from the caller.
struct ProcessSetup {
  /// Element N is the caller's descriptor that becomes descriptor N. The descriptors are copied in ascending order.
  std::vector<int> descriptors{};
  bool close_other_descriptors = false;  ///< close all descriptors after those in `descriptors`
  std::string directory{};               ///< the working directory; empty to inherit it
  ProcessGroup group = ProcessGroup::inherited;
  SignalState signals = SignalState::inherited;
};

/// Starts a program as a child process, and returns its pid. The caller must reap the process.
///
/// Errors: not_found (the program or its interpreter), permission, unsupported (not an executable format),
/// try_again (the system lacks the memory or has reached the process limit), failed.
Result<pid_t> start_program(const Program& program, const ProcessSetup& setup = {});

/// Starts a program as a daemon. It runs in a new session that it does not lead, so it cannot acquire a terminal.
/// It is not a child of the caller. Errors: as for start_program().
Status start_detached(const Program& program, const ProcessSetup& setup);

/// Runs a program with the caller's standard streams and process group, and waits for it without a time limit.
/// Returns the result of wait_for_exit(). Errors: as for start_program().
Result<int> run_interactive(const Program& program);

/// Waits for a child process and reaps it. Returns its exit code, or 128 plus the number of the signal that killed it.
/// Returns 1 if the process is not a child of the caller.
int wait_for_exit(pid_t child);

/// Replaces the calling process with a program. It returns only on failure, with the errno value.
int exec_program(const Program& program);

}  // namespace relevo::io
