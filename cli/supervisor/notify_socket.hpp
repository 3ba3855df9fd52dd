// Receives the sd_notify(3) messages that the daemons send to the supervisor. The supervisor interprets them.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::supervisor {

/// One sd_notify message.
struct NotifyMessage {
  pid_t pid = 0;     ///< the sender, as reported by the kernel
  std::string text;  ///< lines of NAME=VALUE
  /// Returns whether the message contains exactly this line, such as `READY=1`.
  [[nodiscard]] bool has_line(std::string_view line) const;
};

/// The supervisor's notification socket.
class NotifySocket {
 public:
  /// Binds the socket, replacing an existing one. A new supervisor must use the same path as its predecessor, because
  /// running daemons keep sending there.
  static Result<NotifySocket> listen(const std::string& path);
  [[nodiscard]] int fd() const { return socket_.get(); }
  /// Returns the next queued message, or nothing if there is none. Does not block.
  [[nodiscard]] std::optional<NotifyMessage> next() const;

 private:
  io::Fd socket_;
};

}  // namespace relevo::cli::supervisor
