// Parses and validates the head of an HTTP request: the request line and the headers. Any input is safe to pass.
#pragma once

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

}  // namespace relevo::io
