// Waits for other nodes and daemons during a migration. Shows progress, and lets the user cancel with Ctrl-C.
#pragma once

#include <chrono>
#include <functional>

#include "common/base/result.hpp"

namespace relevo::cli::migrate {

/// An interruptible wait. While an instance exists, SIGINT, SIGTERM and SIGHUP make wait() fail instead of terminating
/// the program.
class InterruptibleWait {
 public:
  InterruptibleWait();
  ~InterruptibleWait();
  InterruptibleWait(const InterruptibleWait&) = delete;
  InterruptibleWait& operator=(const InterruptibleWait&) = delete;

  /// Ignores SIGHUP and SIGPIPE from now on, so that a lost terminal does not leave the migration unfinished.
  void ignore_hangup();
  /// Polls `missing` until it returns an empty message. After 3 s, prints what is still missing whenever that changes.
  /// Errors: those of `missing`; a timeout or an interruption, with the last message of `missing`.
  Status wait(std::chrono::seconds limit, const std::function<Result<UserMessage>()>& missing);
};

}  // namespace relevo::cli::migrate
