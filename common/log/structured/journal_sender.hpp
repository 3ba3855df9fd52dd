// Sends records to the socket of systemd-journald without blocking the caller.
#pragma once

#include <cstddef>
#include <memory>
#include <string>

#include "common/base/time.hpp"
#include "common/log/structured/record.hpp"

namespace relevo::log {

/// The socket of the native journal protocol.
inline constexpr const char* journal_socket_path = "/run/systemd/journal/socket";

/// The socket holds few datagrams, and a failover can produce thousands. The rest waits in a bounded queue.
/// A thread sends from that queue, and exists only while the queue has entries.
class JournalSender {
 public:
  /// With more waiting bytes than this, records are dropped. Their number is logged when the journal reads again.
  static constexpr std::size_t max_waiting_bytes = 4U << 20U;

  explicit JournalSender(const std::string& socket_path);

  /// Sends or queues the record. Returns false if no journal listens on the socket.
  bool send(const Record& record);
  /// Waits at most `limit` until the queue is empty. Returns whether it is.
  bool flush(Duration limit);

 private:
  struct State;
  std::shared_ptr<State> state_;  ///< shared with the thread, which can outlive this object
};

}  // namespace relevo::log
