// Runs TCP connection checks and systemd unit checks on the event loop, with non-blocking sockets.
#include "agents/ocf/resource.d/relevo/tracker/async_check.hpp"

#include <netdb.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "agents/tracker/unit_state.hpp"
#include "common/io/child.hpp"
#include "common/io/readable.hpp"
#include "common/io/unix_path.hpp"
#include "common/message/codes/tracker.hpp"

namespace relevo::agents::tracker {
namespace {

using Addresses = std::unique_ptr<addrinfo, void (*)(addrinfo*)>;

/// Returns the address family for getaddrinfo(3).
int address_family(BuiltinCheck::Family family) {
  if (family == BuiltinCheck::Family::any) return AF_UNSPEC;
  return family == BuiltinCheck::Family::v4 ? AF_INET : AF_INET6;
}

/// Wraps getaddrinfo(3). Fails if the name does not resolve, or if `flags` require a numeric address and it is a name.
Result<Addresses> addresses_of(const std::string& host, const std::string& port, int family, int flags) {
  addrinfo hints{};
  addrinfo* first = nullptr;
  hints.ai_family = family;
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = flags;
  if (const int code = ::getaddrinfo(host.c_str(), port.c_str(), &hints, &first); code != 0)
    return fail(verbatim(::gai_strerror(code)));
  return Addresses(first, ::freeaddrinfo);
}

struct Target {
  sockaddr_storage address{};
  socklen_t size = 0;
};

}  // namespace

struct AsyncCheck::Impl : std::enable_shared_from_this<AsyncCheck::Impl> {
  Impl(io::Loop& l, std::function<void(bool)> d) : loop(l), done(std::move(d)), timer(l) {}

  io::Loop& loop;
  std::function<void(bool)> done;
  io::Timer timer;
  io::Fd socket;
  std::unique_ptr<io::Readable> ready;
  std::unique_ptr<io::Child> child;
  int last_error = 0;           ///< the errno of the last attempt
  std::vector<Target> targets;  ///< addresses that remain to be tried, starting from the back
  std::string pending_request,
      received;  ///< the request that is not yet sent to systemd, and all bytes received from it

  /// Runs `callback` on a later turn of the loop, because it may destroy the timer, socket or child that is calling.
  /// Nothing runs once the check has finished or has been canceled.
  void defer(std::function<void(Impl&)> callback) {
    loop.post([weak = weak_from_this(), callback = std::move(callback)] {
      if (const auto self = weak.lock(); self && self->done) callback(*self);
    });
  }

  void when_ready(std::function<void(Impl&)> callback) {
    ready->wait([weak = weak_from_this(), callback = std::move(callback)] {
      if (const auto self = weak.lock()) self->defer(callback);
    });
  }

  void finish(bool passed) {
    defer([passed](Impl& self) {
      self.timer.cancel();
      self.ready.reset();
      self.socket.reset();
      self.child.reset();
      std::exchange(self.done, nullptr)(passed);
    });
  }

  void start(const BuiltinCheck& builtin, Duration limit) {
    timer.after(limit, [this] {
      last_error = ETIMEDOUT;
      finish(false);
    });
    if (builtin.kind == BuiltinCheck::Kind::unit) return query_systemd(builtin.name);
    const auto port = std::to_string(builtin.port);
    const int family = address_family(builtin.family);
    // `localhost` has the same addresses on every host, and its check must not depend on a name server.
    const auto hosts = builtin.name == "localhost" ? std::vector<std::string>{"::1", "127.0.0.1"}
                                                   : std::vector<std::string>{builtin.name};
    for (const auto& host : hosts)
      if (const auto found = addresses_of(host, port, family, AI_NUMERICHOST | AI_NUMERICSERV)) {
        Target target{{}, found->get()->ai_addrlen};
        std::copy_n(reinterpret_cast<const char*>(found->get()->ai_addr), target.size,
                    reinterpret_cast<char*>(&target.address));
        targets.push_back(target);
      }
    if (!targets.empty()) return connect();
    // getaddrinfo() can block for a long time, so a child process resolves the name and connects.
    io::ChildSpec spec;
    spec.program = "/proc/self/exe";
    spec.arguments = {check_port_argument, builtin.name, port, std::to_string(family)};
    child = io::Child::run(loop, spec, [this](const io::ChildResult& result) { finish(result.exit_code == 0); });
  }

