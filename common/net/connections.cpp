// Lists the TCP sockets, and aborts the selected ones with SOCK_DESTROY. Source: sock_diag(7).
#include "common/net/connections.hpp"

#include <linux/inet_diag.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <cstring>
#include <future>
#include <system_error>
#include <thread>
#include <vector>

#include "common/io/fd.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

using Clock = std::chrono::steady_clock;

/// In the other states, the peer has received the end of the stream, or has not completed its connect().
constexpr std::uint32_t open_states =
    1U << TCP_ESTABLISHED | 1U << TCP_SYN_RECV | 1U << TCP_CLOSE_WAIT | 1U << TCP_FIN_WAIT1;

struct DiagRequest {
  nlmsghdr header;
  inet_diag_req_v2 body;
};

DiagRequest diag_request(std::uint16_t type, std::uint16_t flags, std::uint8_t family, const inet_diag_sockid& id) {
  return {{sizeof(DiagRequest), type, static_cast<std::uint16_t>(NLM_F_REQUEST | flags), 0, 0},
          {family, IPPROTO_TCP, 0, 0, open_states, id}};
}

io::Fd open_diag_socket() { return io::Fd(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG)); }

/// An IPv4 client of a dual-stack listener has an IPv6 socket with an IPv4-mapped address.
Address local_address(const inet_diag_msg& socket) {
  in6_addr raw{};
  std::memcpy(&raw, socket.id.idiag_src, sizeof raw);
  const bool is_mapped = socket.idiag_family == AF_INET6 && IN6_IS_ADDR_V4MAPPED(&raw);
  Address ip;
  ip.family = socket.idiag_family == AF_INET || is_mapped ? Address::Family::v4 : Address::Family::v6;
  std::memcpy(ip.bytes.data(), &raw.s6_addr[is_mapped ? 12 : 0], ip_size(ip));
  return ip;
}

/// Appends a SOCK_DESTROY request for each connection of `ips` that is listed before `deadline`.
void list_connections(std::uint8_t family, const std::set<Address>& ips, Clock::time_point deadline,
                      std::vector<DiagRequest>& aborts) {
  const auto socket = open_diag_socket();
  const auto request = diag_request(SOCK_DIAG_BY_FAMILY, NLM_F_DUMP, family, {});
  if (::send(socket.get(), &request, sizeof request, 0) < 0) return;
  std::vector<char> part(32768);  // the most that the kernel puts into one part
  for (bool has_ended = false; !has_ended && Clock::now() < deadline;) {
    const auto size = ::recv(socket.get(), part.data(), part.size(), 0);
    if (size <= 0) return;
    for_each_message({part.data(), static_cast<std::size_t>(size)}, [&](const nlmsghdr* message) {
      has_ended = has_ended || message->nlmsg_type != SOCK_DIAG_BY_FAMILY;
      if (has_ended || payload_of(message).size() < sizeof(inet_diag_msg)) return;
      // The ID includes the socket's cookie. If the connection has ended meanwhile, the kernel finds the listener of
      // its port instead, and the cookie keeps it from aborting that.
      const auto& found = *family_header<inet_diag_msg>(message);
      if (ips.contains(local_address(found))) aborts.push_back(diag_request(SOCK_DESTROY, 0, family, found.id));
    });
  }
}

void abort_connections(const std::set<Address>& ips, Clock::time_point deadline) {
  // The list is complete before the first abort, because a listing skips sockets when others disappear.
  // It gets half of the time, so that a host with very many sockets still resets some.
  const auto listing_deadline = deadline - (deadline - Clock::now()) / 2;
  std::vector<DiagRequest> aborts;
  if (std::ranges::any_of(ips, [](const Address& ip) { return ip.family == Address::Family::v4; }))
    list_connections(AF_INET, ips, listing_deadline, aborts);
  list_connections(AF_INET6, ips, listing_deadline, aborts);
  // The kernel performs the requests during send(). It answers only with errors, and drops those that are not read.
  constexpr std::size_t requests_per_send = 64;
  const auto socket = open_diag_socket();
  for (std::size_t next = 0; next < aborts.size() && Clock::now() < deadline; next += requests_per_send) {
    const auto count = std::min(requests_per_send, aborts.size() - next);
    if (::send(socket.get(), &aborts[next], count * sizeof(DiagRequest), 0) < 0) return;
  }
}

}  // namespace

void reset_connections(std::set<Address> ips, Clock::time_point deadline) {
  // The first request makes the kernel load the module tcp_diag, which blocks while the disk is stalled. The work
  // therefore has its own thread. After the deadline that thread aborts nothing, because the address may have returned.
  std::packaged_task<void()> work([ips = std::move(ips), deadline] { abort_connections(ips, deadline); });
  const auto done = work.get_future();
  try {
    std::thread(std::move(work)).detach();
  } catch (const std::system_error&) {
    return;
  }
  done.wait_until(deadline);
}

}  // namespace relevo::net
