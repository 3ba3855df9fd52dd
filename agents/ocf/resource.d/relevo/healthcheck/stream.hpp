// Sends and receives data on a connected socket, with or without TLS.
//
// OpenSSL is loaded only when TLS starts. The agent runs every few seconds, and loading it would triple that cost.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "common/net/tcp_probe.hpp"

struct ssl_st;

namespace relevo::agents {

/// A connection whose operations fail at a deadline. The caller must ignore SIGPIPE.
class Stream {
 public:
  /// `socket` is non-blocking, and stays open.
  Stream(int socket, net::ProbeDeadline deadline) : socket_(socket), deadline_(deadline) {}
  ~Stream();
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;

  /// Uses TLS from now on, without verifying the certificate. `server_name` may be empty. Returns false on failure.
  [[nodiscard]] bool start_tls(std::string server_name);
  /// Sends all of `data`. Returns false on failure.
  [[nodiscard]] bool write(std::string_view data);
  /// Waits for data, and returns its size. Returns 0 at the end of the data, and on failure.
  [[nodiscard]] std::size_t read(std::span<char> buffer);
  /// Returns why TLS has failed. It is empty if the last failure had another cause.
  [[nodiscard]] const std::string& tls_error() const { return tls_error_; }

 private:
  /// Waits until an operation that has returned `result` can be repeated. Without TLS, it waits for `event`.
  [[nodiscard]] bool can_retry(long result, short event);
  void record_tls_error();

  int socket_;
  net::ProbeDeadline deadline_;
  ssl_st* tls_ = nullptr;
  std::string tls_error_;
};

}  // namespace relevo::agents
