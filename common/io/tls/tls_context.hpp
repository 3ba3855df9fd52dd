// The OpenSSL settings for TLS clients and servers. This header is internal to common/io/tls.
#pragma once

#include <openssl/ssl.h>

#include <boost/asio/ssl/context.hpp>
#include <memory>
#include <string_view>

#include "common/base/result.hpp"
#include "common/io/certificate.hpp"

namespace relevo::io {

/// Returns a context for TLS 1.3 only, without certificate verification and without session resumption.
///
/// A server presents `server_cert`, or a generated certificate if `server_cert` is null. To change the certificate,
/// create a new context: a context keeps one certificate for each key type, so clients could still select the old one.
/// Fails if the certificate cannot be used.
Result<std::shared_ptr<boost::asio::ssl::context>> make_tls_context(bool server,
                                                                    const Certificate* server_cert = nullptr);

/// The ALPN name (RFC 7301) of Relevo's framed protocol, which distinguishes it from HTTP on a shared port.
/// Relevo's clients always offer it.
constexpr std::string_view frames_protocol = "relevo/1";
/// Makes a server select `frames_protocol` if it is offered, else HTTP/1.1, else no protocol.
void choose_protocols(boost::asio::ssl::context& context);
/// Returns the negotiated ALPN protocol, or an empty string if there is none.
[[nodiscard]] std::string_view chosen_protocol(const SSL* connection);

}  // namespace relevo::io
