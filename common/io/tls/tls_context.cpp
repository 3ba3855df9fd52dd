// Creates OpenSSL contexts. A TLS server always needs a certificate, so one is generated in memory if none is given.
#include "common/io/tls/tls_context.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <boost/asio/buffer.hpp>

#include "common/message/codes/io.hpp"

namespace relevo::io {
namespace ssl = boost::asio::ssl;
namespace {

/// Encodes a list of ALPN protocol names, each preceded by its length.
std::string encode_alpn_list(std::initializer_list<std::string_view> names) {
  std::string out;
  for (const auto name : names) out += static_cast<char>(name.size()) + std::string(name);
  return out;
}

/// The ALPN selection callback. If the client offers no known protocol, the handshake continues without one.
int select_alpn(SSL* /*connection*/, const unsigned char** out, unsigned char* out_size, const unsigned char* in,
                unsigned in_size, void* /*unused*/) {
  static const auto known = encode_alpn_list({frames_protocol, "http/1.1"});
  unsigned char* chosen = nullptr;
  const int agreed = SSL_select_next_proto(&chosen, out_size, reinterpret_cast<const unsigned char*>(known.data()),
                                           static_cast<unsigned>(known.size()), in, in_size);
  *out = chosen;
  return agreed == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

Status use_certificate(ssl::context& context, const Certificate& certificate) {
  boost::system::error_code error;
  context.use_certificate_chain(boost::asio::buffer(certificate.certificate), error);
  if (!error) context.use_private_key(boost::asio::buffer(certificate.key), ssl::context::pem, error);
  if (error) return fail(msg::io::certificate_unusable(error.message()));
  // OpenSSL compares a key only with a certificate of the same type, so it accepts an RSA key for an EC certificate.
  if (SSL_CTX_check_private_key(context.native_handle()) != 1) {
    ERR_clear_error();
    return fail(msg::io::certificate_key_mismatch());
  }
  return {};
}

/// Runs a handshake in memory. A matching pair can still be unusable, such as a key type that TLS 1.3 does not allow.
Status try_handshake(ssl::context& context) {
  const auto client_context = make_tls_context(false, nullptr);
  if (!client_context) return pass(client_context.error());
  using Connection = std::unique_ptr<SSL, void (*)(SSL*)>;
  const Connection server(SSL_new(context.native_handle()), SSL_free);
  const Connection client(SSL_new((*client_context)->native_handle()), SSL_free);
  BIO *server_end = nullptr, *client_end = nullptr;
  if (!server || !client || BIO_new_bio_pair(&server_end, 0, &client_end, 0) != 1)
    return fail(msg::io::openssl_init_failed());
  SSL_set_bio(server.get(), server_end, server_end);
  SSL_set_bio(client.get(), client_end, client_end);
  constexpr int max_rounds = 16;  // a long chain needs several, because the buffers are small
  bool is_done = false;
  for (int i = 0; i < max_rounds && !is_done; ++i) {
    const bool is_connected = SSL_connect(client.get()) == 1;
    is_done = SSL_accept(server.get()) == 1 && is_connected;
  }
  ERR_clear_error();
  return is_done ? Status{} : fail(msg::io::certificate_handshake_failed());
}

}  // namespace

void choose_protocols(ssl::context& context) {
  SSL_CTX_set_alpn_select_cb(context.native_handle(), select_alpn, nullptr);
}

std::string_view chosen_protocol(const SSL* connection) {
  const unsigned char* name = nullptr;
  unsigned size = 0;
  SSL_get0_alpn_selected(connection, &name, &size);
  return {reinterpret_cast<const char*>(name), size};
}

Result<std::shared_ptr<ssl::context>> make_tls_context(bool server, const Certificate* server_cert) {
  auto* raw = SSL_CTX_new(server ? TLS_server_method() : TLS_client_method());
  if (raw == nullptr) return fail(msg::io::openssl_init_failed());
  auto context = std::make_shared<ssl::context>(raw);
  SSL_CTX_set_min_proto_version(raw, TLS1_3_VERSION);
  SSL_CTX_set_max_proto_version(raw, TLS1_3_VERSION);
  SSL_CTX_set_session_cache_mode(raw, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(raw, 0);
  SSL_CTX_set_verify(raw, SSL_VERIFY_NONE, nullptr);
  if (server) {
    constexpr int validity_days = 36500;
    const auto certificate =
        server_cert != nullptr ? Result<Certificate>(*server_cert) : make_certificate({}, validity_days);
    if (!certificate) return pass(certificate.error());
    if (auto ok = use_certificate(*context, *certificate); !ok) return pass(ok.error());
    if (auto ok = server_cert != nullptr ? try_handshake(*context) : Status{}; !ok) return pass(ok.error());
  } else {
    const auto offered = encode_alpn_list({frames_protocol});
    SSL_CTX_set_alpn_protos(raw, reinterpret_cast<const unsigned char*>(offered.data()),
                            static_cast<unsigned>(offered.size()));
  }
  return context;
}

}  // namespace relevo::io
