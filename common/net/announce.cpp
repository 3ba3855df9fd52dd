// See announce.hpp. Source: RFC 826, RFC 5227 section 3 (ARP); RFC 4861 sections 7.2.2 and 7.2.6 (neighbor discovery).
#include "common/net/announce.hpp"

#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <net/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <optional>

#include "common/base/bytes.hpp"
#include "common/message/codes/net.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

class Socket {
 public:
  Socket(int domain, int type, int protocol) : fd_(::socket(domain, type | SOCK_CLOEXEC, protocol)) {}
  ~Socket() {
    if (fd_ >= 0) ::close(fd_);
  }
  Socket(const Socket&) = delete;
  Socket& operator=(const Socket&) = delete;
  [[nodiscard]] int fd() const { return fd_; }

 private:
  int fd_;
};

/// Turns the errno of a send into its outcome. `message` takes the address, the interface and the cause.
template <class Message>
Status outcome_of_send(int error, Message message, const Link& link, const Address& ip) {
  if (error == 0) return {};
  return fail(error == EPERM ? ErrorKind::permission : ErrorKind::failed,
              message(ip_text(ip), link.name, errno_text(error)));
}

void put_big_endian(Bytes& out, std::uint16_t v) {
  out.push_back(static_cast<std::uint8_t>(v >> 8));
  out.push_back(static_cast<std::uint8_t>(v & 0xff));
}

/// Builds an ARP packet, which is gratuitous if `sender` equals `target`. The target hardware address names no host in
/// a request, and equals the sender's in a reply. Otherwise Linux and some other systems ignore the announcement.
Bytes arp_packet(const Link& link, const Address& sender, const Address& target, std::uint16_t operation) {
  Bytes out;
  put_big_endian(out, link.hardware);
  put_big_endian(out, ETH_P_IP);
  out.push_back(static_cast<std::uint8_t>(link.mac.size()));
  out.push_back(4);
  put_big_endian(out, operation);
  const auto put_ip = [&](const Address& ip) { out.insert(out.end(), ip.bytes.begin(), ip.bytes.begin() + 4); };
  out.insert(out.end(), link.mac.begin(), link.mac.end());
  put_ip(sender);
  if (operation == ARPOP_REQUEST)
    out.resize(out.size() + link.mac.size());
  else
    out.insert(out.end(), link.mac.begin(), link.mac.end());
  put_ip(target);
  return out;
}

/// Broadcasts ARP packets. Returns an errno, or 0.
int send_arp(const Link& link, const std::vector<Bytes>& packets, int socket = -1) {
  std::optional<Socket> own_socket;
  if (socket < 0) socket = own_socket.emplace(AF_PACKET, SOCK_DGRAM, 0).fd();
  if (socket < 0) return errno;
  // InfiniBand's hardware addresses are 20 bytes long, the structure has room for 8.
  sockaddr_ll head{};
  head.sll_family = AF_PACKET;
  head.sll_protocol = htons(ETH_P_ARP);
  head.sll_ifindex = link.index;
  head.sll_hatype = link.hardware;
  head.sll_halen = static_cast<std::uint8_t>(link.broadcast.size());
  constexpr auto fixed = offsetof(sockaddr_ll, sll_addr);
  alignas(sockaddr_ll) std::array<std::uint8_t, fixed + 255> to{};
  std::memcpy(to.data(), &head, fixed);
  std::memcpy(to.data() + fixed, link.broadcast.data(), head.sll_halen);
  const auto length = static_cast<socklen_t>(std::max(sizeof(sockaddr_ll), fixed + head.sll_halen));
  for (const auto& packet : packets) {
    if (::sendto(socket, packet.data(), packet.size(), MSG_DONTWAIT, reinterpret_cast<const sockaddr*>(to.data()),
                 length) < 0) {
      return errno;
    }
  }
  return 0;
}

/// Returns a message of neighbor discovery: `head`, and an option of type `option` with the interface's hardware address.
template <class Head>
Bytes discovery_message(const Head& head, std::uint8_t option, const Link& link) {
  Bytes out(sizeof(head));
  std::memcpy(out.data(), &head, sizeof(head));
  const std::size_t size = (2 + link.mac.size() + 7) / 8 * 8;
  out.push_back(option);
  out.push_back(static_cast<std::uint8_t>(size / 8));
  out.insert(out.end(), link.mac.begin(), link.mac.end());
  out.resize(sizeof(head) + size);
  return out;
}

