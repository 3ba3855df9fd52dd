// Probes a service with a non-blocking socket and one deadline for all steps.
#include "common/net/tcp_probe.hpp"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <memory>

#include "common/io/fd.hpp"
#include "common/message/codes/service.hpp"

namespace relevo::net {
namespace {

using ProbeDeadline = std::chrono::steady_clock::time_point;

bool is_ready_by(int socket, short events, ProbeDeadline deadline) {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now()).count();
  pollfd entry{socket, events, 0};
  return left > 0 && ::poll(&entry, 1, static_cast<int>(left)) == 1;
}

Result<io::Fd> connect_by(const Address& target, ProbeDeadline deadline) {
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
  io::Fd socket(::socket(found->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!socket.valid() || (::connect(socket.get(), found->ai_addr, found->ai_addrlen) != 0 && errno != EINPROGRESS))
    return failure(errno);
  if (!is_ready_by(socket.get(), POLLOUT, deadline)) return failure(ETIMEDOUT);
  int error = 0;
  socklen_t size = sizeof error;
  if (::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size) != 0) return failure(errno);
  // A server that resets the connection has accepted it first.
  if (error != 0 && error != ECONNRESET) return failure(error);
  return socket;
}

}  // namespace

Status probe_tcp(const Address& target, Duration limit) {
  const auto socket = connect_by(target, std::chrono::steady_clock::now() + limit);
  return socket ? Status{} : pass(socket.error());
}

Status probe_http(const Address& target, const std::string& host, const std::string& path, Duration limit) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  const auto socket = connect_by(target, deadline);
  if (!socket) return pass(socket.error());
  const auto url = fmt::format("http://{}{}", to_string(target), path);
  const auto request =
      fmt::format("GET {} HTTP/1.1\r\nHost: {}\r\nUser-Agent: relevo-healthcheck\r\nConnection: close\r\n\r\n", path,
                  host.empty() ? to_string(target) : host);
  // The request fits into the empty send buffer of a new connection.
  if (::send(socket->get(), request.data(), request.size(), MSG_NOSIGNAL) != static_cast<ssize_t>(request.size()))
    return fail(msg::service::no_response(url));
  constexpr auto status_offset = std::string_view("HTTP/1.1 ").size(), status_length = std::size_t{3};
  std::string response;
  while (response.size() < status_offset + status_length) {
    std::array<char, 16384> buffer{};
    const auto count =
        is_ready_by(socket->get(), POLLIN, deadline) ? ::recv(socket->get(), buffer.data(), buffer.size(), 0) : 0;
    if (count <= 0) return fail(msg::service::no_response(url));
    response.append(buffer.data(), static_cast<std::size_t>(count));
  }
  const auto status = response.substr(status_offset, status_length);
  if (!response.starts_with("HTTP/1.") || status.find_first_not_of("0123456789") != std::string::npos)
    return fail(msg::service::no_response(url));
  return status[0] == '2' || status[0] == '3' ? Status{} : fail(msg::service::http_status(url, status));
}

}  // namespace relevo::net
