// Runs a cleanup in a child process if this process dies, even from SIGKILL.
#pragma once

#include <sys/types.h>

#include <functional>

#include "common/base/result.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::drill {

/// The destructor cancels the cleanup.
class ExitGuard {
 public:
  ExitGuard() = default;
  ~ExitGuard();
  ExitGuard(const ExitGuard&) = delete;
  ExitGuard& operator=(const ExitGuard&) = delete;

  /// Forks the child. Call it while the process has one thread. `cleanup` must open its own connections.
  Status arm(const std::function<void()>& cleanup);

 private:
  pid_t child_ = -1;
  io::Fd pipe_;
};

}  // namespace relevo::cli::drill
