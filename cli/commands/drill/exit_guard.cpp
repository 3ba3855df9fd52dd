// The child waits for the end of a pipe, which the kernel closes when the parent dies.
#include "cli/commands/drill/exit_guard.hpp"

#include <fcntl.h>
#include <sys/wait.h>

#include <array>
#include <cerrno>
#include <csignal>

#include "common/message/codes/cli.hpp"

namespace relevo::cli::drill {

Status ExitGuard::arm(const std::function<void()>& cleanup) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return fail(msg::cli::fork_failed(io::errno_text(errno)));
  const io::Fd reading(ends[0]);
  pipe_.reset(ends[1]);
  child_ = ::fork();
  if (child_ < 0) return fail(msg::cli::fork_failed(io::errno_text(errno)));
  if (child_ > 0) return {};
  // The signal that ends the parent is often sent to its whole process group or service.
  ::setsid();
  for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGPIPE}) std::signal(number, SIG_IGN);
  pipe_.reset();
  for (char byte = 0; ::read(reading.get(), &byte, 1) < 0 && errno == EINTR;) continue;
  cleanup();
  ::_exit(0);
}

ExitGuard::~ExitGuard() {
  if (child_ <= 0) return;
  ::kill(child_, SIGKILL);
  ::waitpid(child_, nullptr, 0);
}

}  // namespace relevo::cli::drill
