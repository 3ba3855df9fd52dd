// Starts the supervisor as a daemon. The double fork leaves it without a terminal and without a waiting parent.
#include "cli/supervisor/launch.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>

#include "cli/supervisor/running.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/cli.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::supervisor {

Status start_supervisor(const io::Root& root, bool stop_only) {
  for (const auto& directory : {root.run_dir(), root.log_dir()})
    if (auto made = io::make_directories(directory, 0755); !made) return made;
  const auto log = root.log_dir() + "/supervisor.log";
  const auto child = ::fork();
  if (child < 0) return fail(msg::cli::fork_failed(io::errno_text(errno)));
  if (child == 0) {
    ::setsid();
    if (::fork() != 0) ::_exit(0);
    const int null = ::open("/dev/null", O_RDWR);
    const int out = ::open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW, 0640);
    ::dup2(null, 0);
    for (const int fd : {1, 2}) ::dup2(out >= 0 ? out : null, fd);
    ::close_range(3, ~0U, 0);
    const auto& tool = io::installation().tool;
    ::execl(tool.c_str(), "relevo", "cluster", "supervise", "--root", root.prefix.c_str(),
            stop_only ? "--stop" : nullptr, nullptr);
    ::_exit(127);
  }
  while (::waitpid(child, nullptr, 0) < 0 && errno == EINTR) continue;
  // With `stop_only`, the supervisor may already have stopped the daemons and exited.
  if (wait_until([&] { return live_supervisor(root) || (stop_only && !any_daemon(what_runs(root))); },
                 std::chrono::seconds(5)))
    return {};
  return fail(msg::supervisor::start_failed(log));
}

}  // namespace relevo::cli::supervisor
