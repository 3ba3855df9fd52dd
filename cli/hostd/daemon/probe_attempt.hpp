// One attempt to reach a service: a TCP connection, and for a URL also a request. No function blocks.
#pragma once

#include <poll.h>

#include <memory>
#include <string>

#include "common/health/probe_target.hpp"
#include "common/io/fd.hpp"
#include "common/io/sockaddr.hpp"

struct ssl_st;
struct ssl_ctx_st;

namespace relevo::cli::hostd {

/// The certificate of the server is not verified. The attempt sends no credential and uses only the status code.
class ProbeAttempt {
 public:
  enum class Outcome { pending, succeeded, failed };

  /// Begins to connect. `target` must outlive the attempt. `tls` is used only for an https URL.
  ProbeAttempt(const health::ProbeTarget& target, const io::SocketAddress& address, ssl_ctx_st* tls);

  /// Returns what to wait for. If the connection has failed at once, poll() ignores the result.
  [[nodiscard]] pollfd wanted() const { return {socket_.get(), events_, 0}; }
  /// Continues after poll() has reported the socket. An HTTP status from 200 to 399 is a success.
  [[nodiscard]] Outcome advance();

 private:
  Outcome wait_or_fail(long result);

  const health::ProbeTarget& target_;
  io::Fd socket_;
  std::shared_ptr<ssl_st> tls_;
  short events_ = POLLOUT;
  std::size_t sent_ = 0;
  std::string response_;
};

}  // namespace relevo::cli::hostd
