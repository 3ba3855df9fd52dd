// A blocking TLS client that can send arbitrary bytes to the web server. Use it on a thread other than the event
// loop's, for example through beside().
#pragma once

#include <openssl/ssl.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <cerrno>
#include <csignal>
#include <memory>
#include <string>
#include <string_view>
#include <thread>

#include "common/io/fd.hpp"
#include "common/io/loop.hpp"
#include "common/io/sockaddr.hpp"

namespace relevo::test {

class Visitor {
 public:
  /// Connects from the address `from`. `newest` is the highest TLS version to offer. With 0, no handshake is started.
  explicit Visitor(std::uint16_t port, const std::string& from = "127.0.0.1", int newest = TLS1_3_VERSION)
      : socket_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    std::signal(SIGPIPE, SIG_IGN);
    const auto own = io::to_sockaddr(*parse_ip(from, 0)), there = io::to_sockaddr(*parse_ip("127.0.0.1", port));
    constexpr timeval patience{30, 0};
    for (const auto option : {SO_RCVTIMEO, SO_SNDTIMEO})
      ::setsockopt(socket_.get(), SOL_SOCKET, option, &patience, sizeof patience);
    if (::bind(socket_.get(), own.get(), own.length) != 0 || ::connect(socket_.get(), there.get(), there.length) != 0 ||
        newest == 0)
      return;
    SSL_CTX_set_max_proto_version(context_.get(), newest);
    tls_.reset(SSL_new(context_.get()));
    SSL_set_fd(tls_.get(), socket_.get());
    is_in_ = SSL_connect(tls_.get()) == 1;
  }
  [[nodiscard]] bool is_in() const { return is_in_; }
  /// Sends the text. Returns false if the connection is closed.
  bool send(std::string_view text) { return SSL_write(tls_.get(), text.data(), static_cast<int>(text.size())) > 0; }
  /// Returns all data until the server closes the connection. Appends `...` if the read times out instead.
  std::string hear() {
    std::string heard;
    char piece[16384];
    while (true) {
      errno = 0;
      const auto size = tls_ ? SSL_read(tls_.get(), piece, sizeof piece)
                             : static_cast<int>(::recv(socket_.get(), piece, sizeof piece, 0));
      if (size <= 0) return errno == EAGAIN ? heard + "..." : heard;
      heard.append(piece, static_cast<std::size_t>(size));
    }
  }

 private:
  struct Free {
    void operator()(SSL_CTX* one) const { SSL_CTX_free(one); }
    void operator()(SSL* one) const { SSL_free(one); }
  };
  io::Fd socket_;
  std::unique_ptr<SSL_CTX, Free> context_{SSL_CTX_new(TLS_client_method())};
  std::unique_ptr<SSL, Free> tls_;
  bool is_in_ = false;
};

/// Runs `work` on another thread, and runs the event loop until `work` returns.
template <class Work>
void beside(io::Loop& loop, const Work& work) {
  std::thread thread([&] {
    work();
    loop.post([&] { loop.stop(); });
  });
  loop.run();
  thread.join();
}

}  // namespace relevo::test
