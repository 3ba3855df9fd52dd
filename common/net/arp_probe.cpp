// Sends an ARP probe on a packet socket and waits for a reply.
#include "common/net/arp_probe.hpp"

#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "common/base/mac.hpp"
#include "common/message/codes/net.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

constexpr std::size_t mac_size = 6;
/// An ARP packet for IPv4 on Ethernet, byte for byte as on the wire.
struct Probe {
  std::array<std::uint8_t, 8> head{0, 1, 8, 0, mac_size, 4, 0, ARPOP_REQUEST};
  std::array<std::uint8_t, mac_size> sender_mac{};
  std::array<std::uint8_t, 4> sender_ip{};  // 0.0.0.0, so that the probe does not change any ARP cache
  std::array<std::uint8_t, mac_size> target_mac{};
  std::array<std::uint8_t, 4> target_ip{};
};
static_assert(sizeof(Probe) == 28);

struct PacketSocket {
  int fd = ::socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, htons(ETH_P_ARP));
  PacketSocket() = default;
  PacketSocket(const PacketSocket&) = delete;
  PacketSocket& operator=(const PacketSocket&) = delete;
  ~PacketSocket() {
    if (fd >= 0) ::close(fd);
  }
};

tl::unexpected<Error> arp_probe_error(int error, const Link& link, const Address& ip) {
  return fail(error == EPERM ? ErrorKind::permission : ErrorKind::failed,
              msg::net::arp_probe_failed(ip_text(ip), link.name, errno_text(error)));
}

}  // namespace

Result<std::optional<std::string>> arp_probe(const Link& link, const Address& ip, std::chrono::milliseconds timeout) {
  using Clock = std::chrono::steady_clock;
  if (link.loopback || !link.arp || link.mac.size() != mac_size || ip.family != Address::Family::v4)
    return std::optional<std::string>();
  const PacketSocket socket;
  if (socket.fd < 0) return arp_probe_error(errno, link, ip);
  sockaddr_ll link_address{};
  link_address.sll_family = AF_PACKET;
  link_address.sll_protocol = htons(ETH_P_ARP);
  link_address.sll_ifindex = link.index;
  if (::bind(socket.fd, reinterpret_cast<const sockaddr*>(&link_address), sizeof(link_address)) < 0)
    return arp_probe_error(errno, link, ip);
  link_address.sll_halen = mac_size;
  std::fill_n(link_address.sll_addr, mac_size, std::uint8_t{0xff});
  Probe probe;
  std::copy_n(link.mac.begin(), mac_size, probe.sender_mac.begin());
  std::copy_n(ip.bytes.begin(), 4, probe.target_ip.begin());
  if (::sendto(socket.fd, &probe, sizeof(probe), 0, reinterpret_cast<const sockaddr*>(&link_address),
               sizeof(link_address)) < 0)
    return arp_probe_error(errno, link, ip);
  const auto end = Clock::now() + timeout;
  for (auto now = Clock::now(); now < end; now = Clock::now()) {
    pollfd wait{socket.fd, POLLIN, 0};
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - now);
    if (::poll(&wait, 1, static_cast<int>(left.count())) <= 0) continue;
    Probe answer;
    if (::recv(socket.fd, &answer, sizeof(answer), MSG_DONTWAIT) < static_cast<ssize_t>(sizeof(answer))) continue;
    if (answer.head[7] == ARPOP_REPLY && answer.sender_ip == probe.target_ip && answer.sender_mac != probe.sender_mac)
      return std::optional(mac_text(answer.sender_mac));
  }
  return std::optional<std::string>();
}

}  // namespace relevo::net