Bytes advertisement(const Link& link, const Address& ip) {
  nd_neighbor_advert head{};
  head.nd_na_type = ND_NEIGHBOR_ADVERT;
  head.nd_na_flags_reserved = ND_NA_FLAG_OVERRIDE;
  // Without the flag its neighbours drop their default route through a router that moves its address.
  if (routes_ipv6(link)) head.nd_na_flags_reserved |= ND_NA_FLAG_ROUTER;
  std::memcpy(&head.nd_na_target, ip.bytes.data(), 16);
  return discovery_message(head, ND_OPT_TARGET_LINKADDR, link);
}

Bytes solicitation(const Link& link, const Address& target) {
  nd_neighbor_solicit head{};
  head.nd_ns_type = ND_NEIGHBOR_SOLICIT;
  std::memcpy(&head.nd_ns_target, target.bytes.data(), 16);
  return discovery_message(head, ND_OPT_SOURCE_LINKADDR, link);
}

using MulticastGroup = std::array<std::uint8_t, 16>;
constexpr MulticastGroup all_nodes{0xff, 0x02, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x01};

/// Source: RFC 4291, section 2.7.1.
MulticastGroup solicited_node_group(const Address& ip) {
  return {0xff, 0x02, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0x01, 0xff, ip.bytes[13], ip.bytes[14], ip.bytes[15]};
}

/// Sends a message of neighbor discovery from `ip`. Returns an errno, or 0.
int send_discovery(const Link& link, const Address& ip, const MulticastGroup& group, const Bytes& packet) {
  const Socket socket(AF_INET6, SOCK_RAW, IPPROTO_ICMPV6);
  if (socket.fd() < 0) return errno;
  const int hops = 255;  // receivers drop anything that could have crossed a router
  const int interface = link.index;
  sockaddr_in6 from{};
  from.sin6_family = AF_INET6;
  from.sin6_scope_id = static_cast<std::uint32_t>(link.index);
  std::memcpy(&from.sin6_addr, ip.bytes.data(), 16);
  auto to = from;
  std::memcpy(&to.sin6_addr, group.data(), group.size());
  if (::setsockopt(socket.fd(), IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof(hops)) < 0 ||
      ::setsockopt(socket.fd(), IPPROTO_IPV6, IPV6_MULTICAST_IF, &interface, sizeof(interface)) < 0 ||
      ::bind(socket.fd(), reinterpret_cast<const sockaddr*>(&from), sizeof(from)) < 0 ||
      ::sendto(socket.fd(), packet.data(), packet.size(), MSG_DONTWAIT, reinterpret_cast<const sockaddr*>(&to),
               sizeof(to)) < 0) {
    return errno;
  }
  return 0;
}

bool has_neighbors(const Link& link) { return !link.loopback && link.arp && !link.mac.empty(); }

}  // namespace

int open_arp_socket() {
  const int socket = ::socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  // The default buffer holds the announcements of about 130 addresses, and a slow interface would drop the others.
  constexpr int buffer_size = 4 << 20;
  ::setsockopt(socket, SOL_SOCKET, SO_SNDBUFFORCE, &buffer_size, sizeof buffer_size);
  return socket;
}

Status announce(const Link& link, const Address& ip, int arp_socket) {
  if (!has_neighbors(link)) return {};
  const int error = ip.family == Address::Family::v6
                        ? send_discovery(link, ip, all_nodes, advertisement(link, ip))
                        : send_arp(link, {arp_packet(link, ip, ip, ARPOP_REQUEST), arp_packet(link, ip, ip, ARPOP_REPLY)},
                                   arp_socket);
  return outcome_of_send(error, msg::net::announce_failed, link, ip);
}

Status solicit(const Link& link, const std::vector<Solicitation>& requests) {
  if (!has_neighbors(link)) return {};
  Status outcome;
  std::vector<Bytes> arp_requests;
  Address last_ipv4_target;
  for (const auto& [source, target] : requests) {
    if (target.family != Address::Family::v6) {
      arp_requests.push_back(arp_packet(link, source, target, ARPOP_REQUEST));
      last_ipv4_target = target;
    } else if (const int error = send_discovery(link, source, solicited_node_group(target), solicitation(link, target))) {
      outcome = outcome_of_send(error, msg::net::solicit_failed, link, target);
    }
  }
  // These share one socket. Closing a packet socket waits for every processor, which takes long on a busy host.
  if (const int error = arp_requests.empty() ? 0 : send_arp(link, arp_requests))
    outcome = outcome_of_send(error, msg::net::solicit_failed, link, last_ipv4_target);
  return outcome;
}

}  // namespace relevo::net
