// An HTTP/1.1 server on the port of the TLS server. It delivers complete requests, and sends either a complete response
// or a streamed one. Routing, authorization and response headers are left to the handler.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/time.hpp"
#include "common/message/message.hpp"

namespace relevo::io {

using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

/// A complete request that is within the HttpLimits. Header names are in lower case.
struct HttpRequest {
  std::string method, target;
  HttpHeaders headers;
  std::string body;
  Address peer;
  /// Returns the value of a header, or an empty string if it is absent. The values of a repeated header are joined.
  /// A request that repeats a security-relevant header, such as `host`, never reaches the handler.
  [[nodiscard]] std::string_view header(std::string_view name) const;
};

struct HttpResponse {
  unsigned status = 200;
  HttpHeaders headers;  ///< the server adds content-length or transfer-encoding
  std::string body;
};

/// The handle through which a request is answered, at once or on a later turn of the loop. Copies refer to the same
/// exchange. If the last copy is destroyed without a response, the client gets status 500.
class HttpExchange {
 public:
  /// Sends the complete response. It does nothing if a response was already begun or the client has disconnected.
  void answer(HttpResponse response) const;
  /// Begins a streamed response instead of answer(). It sends the headers, and push() sends the body until end().
  void begin(HttpResponse head) const;
  /// Sends a piece of a streamed response. Returns false, and drops the piece, if the client has disconnected or has
  /// fallen behind by more than 256 KiB plus twice the largest piece.
  bool push(std::string_view piece) const;
  /// Completes a streamed response.
  void end() const;
  /// Returns whether the connection is closed.
  [[nodiscard]] bool is_disconnected() const;
  /// Sets a handler that is called once if the connection closes before the response is complete.
  void on_disconnect(std::function<void()> handler) const;

  struct Impl;
  explicit HttpExchange(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}

 private:
  std::shared_ptr<Impl> impl_;
};

using HttpHandler = std::function<void(HttpRequest, HttpExchange)>;

/// Size limits in bytes, the maximum number of headers, and timeouts.
struct HttpLimits {
  std::size_t line = 4096, headers = 16384, header_count = 100;
  std::size_t body = 8U << 20;
  /// The time allowed for the request head, from the connection or from its first byte; for the body; and between two
  /// requests. `idle_time` also limits how long a client may take to read a response.
  Duration head_time = 10s, body_time = 30s, idle_time = 75s;
  /// At a connection limit, closes the connection that has been idle the longest, so that a new client is served.
  bool replaces_idle_connections = false;
  /// Returns a lower body limit for a request, based on its headers. For example, it can restrict anonymous clients.
  std::function<std::size_t(const HttpRequest&)> body_limit_for;
  /// Builds the response to a rejected request. By default, the reason is sent as plain text.
  std::function<HttpResponse(unsigned status, const UserMessage& why)> error_response;
};

/// The HTTP service to pass to TlsServer::serve_web(). Callers of make_http_service() must link relevo_common_io_http.
class HttpService;
[[nodiscard]] std::shared_ptr<const HttpService> make_http_service(HttpHandler handler, HttpLimits limits);

}  // namespace relevo::io
