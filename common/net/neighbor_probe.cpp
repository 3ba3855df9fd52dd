// Waits for the advertisement on a raw socket. Source: RFC 4861, section 7.2.
#include "common/net/neighbor_probe.hpp"

#include <netinet/icmp6.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>

#include "common/io/fd.hpp"
#include "common/net/announce.hpp"

namespace relevo::net {

bool neighbor_answers(const Link& link, const Address& ip, std::chrono::milliseconds timeout) {
  using Clock = std::chrono::steady_clock;
  const io::Fd socket(::socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6));
  // With the unspecified address, the kernel chooses the source.
  if (::setsockopt(socket.get(), SOL_SOCKET, SO_BINDTOIFINDEX, &link.index, sizeof link.index) != 0 ||
      !solicit(link, {{Address{Address::Family::v6}, ip}}))
    return false;
  const auto end = Clock::now() + timeout;
  for (auto now = Clock::now(); now < end; now = Clock::now()) {
    pollfd readable{socket.get(), POLLIN, 0};
    ::poll(&readable, 1, static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(end - now).count()));
    nd_neighbor_advert answer{};
    if (::recv(socket.get(), &answer, sizeof answer, 0) == sizeof answer && answer.nd_na_type == ND_NEIGHBOR_ADVERT &&
        std::ranges::equal(answer.nd_na_target.s6_addr, ip.bytes))
      return true;
  }
  return false;
}

}  // namespace relevo::net
