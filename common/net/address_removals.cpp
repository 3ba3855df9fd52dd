// Listens for RTM_DELADDR, and looks up its sender in /proc/net/netlink. Source: rtnetlink(7).
#include "common/net/address_removals.hpp"

#include <arpa/inet.h>
#include <linux/filter.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <fstream>
#include <sstream>

#include "common/net/netlink.hpp"

namespace relevo::net {

int open_address_removals() {
  std::array<sock_filter, 4> only_removals{{BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(nlmsghdr, nlmsg_type)),
                                            BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, htons(RTM_DELADDR), 0, 1),
                                            BPF_STMT(BPF_RET | BPF_K, UINT32_MAX), BPF_STMT(BPF_RET | BPF_K, 0)}};
  const int socket = open_events(RTMGRP_IPV4_IFADDR | RTMGRP_IPV6_IFADDR, only_removals);
  // The default buffer would lose the sender of all but the first 250 removals of a burst.
  constexpr int buffer_size = 2 << 20;
  ::setsockopt(socket, SOL_SOCKET, SO_RCVBUFFORCE, &buffer_size, sizeof buffer_size);
  return socket;
}

std::vector<AddressRemoval> read_address_removals(int socket) {
  std::vector<AddressRemoval> removals;
  alignas(nlmsghdr) std::array<char, Request::capacity> buffer{};
  for (;;) {
    const auto size = ::recv(socket, buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (size < 0 && errno == ENOBUFS) continue;
    if (size <= 0) return removals;
    for_each_message({buffer.data(), static_cast<std::size_t>(size)}, [&](const nlmsghdr* message) {
      const Attributes attributes(message, sizeof(ifaddrmsg));
      if (const auto ip = attributes.ip(attributes[IFA_LOCAL] != nullptr ? IFA_LOCAL : IFA_ADDRESS))
        removals.push_back({*ip, message->nlmsg_pid});
    });
  }
}

bool is_network_manager(std::uint32_t sender) {
  if (sender == 0) return ::access("/run/NetworkManager", F_OK) == 0 || ::access("/run/systemd/netif/state", F_OK) == 0;
  std::ifstream sockets("/proc/thread-self/net/netlink");
  for (std::string line; std::getline(sockets, line);) {
    std::string kernel_address;
    std::uint32_t protocol = 0, port = 0, groups = 0;
    std::istringstream columns(line);
    if (columns >> kernel_address >> protocol >> port >> std::hex >> groups && protocol == NETLINK_ROUTE &&
        port == sender)
      return (groups & RTMGRP_IPV4_IFADDR) != 0;
  }
  return false;
}

}  // namespace relevo::net
