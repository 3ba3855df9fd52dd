// A raw ICMP socket that sees echo replies only.
#include "common/io/echo.hpp"

#include <netinet/icmp6.h>
#include <netinet/ip.h>
#include <netinet/ip_icmp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "common/base/bytes.hpp"
#include "common/io/sockaddr.hpp"
#include "common/message/codes/io.hpp"

namespace relevo::io {

namespace {

constexpr int looks_for_an_answer = 16;
constexpr std::size_t icmp_header_size = 8;  // type, code, checksum, id, sequence: the same in both versions
/// The header, followed by the time of the request.
using EchoMessage = std::array<std::uint8_t, icmp_header_size + sizeof(Duration::rep)>;

std::uint16_t checksum(const EchoMessage& bytes) {
  std::uint32_t sum = 0;
  for (std::size_t i = 0; i < bytes.size(); i += 2) sum += static_cast<std::uint32_t>(bytes[i] << 8 | bytes[i + 1]);
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >> 16);
  return static_cast<std::uint16_t>(~sum);
}

void put(EchoMessage& bytes, std::size_t at, std::uint16_t value) {
  bytes[at] = static_cast<std::uint8_t>(value >> 8);
  bytes[at + 1] = static_cast<std::uint8_t>(value);
}

/// Errors in either only mean more to look at.
void see_replies_only(int fd, bool v6) {
  if (v6) {
    icmp6_filter filter;
    ICMP6_FILTER_SETBLOCKALL(&filter);
    ICMP6_FILTER_SETPASS(ICMP6_ECHO_REPLY, &filter);
    ::setsockopt(fd, IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof filter);
  } else {
    const std::uint32_t blocked = ~(1U << ICMP_ECHOREPLY);
    constexpr int icmp_filter_option = 1;  // ICMP_FILTER of linux/icmp.h, which does not go with netinet's header
    ::setsockopt(fd, SOL_RAW, icmp_filter_option, &blocked, sizeof blocked);
  }
}

/// The ICMP message in what a raw socket gives: IPv4 comes with its header.
BytesView message_in(BytesView packet, bool v6) {
  if (v6 || packet.empty()) return packet;
  return packet.subspan(std::min<std::size_t>(packet.size(), (packet[0] & 0x0fU) * 4U));
}

}  // namespace

Result<EchoSocket> EchoSocket::open(const Address& local) {
  const bool v6 = local.family == Address::Family::v6;
  Fd fd(::socket(v6 ? AF_INET6 : AF_INET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, v6 ? int{IPPROTO_ICMPV6} : int{IPPROTO_ICMP}));
  if (!fd.valid()) return fail(msg::io::icmp_socket_failed(errno_text(errno)));
  see_replies_only(fd.get(), v6);
  auto here = local;
  here.port = 0;
  const auto name = to_sockaddr(here);
  if (::bind(fd.get(), name.get(), name.length) != 0)
    return fail(msg::io::icmp_bind_failed(ip_text(local), errno_text(errno)));
  return EchoSocket(std::move(fd), local, static_cast<std::uint16_t>(::getpid()));
}

void EchoSocket::ask(const Address& host, Instant now) {
  const bool v6 = host.family == Address::Family::v6;
  EchoMessage message{};
  message[0] = v6 ? ICMP6_ECHO_REQUEST : ICMP_ECHO;
  put(message, 4, id_);
  const auto time = now.time_since_epoch().count();
  std::memcpy(&message[icmp_header_size], &time, sizeof time);
  if (!v6) put(message, 2, checksum(message));  // the kernel does it for IPv6
  auto to = host;
  to.port = 0;
  const auto name = to_sockaddr(to);
  if (::sendto(fd_.get(), message.data(), message.size(), MSG_DONTWAIT | MSG_NOSIGNAL, name.get(), name.length) > 0)
    looks_left_ = looks_for_an_answer;
}

std::vector<Address> EchoSocket::answers() {
  std::vector<Address> hosts;
  for (const auto& reply : expected_replies()) hosts.push_back(reply.host);
  return hosts;
}

std::vector<EchoReply> EchoSocket::expected_replies() {
  if (looks_left_ == 0) return {};
  --looks_left_;
  return read_replies();
}

std::vector<EchoReply> EchoSocket::read_replies() {
  std::vector<EchoReply> replies;
  const bool v6 = local_.family == Address::Family::v6;
  std::array<std::uint8_t, 128> packet;
  sockaddr_storage from{};
  socklen_t length = sizeof from;
  for (;;) {
    const auto size = ::recvfrom(fd_.get(), packet.data(), packet.size(), MSG_DONTWAIT, reinterpret_cast<sockaddr*>(&from), &length);
    if (size < 0) return replies;
    const auto message = message_in(BytesView(packet.data(), static_cast<std::size_t>(size)), v6);
    if (message.size() != EchoMessage().size() || message[0] != (v6 ? ICMP6_ECHO_REPLY : ICMP_ECHOREPLY)) continue;
    if ((message[4] << 8 | message[5]) != id_) continue;
    auto host = from_sockaddr(reinterpret_cast<const sockaddr*>(&from));
    host.port = 0;
    Duration::rep time = 0;
    std::memcpy(&time, &message[icmp_header_size], sizeof time);
    if (time >= 0) replies.push_back({host, Instant(Duration(time))});
  }
}

}  // namespace relevo::io
