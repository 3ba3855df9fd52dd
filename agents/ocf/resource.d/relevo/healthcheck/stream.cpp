// Calls OpenSSL through dlopen(3). The other programs of each package link it, so the package depends on it.
#include "agents/ocf/resource.d/relevo/healthcheck/stream.hpp"

#include <dlfcn.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>

namespace relevo::agents {
namespace {

struct OpenSsl {
  decltype(&TLS_client_method) client_method = nullptr;
  decltype(&SSL_CTX_new) new_context = nullptr;
  decltype(&SSL_CTX_free) free_context = nullptr;
  decltype(&SSL_new) new_connection = nullptr;
  decltype(&SSL_free) free_connection = nullptr;
  decltype(&SSL_set_fd) set_socket = nullptr;
  decltype(&SSL_ctrl) control = nullptr;
  decltype(&SSL_connect) connect = nullptr;
  decltype(&SSL_read) read = nullptr;
  decltype(&SSL_write) write = nullptr;
  decltype(&SSL_shutdown) shutdown = nullptr;
  decltype(&SSL_get_error) get_error = nullptr;
  decltype(&ERR_get_error) next_error = nullptr;
  decltype(&ERR_clear_error) clear_errors = nullptr;
  decltype(&ERR_reason_error_string) error_text = nullptr;
  std::string load_error{};  ///< empty if all functions are loaded
};

OpenSsl load_openssl() {
  void* library = ::dlopen("libssl.so." OPENSSL_MSTR(OPENSSL_SHLIB_VERSION), RTLD_NOW);
  const auto load = [&]<class Function>(Function& function, const char* name) {
    function = reinterpret_cast<Function>(::dlsym(library, name));
    return function != nullptr;
  };
  OpenSsl ssl;
  if (library != nullptr && load(ssl.client_method, "TLS_client_method") && load(ssl.new_context, "SSL_CTX_new") &&
      load(ssl.free_context, "SSL_CTX_free") && load(ssl.new_connection, "SSL_new") &&
      load(ssl.free_connection, "SSL_free") && load(ssl.set_socket, "SSL_set_fd") && load(ssl.control, "SSL_ctrl") &&
      load(ssl.connect, "SSL_connect") && load(ssl.read, "SSL_read") && load(ssl.write, "SSL_write") &&
      load(ssl.shutdown, "SSL_shutdown") && load(ssl.get_error, "SSL_get_error") &&
      load(ssl.next_error, "ERR_get_error") && load(ssl.clear_errors, "ERR_clear_error") &&
      load(ssl.error_text, "ERR_reason_error_string"))
    return ssl;
  const char* cause = ::dlerror();
  return {.load_error = cause != nullptr ? cause : "libssl"};
}

const OpenSsl& openssl() {
  static const OpenSsl functions = load_openssl();
  return functions;
}

}  // namespace

Stream::~Stream() {
  if (tls_ == nullptr) return;
  // A server can log an error if the connection ends without this notice.
  openssl().shutdown(tls_);
  openssl().free_connection(tls_);
}

bool Stream::start_tls(std::string server_name) {
  const auto& ssl = openssl();
  tls_error_ = ssl.load_error;
  if (!tls_error_.empty()) return false;
  ssl.clear_errors();  // those of an earlier attempt
  auto* context = ssl.new_context(ssl.client_method());
  tls_ = context != nullptr ? ssl.new_connection(context) : nullptr;
  ssl.free_context(context);  // the connection has its own reference
  if (tls_ == nullptr || ssl.set_socket(tls_, socket_) != 1) {
    record_tls_error();
    return false;
  }
  if (!server_name.empty())
    ssl.control(tls_, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, server_name.data());
  for (int result = ssl.connect(tls_); result != 1; result = ssl.connect(tls_))
    if (!can_retry(result, POLLIN)) return false;
  return true;
}

bool Stream::write(std::string_view data) {
  while (!data.empty()) {
    const long count = tls_ != nullptr ? openssl().write(tls_, data.data(), static_cast<int>(data.size()))
                                       : ::write(socket_, data.data(), data.size());
    if (count > 0)
      data.remove_prefix(static_cast<std::size_t>(count));
    else if (!can_retry(count, POLLOUT))
      return false;
  }
  return true;
}

std::size_t Stream::read(std::span<char> buffer) {
  while (true) {
    const long count = tls_ != nullptr ? openssl().read(tls_, buffer.data(), static_cast<int>(buffer.size()))
                                       : ::read(socket_, buffer.data(), buffer.size());
    if (count > 0) return static_cast<std::size_t>(count);
    if (!can_retry(count, POLLIN)) return 0;
  }
}

bool Stream::can_retry(long result, short event) {
  if (tls_ == nullptr)
    return result < 0 && (errno == EAGAIN || errno == EINTR) && net::is_ready_by(socket_, event, deadline_);
  const int cause = openssl().get_error(tls_, static_cast<int>(result));
  if (cause == SSL_ERROR_WANT_READ || cause == SSL_ERROR_WANT_WRITE)
    return net::is_ready_by(socket_, cause == SSL_ERROR_WANT_READ ? POLLIN : POLLOUT, deadline_);
  record_tls_error();
  return false;
}

void Stream::record_tls_error() {
  const char* text = openssl().error_text(openssl().next_error());
  tls_error_ = text != nullptr ? text : "";
}

}  // namespace relevo::agents
