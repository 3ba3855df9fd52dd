// Probes a service with a non-blocking socket and one deadline for all steps.
#include "common/net/tcp_probe.hpp"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <memory>

#include "common/message/codes/service.hpp"

namespace relevo::net {
namespace {

/// Owns the descriptor of one connection.
struct ProbeSocket {
  ProbeSocket() = default;
  ProbeSocket(const ProbeSocket&) = delete;
  ProbeSocket& operator=(const ProbeSocket&) = delete;
  ~ProbeSocket() {
    if (fd >= 0) ::close(fd);
  }
  int fd = -1;
};

Status connect_by(ProbeSocket& socket, const Address& target, ProbeDeadline deadline) {
  const auto failure = [&](int error) {
    return fail(msg::service::connect_failed(to_string(target), ::strerrordesc_np(error)));
  };
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  addrinfo* found = nullptr;
  if (::getaddrinfo(ip_text(target).c_str(), std::to_string(target.port).c_str(), &hints, &found) != 0)
    return failure(EINVAL);
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, ::freeaddrinfo);
  socket.fd = ::socket(found->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (socket.fd < 0 || (::connect(socket.fd, found->ai_addr, found->ai_addrlen) != 0 && errno != EINPROGRESS))
    return failure(errno);
  if (!is_ready_by(socket.fd, POLLOUT, deadline)) return failure(ETIMEDOUT);
  int error = 0;
  socklen_t size = sizeof error;
  if (::getsockopt(socket.fd, SOL_SOCKET, SO_ERROR, &error, &size) != 0) return failure(errno);
  // A server that resets the connection has accepted it first.
  if (error != 0 && error != ECONNRESET) return failure(error);
  return {};
}

}  // namespace

bool is_ready_by(int socket, short events, ProbeDeadline deadline) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now()).count();
  pollfd entry{socket, events, 0};
  return left > 0 && ::poll(&entry, 1, static_cast<int>(left)) == 1;
}

Status probe_tcp(const Address& target, Duration limit, const ProbeExchange& exchange) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  ProbeSocket socket;
  const auto connected = connect_by(socket, target, deadline);
  return connected && exchange ? exchange(socket.fd, deadline) : connected;
}

int bind_to_all_addresses(std::uint16_t port) {
  constexpr int type = SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, on = 1, off = 0;
  int socket = ::socket(AF_INET6, type, 0);
  // The IPv4 wildcard address has its family and its port at the same offsets.
  sockaddr_in6 any{};
  any.sin6_family = socket >= 0 ? AF_INET6 : AF_INET;
  any.sin6_port = htons(port);
  if (socket < 0) socket = ::socket(AF_INET, type, 0);
  if (socket < 0) return -1;
  ::setsockopt(socket, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
  ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  if (::bind(socket, reinterpret_cast<const sockaddr*>(&any), sizeof any) == 0) return socket;
  const int error = errno;
  ::close(socket);
  errno = error;
  return -1;
}

}  // namespace relevo::net
