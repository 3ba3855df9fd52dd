// Reads the advertisements from a raw socket. Source: RFC 4861, sections 4.4 and 7.2.4.
#include "common/net/duplicate_probe.hpp"

#include <netinet/icmp6.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <span>

namespace relevo::net {

DuplicateProbe::DuplicateProbe(const std::vector<Link>& own_links)
    : socket_(::socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6)) {
  icmp6_filter filter{};
  ICMP6_FILTER_SETBLOCKALL(&filter);
  ICMP6_FILTER_SETPASS(ND_NEIGHBOR_ADVERT, &filter);
  ::setsockopt(socket_.get(), IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof filter);
  constexpr int buffer_size = 4 << 20;
  ::setsockopt(socket_.get(), SOL_SOCKET, SO_RCVBUFFORCE, &buffer_size, sizeof buffer_size);
  for (const auto& link : own_links)
    if (!link.mac.empty()) own_macs_.emplace(link.mac.begin(), link.mac.end());
}

void DuplicateProbe::ask(const Link& link, const Address& ip) {
  // With the unspecified address, the kernel chooses the link-local address as the source.
  (void)solicit(link, {{Address{Address::Family::v6}, ip}});
  // This host answers too, and those answers must not fill the buffer.
  read_answers();
}

const std::set<Address>& DuplicateProbe::duplicates() {
  read_answers();
  return duplicates_;
}

void DuplicateProbe::read_answers() {
  constexpr std::size_t option_head = 2, mac_offset = sizeof(nd_neighbor_advert) + option_head;
  // The limit keeps a flood of advertisements from blocking the caller.
  constexpr int max_packets = 4096;
  std::array<std::uint8_t, 128> packet{};
  for (int count = 0; count < max_packets; ++count) {
    const auto size = ::recv(socket_.get(), packet.data(), packet.size(), 0);
    if (size < 0) return;
    // The answer to a multicast solicitation always has the sender's link-layer address.
    if (static_cast<std::size_t>(size) <= mac_offset || packet[sizeof(nd_neighbor_advert)] != ND_OPT_TARGET_LINKADDR)
      continue;
    const auto sender = std::span(packet).first(static_cast<std::size_t>(size)).subspan(mac_offset);
    const auto is_sender = [&](const Bytes& mac) {
      return mac.size() <= sender.size() && std::ranges::equal(mac, sender.first(mac.size()));
    };
    if (std::ranges::any_of(own_macs_, is_sender)) continue;
    Address target{Address::Family::v6};
    std::memcpy(target.bytes.data(), packet.data() + offsetof(nd_neighbor_advert, nd_na_target), target.bytes.size());
    duplicates_.insert(target);
  }
}

}  // namespace relevo::net
