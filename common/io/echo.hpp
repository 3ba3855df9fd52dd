// ICMP echo: is a host's kernel there? Not whether any program on it runs, and not how long the way is.
#pragma once

#include <cstdint>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/io/fd.hpp"

namespace relevo::io {

/// The answer to an echo request.
struct EchoReply {
  Address host;     ///< without a port
  Instant asked{};  ///< as given to EchoSocket::ask()
};

/// Sends echo requests from one local address and takes the answers to them when it is asked. Nothing waits and nothing
/// wakes the loop: whoever wants to know looks.
class EchoSocket {
 public:
  /// Errors: not permitted (CAP_NET_RAW), no such address.
  static Result<EchoSocket> open(const Address& local);

  /// Sends a request. The reply returns `now`.
  void ask(const Address& host, Instant now = {});
  /// Whose answers have come since the last call, without ports. Costs nothing while none is expected.
  [[nodiscard]] std::vector<Address> answers();
  /// The same, with the times of the requests.
  [[nodiscard]] std::vector<EchoReply> expected_replies();
  /// Reads all replies that are waiting, for a caller that has found descriptor() readable.
  [[nodiscard]] std::vector<EchoReply> read_replies();
  [[nodiscard]] int descriptor() const { return fd_.get(); }
  [[nodiscard]] const Address& local() const { return local_; }

 private:
  EchoSocket(Fd fd, const Address& local, std::uint16_t id) : fd_(std::move(fd)), local_(local), id_(id) {}

  Fd fd_;
  Address local_;
  std::uint16_t id_;     ///< tells our answers from those for other programs of this host
  int looks_left_ = 0;  ///< answers that do not come are looked for so many times more
};

}  // namespace relevo::io
