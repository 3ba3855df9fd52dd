// Starts child processes whose output is captured, and reads, signals and reaps them.
#include "common/io/spawn.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <csignal>

#include "common/io/program.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace {

struct Pipe {
  Fd read;
  Fd write;
};

/// Moves a descriptor out of 0..2, where it lands in a process that was started with those closed.
void move_up(Fd& fd) {
  if (fd.get() <= 2) fd.reset(::fcntl(fd.get(), F_DUPFD_CLOEXEC, 3));
}

Result<Pipe> make_pipe() {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return fail(msg::io::create_pipe_failed(errno_text(errno)));
  Pipe pipe{Fd(ends[0]), Fd(ends[1])};
  move_up(pipe.read);
  move_up(pipe.write);
  if (!pipe.read.valid() || !pipe.write.valid()) return fail(msg::io::create_pipe_failed(errno_text(errno)));
  // Only our end is non-blocking: the flag lives on the open file, and agents expect a blocking one.
  ::fcntl(pipe.read.get(), F_SETFL, O_NONBLOCK);
  return pipe;
}

}  // namespace

Result<Fd> input_file(std::string_view input) {
  Fd fd(::memfd_create("input", MFD_CLOEXEC));
  if (!fd.valid()) return fail(msg::io::create_memory_file_failed(errno_text(errno)));
  std::size_t at = 0;
  while (at < input.size()) {
    const auto n = ::write(fd.get(), input.data() + at, input.size() - at);
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return fail(msg::io::pass_input_failed(errno_text(errno)));
    at += static_cast<std::size_t>(n);
  }
  if (::lseek(fd.get(), 0, SEEK_SET) != 0) return fail(msg::io::pass_input_failed(errno_text(errno)));
  return fd;
}

Result<Spawned> spawn(const ChildSpec& spec, int input) {
  auto out = make_pipe();
  if (!out) return pass(out.error());
  auto err = make_pipe();
  if (!err) return pass(err.error());
  const auto pid = start_program({.path = spec.program,
                                  .arguments = spec.arguments,
                                  .inherit_environment = false,
                                  .environment = spec.environment},
                                 {.descriptors = {input >= 0 ? input : null_device, out->write.get(), err->write.get()},
                                  .close_other_descriptors = true,
                                  .group = ProcessGroup::new_group,
                                  .signals = SignalState::reset});
  // ChildResult::error_kind distinguishes only the faults of the program file.
  if (!pid) return pid.error().kind == ErrorKind::try_again ? fail(pid.error().reason) : pass(pid.error());
  Spawned child;
  child.pid = *pid;
  child.pidfd.reset(static_cast<int>(::syscall(SYS_pidfd_open, child.pid, 0)));
  if (!child.pidfd.valid()) {
    const int why = errno;
    signal_group(child.pid, SIGKILL);
    ::waitpid(child.pid, nullptr, 0);
    return fail(msg::io::watch_process_failed(spec.program, errno_text(why)));
  }
  child.out = std::move(out->read);
  child.err = std::move(err->read);
  return child;
}

bool drain(int fd, std::string& into, std::size_t limit) {
  char piece[8192];
  // Bounded, so that a child that writes without end cannot hold the loop.
  for (int turn = 0; turn < 32; ++turn) {
    const auto n = ::read(fd, piece, sizeof piece);
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return errno != EAGAIN;
    if (n == 0) return true;
    const std::size_t room = limit - std::min(limit, into.size());
    into.append(piece, std::min(static_cast<std::size_t>(n), room));
  }
  return false;
}

void signal_group(pid_t leader, int signal) {
  if (leader > 1) ::kill(-leader, signal);
}

bool has_ended(const Spawned& child) {
  siginfo_t end{};
  return ::waitid(P_PID, static_cast<id_t>(child.pid), &end, WEXITED | WNOHANG | WNOWAIT) != 0 ||
         end.si_pid == child.pid;
}

void reap(const Spawned& child, ChildResult& result) {
  int status = 0;
  pid_t got = 0;
  do {
    got = ::waitpid(child.pid, &status, 0);
  } while (got < 0 && errno == EINTR);
  if (got != child.pid) {
    result.error = msg::io::wait_failed(child.pid, errno_text(errno));
  } else if (WIFEXITED(status)) {
    result.exit_code = WEXITSTATUS(status);
  } else if (WIFSIGNALED(status)) {
    result.signal = WTERMSIG(status);
  }
}

}  // namespace relevo::io
