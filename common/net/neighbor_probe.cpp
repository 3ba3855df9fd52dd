// Builds the packets for a packet socket. Sources: RFC 5227, section 2.1.1, and RFC 4861, sections 4.3 and 4.4.
#include "common/net/neighbor_probe.hpp"

#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <net/if_arp.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <span>

#include "common/base/bytes.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

constexpr std::uint32_t arp_sender_mac = 8, arp_sender_ip = 14, arp_target_ip = 24, arp_size = 28;
constexpr std::uint32_t ipv6_header_size = 40, advertised_ip = 48;

/// These pass only answers, so that other traffic does not wake the process.
constexpr std::array<sock_filter, 8> arp_answers{{{BPF_LD | BPF_H | BPF_ABS, 0, 0, 6},
                                                  {BPF_JMP | BPF_JEQ | BPF_K, 4, 0, ARPOP_REPLY},
                                                  {BPF_LD | BPF_W | BPF_ABS, 0, 0, arp_sender_ip},
                                                  {BPF_MISC | BPF_TAX, 0, 0, 0},
                                                  {BPF_LD | BPF_W | BPF_ABS, 0, 0, arp_target_ip},
                                                  {BPF_JMP | BPF_JEQ | BPF_X, 0, 1, 0},
                                                  {BPF_RET | BPF_K, 0, 0, arp_size},
                                                  {BPF_RET | BPF_K, 0, 0, 0}}};
constexpr std::array<sock_filter, 6> advertisements{{{BPF_LD | BPF_B | BPF_ABS, 0, 0, 6},
                                                     {BPF_JMP | BPF_JEQ | BPF_K, 0, 3, IPPROTO_ICMPV6},
                                                     {BPF_LD | BPF_B | BPF_ABS, 0, 0, ipv6_header_size},
                                                     {BPF_JMP | BPF_JEQ | BPF_K, 0, 1, ND_NEIGHBOR_ADVERT},
                                                     {BPF_RET | BPF_K, 0, 0, advertised_ip + 16},
                                                     {BPF_RET | BPF_K, 0, 0, 0}}};

