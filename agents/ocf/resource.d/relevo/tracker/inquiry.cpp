// Runs TCP connection checks and systemd unit checks on the event loop, with non-blocking sockets.
#include "agents/ocf/resource.d/relevo/tracker/inquiry.hpp"

#include <netdb.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <string>
#include <utility>
#include <vector>

#include "agents/tracker/unit_state.hpp"
#include "common/io/child.hpp"
#include "common/io/readable.hpp"
#include "common/io/unix_path.hpp"

namespace relevo::agents::tracker {
namespace {

using Addresses = std::unique_ptr<addrinfo, void (*)(addrinfo*)>;

/// Returns the address family for getaddrinfo(3).
int address_family(Question::Family family) {
  if (family == Question::Family::any) return AF_UNSPEC;
  return family == Question::Family::v4 ? AF_INET : AF_INET6;
}

/// Wraps getaddrinfo(3). Fails if the name does not resolve, or if `flags` require a numeric address and it is a name.
Result<Addresses> addresses_of(const std::string& host, const std::string& port, int family, int flags) {
  addrinfo wanted{};
  addrinfo* first = nullptr;
  wanted.ai_family = family;
  wanted.ai_socktype = SOCK_STREAM;
  wanted.ai_flags = flags;
  if (const int code = ::getaddrinfo(host.c_str(), port.c_str(), &wanted, &first); code != 0)
    return fail("{}", ::gai_strerror(code));
  return Addresses(first, ::freeaddrinfo);
}

struct Target {
  sockaddr_storage address{};
  socklen_t size = 0;
};

}  // namespace

struct Inquiry::Impl : std::enable_shared_from_this<Inquiry::Impl> {
  Impl(io::Loop& l, std::function<void(bool)> d) : loop(l), done(std::move(d)), timer(l) {}

  io::Loop& loop;
  std::function<void(bool)> done;
  io::Timer timer;
  io::Fd socket;
  std::unique_ptr<io::Readable> ready;
  std::unique_ptr<io::Child> child;
  std::vector<Target> targets;  ///< addresses that remain to be tried, starting from the back
  std::string to_say, heard;    ///< the request that is not yet sent to systemd, and all bytes received from it

  /// Runs `what` on a later turn of the loop, because it may destroy the timer, socket or child that is calling.
  /// Nothing runs once the check has finished or has been canceled.
  void later(std::function<void(Impl&)> what) {
    loop.post([weak = weak_from_this(), what = std::move(what)] {
      if (const auto self = weak.lock(); self && self->done) what(*self);
    });
  }

  void when_ready(std::function<void(Impl&)> what) {
    ready->wait([weak = weak_from_this(), what = std::move(what)] {
      if (const auto self = weak.lock()) self->later(what);
    });
  }

  void finish(bool is_well) {
    later([is_well](Impl& self) {
      self.timer.cancel();
      self.ready.reset();
      self.socket.reset();
      self.child.reset();
      std::exchange(self.done, nullptr)(is_well);
    });
  }

  void begin(const Question& question, Duration limit) {
    timer.after(limit, [this] { finish(false); });
    if (question.kind == Question::Kind::unit) return ask_systemd(question.name);
    const auto port = std::to_string(question.port);
    const int family = address_family(question.family);
    // `localhost` has the same addresses on every host, and its check must not depend on a name server.
    const auto hosts = question.name == "localhost" ? std::vector<std::string>{"::1", "127.0.0.1"}
                                                    : std::vector<std::string>{question.name};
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
    spec.arguments = {to_reach, question.name, port, std::to_string(family)};
    child = io::Child::run(loop, spec, [this](const io::ChildResult& result) { finish(result.exit_code == 0); });
  }

  void connect() {
    if (targets.empty()) return finish(false);
    const auto target = targets.back();
    targets.pop_back();
    socket.reset(::socket(target.address.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    if (::connect(socket.get(), reinterpret_cast<const sockaddr*>(&target.address), target.size) == 0)
      return finish(true);
    if (errno != EINPROGRESS) return connect();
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
      error == 0 ? self.finish(true) : self.connect();
    });
  }

  void ask_systemd(const std::string& unit) {
    const auto path = io::unix_path(systemd_socket);
    io::Fd systemd(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    const bool is_greeted =
        path &&
        ::connect(systemd.get(), reinterpret_cast<const sockaddr*>(&path->address), sizeof path->address) == 0 &&
        say(systemd.get(), greeting);
    if (!is_greeted) return finish(false);
    ready = std::make_unique<io::Readable>(loop, std::move(systemd));
    to_say = question_about(unit);
    listen();
  }

  static bool say(int fd, std::string_view text) {
    return ::send(fd, text.data(), text.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(text.size());
  }

  void listen() {
    when_ready([](Impl& self) {
      std::array<char, 4096> part{};
      const auto size = ::recv(self.ready->fd(), part.data(), part.size(), MSG_DONTWAIT);
      if (size <= 0) return self.finish(false);
      self.heard.append(part.data(), static_cast<std::size_t>(size));
      const auto state = state_in(self.heard);
      // The request is sent only after systemd has answered the authentication with a line.
      const bool is_greeted = self.heard.find('\n') != std::string::npos;
      if (const auto text = is_greeted ? std::exchange(self.to_say, "") : "";
          !text.empty() && !say(self.ready->fd(), text))
        return self.finish(false);
      state ? self.finish(is_active(*state)) : self.listen();
    });
  }
};

Inquiry::Inquiry(io::Loop& loop, const Question& question, Duration limit, std::function<void(bool)> done)
    : impl_(std::make_shared<Impl>(loop, std::move(done))) {
  const bool is_shorter = question.patience > Duration{} && question.patience < limit;
  impl_->begin(question, is_shorter ? question.patience : limit);
}

Inquiry::~Inquiry() {
  impl_->done = nullptr;
  impl_->timer.cancel();
}

bool ask_and_wait(const Question& question, Duration limit) {
  io::Loop loop;
  bool is_well = false;
  const Inquiry inquiry(loop, question, limit, [&](bool answer) {
    is_well = answer;
    loop.stop();
  });
  loop.run();
  return is_well;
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
  return fail("it does not answer");
}

int reach(const std::string& host, const std::string& port, int family) {
  return connect_to(host, port, family) ? 0 : 1;
}

}  // namespace relevo::agents::tracker
