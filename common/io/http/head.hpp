// Parses and validates the head of an HTTP request: the request line and the headers. Any input is safe to pass.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "common/io/http.hpp"

namespace relevo::io {

/// A valid request head.
struct HttpHead {
  HttpRequest request;            ///< without its body
  std::uint64_t length = 0;       ///< the length of the body
  bool close_connection = false;  ///< this is the last request on the connection
  bool expects_continue = false;  ///< the client waits for `100 Continue` before it sends the body
};

/// The status code and the reason with which a request is rejected.
struct HttpRefusal {
  unsigned status = 400;
  UserMessage why;
};

/// Parses `head`, which must include the empty line at its end.
[[nodiscard]] std::variant<HttpHead, HttpRefusal> read_head(std::string_view head, const HttpLimits& limits);

/// A request head as a simple health checker sends it.
struct LenientHead {
  std::size_t length = 0;  ///< the number of input bytes that the head occupies
  std::string text;        ///< the head in the form that read_head() accepts
};

/// Returns the head at the start of `input`, or nothing if it is incomplete. It accepts bare line feeds, and treats a
/// request line without a version (HTTP/0.9) as a complete HTTP/1.0 request.
[[nodiscard]] std::optional<LenientHead> find_lenient_head(std::string_view input);

/// Returns the path of a request target, which may be an absolute URL, with percent escapes decoded.
[[nodiscard]] std::string path_of_target(std::string_view target);

}  // namespace relevo::io