io::Fd open_filtered(std::uint16_t protocol, std::span<const sock_filter> filter) {
  // Without a protocol, the socket receives nothing before it has its filter.
  io::Fd socket(::socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  std::vector<sock_filter> code(filter.begin(), filter.end());
  const sock_fprog program{static_cast<std::uint16_t>(code.size()), code.data()};
  sockaddr_ll any{};
  any.sll_family = AF_PACKET;
  any.sll_protocol = htons(protocol);
  if (!socket.valid() || ::setsockopt(socket.get(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program) != 0 ||
      ::bind(socket.get(), reinterpret_cast<const sockaddr*>(&any), sizeof any) != 0)
    return {};
  // Some drivers charge 4 KiB for each answer, and a dropped answer looks like silence.
  const int buffer_size = 4 << 20;
  if (::setsockopt(socket.get(), SOL_SOCKET, SO_RCVBUFFORCE, &buffer_size, sizeof buffer_size) != 0)
    ::setsockopt(socket.get(), SOL_SOCKET, SO_RCVBUF, &buffer_size, sizeof buffer_size);
  return socket;
}

void append(Bytes& out, std::span<const std::uint8_t> bytes) { out.insert(out.end(), bytes.begin(), bytes.end()); }

/// The sender's address is 0.0.0.0.
Bytes arp_probe_packet(const Link& link, const Address& target) {
  Bytes out{0, ARPHRD_ETHER, 8, 0, 6, 4, 0, ARPOP_REQUEST};
  append(out, link.mac);
  out.resize(arp_target_ip);
  append(out, std::span(target.bytes).first(4));
  return out;
}

/// The source is the link-local address that belongs to the MAC address. Without a source, the packet would fail the
/// duplicate address detection of a host that is starting the address.
Bytes solicitation_packet(const Link& link, const Address& target) {
  constexpr std::uint8_t length = 32, hop_limit = 255;
  const auto& mac = link.mac;
  Bytes out{0x60, 0, 0, 0, 0, length, IPPROTO_ICMPV6, hop_limit};
  append(out, Bytes{0xfe, 0x80, 0, 0, 0, 0, 0, 0, static_cast<std::uint8_t>(mac[0] ^ 2U), mac[1], mac[2], 0xff, 0xfe,
                    mac[3], mac[4], mac[5]});
  append(out, Bytes{0xff, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0xff, target.bytes[13], target.bytes[14], target.bytes[15]});
  append(out, Bytes{ND_NEIGHBOR_SOLICIT, 0, 0, 0, 0, 0, 0, 0});
  append(out, target.bytes);
  append(out, Bytes{ND_OPT_SOURCE_LINKADDR, 1});
  append(out, mac);
  // The checksum also covers both addresses, the length and the protocol.
  std::uint32_t sum = length + IPPROTO_ICMPV6;
  for (std::size_t i = 8; i < out.size(); i += 2) sum += out[i] * 256U + out[i + 1];
  while (sum > 0xffff) sum = (sum & 0xffffU) + (sum >> 16U);
  out[ipv6_header_size + 2] = static_cast<std::uint8_t>(~sum >> 8U);
  out[ipv6_header_size + 3] = static_cast<std::uint8_t>(~sum);
  return out;
}

}  // namespace

Status NeighborProber::send(const Link& link, const Address& target, const std::optional<Mac>& receiver) {
  if (link.loopback || !link.arp || link.mac.size() != Mac().size()) return {};
  const bool is_ipv4 = target.family == Address::Family::v4;
  auto& socket = is_ipv4 ? ipv4_ : ipv6_;
  if (!socket.valid())
    socket = is_ipv4 ? open_filtered(ETH_P_ARP, arp_answers) : open_filtered(ETH_P_IPV6, advertisements);
  if (!socket.valid()) return fail(verbatim(errno_text(errno)));
  sockaddr_ll destination{};
  destination.sll_family = AF_PACKET;
  destination.sll_protocol = htons(is_ipv4 ? ETH_P_ARP : ETH_P_IPV6);
  destination.sll_ifindex = link.index;
  destination.sll_halen = Mac().size();
  const Mac everyone{0xff, 0xff, 0xff, 0xff, 0xff, 0xff},
      group{0x33, 0x33, 0xff, target.bytes[13], target.bytes[14], target.bytes[15]};
  std::ranges::copy(receiver.value_or(is_ipv4 ? everyone : group), std::begin(destination.sll_addr));
  const auto packet = is_ipv4 ? arp_probe_packet(link, target) : solicitation_packet(link, target);
  // A probe that cannot be sent is like one that is lost.
  ::sendto(socket.get(), packet.data(), packet.size(), 0, reinterpret_cast<const sockaddr*>(&destination),
           sizeof destination);
  return {};
}

std::vector<NeighborAnswer> NeighborProber::read() const {
  // A flood of packets must not keep the caller here.
  constexpr std::size_t max_answers = 4096;
  std::vector<NeighborAnswer> answers;
  for (const bool is_ipv4 : {true, false})
    for (std::size_t count = 0; count < max_answers; ++count) {
      std::array<std::uint8_t, advertised_ip + 16> packet{};
      sockaddr_ll source{};
      socklen_t source_size = sizeof source;
      const auto size = ::recvfrom((is_ipv4 ? ipv4_ : ipv6_).get(), packet.data(), packet.size(), 0,
                                   reinterpret_cast<sockaddr*>(&source), &source_size);
      if (size < 0) break;
      if (static_cast<std::size_t>(size) < (is_ipv4 ? arp_size : packet.size())) continue;
      auto& answer = answers.emplace_back(
          NeighborAnswer{{is_ipv4 ? Address::Family::v4 : Address::Family::v6}, {}, source.sll_ifindex});
      std::copy_n(&packet[is_ipv4 ? arp_sender_ip : advertised_ip], is_ipv4 ? 4 : 16, answer.ip.bytes.begin());
      std::copy_n(is_ipv4 ? &packet[arp_sender_mac] : std::begin(source.sll_addr), answer.sender.size(),
                  answer.sender.begin());
    }
  return answers;
}

}  // namespace relevo::net
