// Asynchronous built-in health checks that depend on another process: TCP connections and the state of systemd units.
#pragma once

#include <sys/socket.h>

#include <functional>
#include <memory>
#include <string>

#include "agents/tracker/builtin_check.hpp"
#include "common/base/result.hpp"
#include "common/io/fd.hpp"
#include "common/io/loop.hpp"

namespace relevo::agents::tracker {

/// The internal command-line argument that makes the agent run check_port_main().
constexpr const char* check_port_argument = "reach";

/// One running check of the kind `connection` or `unit`.
class AsyncCheck {
 public:
  /// Starts the check. `done` receives the result on a later turn of the loop. The check fails if there is no answer
  /// within `limit`, or within the check's own timeout if that is shorter.
  AsyncCheck(io::Loop& loop, const BuiltinCheck& builtin, Duration limit, std::function<void(bool)> done);
  /// Cancels the check. `done` is not called afterwards.
  ~AsyncCheck();

  /// Returns the system's error for a connection that has failed, or an empty string if it is not known.
  [[nodiscard]] std::string cause() const;

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;
};

/// Runs the same check synchronously, and returns whether it passes.
[[nodiscard]] bool run_check_blocking(const BuiltinCheck& builtin, Duration limit);
/// Opens a blocking TCP connection to the first address of `host` that accepts it. Each attempt, and each later read or
/// write, times out after 30 s. Fails if the name does not resolve or no address accepts the connection.
[[nodiscard]] Result<io::Fd> connect_to(const std::string& host, const std::string& port, int family = AF_UNSPEC);
/// The main function of the child process that checks a port by host name. Returns 0 if it can connect, and 1 if not.
/// `family` is AF_INET, AF_INET6 or AF_UNSPEC.
[[nodiscard]] int check_port_main(const std::string& host, const std::string& port, int family);

}  // namespace relevo::agents::tracker