  void connect() {
    if (targets.empty()) return finish(false);
    const auto target = targets.back();
    targets.pop_back();
    socket.reset(::socket(target.address.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (::connect(socket.get(), reinterpret_cast<const sockaddr*>(&target.address), target.size) == 0)
      return finish(true);
    last_error = errno;
    if (last_error != EINPROGRESS) return connect();
    // The loop can only wait for readability, but a finished connect makes the socket writable. An epoll descriptor
    // that watches the socket becomes readable when the connection is established or refused.
    io::Fd poll(::epoll_create1(EPOLL_CLOEXEC));
    epoll_event event{};
    event.events = EPOLLOUT;
    (void)::epoll_ctl(poll.get(), EPOLL_CTL_ADD, socket.get(), &event);
    ready = std::make_unique<io::Readable>(loop, std::move(poll));
    when_ready([](Impl& self) {
      int error = 0;
      socklen_t size = sizeof error;
      (void)::getsockopt(self.socket.get(), SOL_SOCKET, SO_ERROR, &error, &size);
      self.last_error = error;
      error == 0 ? self.finish(true) : self.connect();
    });
  }

  void query_systemd(const std::string& unit) {
    const auto path = io::unix_path(systemd_socket);
    io::Fd systemd(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    const bool handshake_ok =
        path &&
        ::connect(systemd.get(), reinterpret_cast<const sockaddr*>(&path->address), sizeof path->address) == 0 &&
        send_text(systemd.get(), auth_request);
    if (!handshake_ok) return finish(false);
    ready = std::make_unique<io::Readable>(loop, std::move(systemd));
    pending_request = active_state_request(unit);
    read_reply();
  }

  static bool send_text(int fd, std::string_view text) {
    return ::send(fd, text.data(), text.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(text.size());
  }

  void read_reply() {
    when_ready([](Impl& self) {
      std::array<char, 4096> part{};
      const auto size = ::recv(self.ready->fd(), part.data(), part.size(), MSG_DONTWAIT);
      if (size <= 0) return self.finish(false);
      self.received.append(part.data(), static_cast<std::size_t>(size));
      const auto state = parse_active_state(self.received);
      // The request is sent only after systemd has answered the authentication with a line.
      const bool handshake_ok = self.received.find('\n') != std::string::npos;
      if (const auto text = handshake_ok ? std::exchange(self.pending_request, "") : "";
          !text.empty() && !send_text(self.ready->fd(), text))
        return self.finish(false);
      state ? self.finish(is_active(*state)) : self.read_reply();
    });
  }
};

AsyncCheck::AsyncCheck(io::Loop& loop, const BuiltinCheck& builtin, Duration limit, std::function<void(bool)> done)
    : impl_(std::make_shared<Impl>(loop, std::move(done))) {
  const bool uses_own_timeout = builtin.timeout > Duration{} && builtin.timeout < limit;
  impl_->start(builtin, uses_own_timeout ? builtin.timeout : limit);
}

AsyncCheck::~AsyncCheck() {
  impl_->done = nullptr;
  impl_->timer.cancel();
}

std::string AsyncCheck::cause() const { return impl_->last_error == 0 ? "" : ::strerrordesc_np(impl_->last_error); }

bool run_check_blocking(const BuiltinCheck& builtin, Duration limit) {
  io::Loop loop;
  bool passed = false;
  const AsyncCheck check(loop, builtin, limit, [&](bool result) {
    passed = result;
    loop.stop();
  });
  loop.run();
  return passed;
}

Result<io::Fd> connect_to(const std::string& host, const std::string& port, int family) {
  const auto all = addresses_of(host, port, family, 0);
  if (!all) return pass(all.error());
  const timeval limit{30, 0};
  for (const auto* one = all->get(); one != nullptr; one = one->ai_next) {
    io::Fd socket(::socket(one->ai_family, one->ai_socktype | SOCK_CLOEXEC, one->ai_protocol));
    for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO})
      (void)::setsockopt(socket.get(), SOL_SOCKET, option, &limit, sizeof limit);
    if (::connect(socket.get(), one->ai_addr, one->ai_addrlen) == 0) return socket;
  }
  return fail(msg::tracker::cannot_connect());
}

int check_port_main(const std::string& host, const std::string& port, int family) {
  return connect_to(host, port, family) ? 0 : 1;
}

}  // namespace relevo::agents::tracker
