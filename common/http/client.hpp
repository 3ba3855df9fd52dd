// A blocking HTTP client for the APIs of providers. It loads libcurl on first use.
// The two cluster daemons must not use it.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "common/base/result.hpp"

namespace relevo::http {

/// The values of the proxy variables, in libcurl's syntax.
struct Proxy {
  std::string url{};         ///< empty: no proxy
  std::string exceptions{};  ///< as in `no_proxy`

  /// Returns the host of `url`.
  [[nodiscard]] std::string host() const;
};

/// Replaces libcurl's lookups of host names. The certificate is still verified against the name.
struct Connector {
  /// Returns a TCP socket that is connected to the server or to the proxy. The session then owns it.
  std::function<Result<int>(const std::string& host, std::uint16_t port)> connect;
  /// Returns a numeric address of the server, for a SOCKS proxy that takes no names.
  std::function<Result<std::string>(const std::string& host)> resolve;
};

/// One request and its limits.
struct Request {
  std::string method = "GET";
  std::string url;
  std::map<std::string, std::string> headers;
  std::string body;
  std::chrono::milliseconds timeout{10'000};  ///< for the whole request
  std::size_t reply_limit = 8U << 20;         ///< in bytes, for the headers and the body together
  std::string ca_file;                        ///< empty: the certificates of the system
  bool allow_plain_http = false;              ///< Set this only for a URL that the user gave.
  std::string label{};                        ///< replaces the URL in errors
  std::optional<Proxy> proxy{};               ///< replaces the proxy variables of the environment
  std::optional<Connector> connector{};       ///< needs `proxy`. send() returns its errors unchanged
};

/// A reply with any status. A server can echo a credential, so remove secrets from any part that you print.
struct Reply {
  int status = 0;
  std::map<std::string, std::string> headers;  ///< The names are in lower case.
  std::string body;
};

/// Sends a request. It follows no redirect, and uses the proxy variables of the environment.
///
/// After `unsupported` (no libcurl), `invalid` or `not_connected`, nothing was sent. After `timeout` or `failed`, the
/// request may have been applied. An error contains no header value, and neither the password nor the query of the URL.
Result<Reply> send(const Request& request);

/// Keeps a connection open between requests. Only one thread may use it at a time.
using Session = std::shared_ptr<void>;
/// Sends a request over the connection of `session`, which may be empty.
Result<Reply> send(const Request& request, Session& session);

}  // namespace relevo::http
