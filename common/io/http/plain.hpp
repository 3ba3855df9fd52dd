// HTTP without TLS, for clients such as Prometheus and load balancers.
#pragma once

#include "common/io/http.hpp"

namespace relevo::io {

/// Like make_http_service(), but a TlsServer that is given this service performs no handshake and accepts only HTTP.
[[nodiscard]] std::shared_ptr<const HttpService> make_plain_http_service(HttpHandler handler, HttpLimits limits);

}  // namespace relevo::io
