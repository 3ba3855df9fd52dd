// Connects, sends the request, and reads the response up to its status code.
#include "cli/hostd/daemon/probe_attempt.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <array>
#include <cerrno>

namespace relevo::cli::hostd {

ProbeAttempt::ProbeAttempt(const health::ProbeTarget& target, const io::SocketAddress& address, ssl_ctx_st* tls)
    : target_(target), socket_(::socket(address.get()->sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)) {
  if (::connect(socket_.get(), address.get(), address.length) != 0 && errno != EINPROGRESS) socket_.reset();
  if (!socket_.valid() || !target.uses_tls) return;
  tls_.reset(::SSL_new(tls), ::SSL_free);
  if (!tls_ || ::SSL_set_fd(tls_.get(), socket_.get()) != 1) {
    socket_.reset();
    return;
  }
  if (auto name = target.host; !parse_ip(name))
    ::SSL_ctrl(tls_.get(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, name.data());
  ::SSL_set_connect_state(tls_.get());
}

ProbeAttempt::Outcome ProbeAttempt::wait_or_fail(long result) {
  if (!tls_) return result < 0 && errno == EAGAIN ? Outcome::pending : Outcome::failed;
  const int error = ::SSL_get_error(tls_.get(), static_cast<int>(result));
  ::ERR_clear_error();
  events_ = error == SSL_ERROR_WANT_WRITE ? POLLOUT : POLLIN;
  return error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE ? Outcome::pending : Outcome::failed;
}

ProbeAttempt::Outcome ProbeAttempt::advance() {
  if (sent_ == 0) {
    int error = 0;
    socklen_t size = sizeof error;
    if (::getsockopt(socket_.get(), SOL_SOCKET, SO_ERROR, &error, &size) != 0) return Outcome::failed;
    // A server that resets the connection has accepted it first.
    if (target_.http_request.empty() && (error == 0 || error == ECONNRESET)) return Outcome::succeeded;
    if (error != 0) return Outcome::failed;
  }
  while (sent_ < target_.http_request.size()) {
    const auto rest = std::string_view(target_.http_request).substr(sent_);
    const long count = tls_ ? ::SSL_write(tls_.get(), rest.data(), static_cast<int>(rest.size()))
                            : ::send(socket_.get(), rest.data(), rest.size(), MSG_NOSIGNAL);
    if (count <= 0) return wait_or_fail(count);
    sent_ += static_cast<std::size_t>(count);
  }
  events_ = POLLIN;
  constexpr auto status_offset = std::string_view("HTTP/1.1 ").size();
  while (response_.size() <= status_offset) {
    std::array<char, 4096> buffer{};
    const long count = tls_ ? ::SSL_read(tls_.get(), buffer.data(), static_cast<int>(buffer.size()))
                            : ::recv(socket_.get(), buffer.data(), buffer.size(), 0);
    if (count <= 0) return wait_or_fail(count);
    response_.append(buffer.data(), static_cast<std::size_t>(count));
  }
  const char status_class = response_[status_offset];
  return response_.starts_with("HTTP/1.") && (status_class == '2' || status_class == '3') ? Outcome::succeeded
                                                                                          : Outcome::failed;
}

}  // namespace relevo::cli::hostd
