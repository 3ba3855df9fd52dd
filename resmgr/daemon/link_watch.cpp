// Subscribes to the kernel's link notifications and polls the addresses. Source: rtnetlink(7), RTMGRP_LINK.
#include "resmgr/daemon/link_watch.hpp"

#include <linux/rtnetlink.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <optional>
#include <set>
#include <utility>

#include "common/io/readable.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/net/addresses.hpp"
#include "common/net/links.hpp"

namespace relevo::resmgr {
namespace {

/// The delay between a notification and the query. A shorter carrier loss causes no failover. The delay also limits the
/// rate of queries on a host where many interfaces are created and deleted.
constexpr auto link_debounce_time = std::chrono::milliseconds(250);
/// The interval for polling the networks. Address notifications are not used, because each lease renewal would cause
/// one. Only the cleanup of failures depends on the networks, so the delay is harmless.
constexpr auto network_poll_interval = std::chrono::seconds(5);
/// The interval grows by this much for each address, so that the load does not.
constexpr auto poll_time_per_address = std::chrono::milliseconds(25);

Result<controller::LinksUp> links_up() {
  const auto links = net::links();
  if (!links) return pass(links.error());
  const auto addresses = net::addresses();
  if (!addresses) return pass(addresses.error());
  controller::LinksUp out;
  std::set<int> up;
  for (const auto& link : *links) {
    if (!link.up || !link.lower_up) continue;
    out.interfaces.insert(link.name);
    up.insert(link.index);
  }
  for (const auto& address : *addresses)
    if (up.contains(address.interface)) out.networks.insert(fmt::format("{}/{}", ip_text(address.ip), address.prefix));
  return out;
}

}  // namespace

struct LinkWatch::Impl : std::enable_shared_from_this<LinkWatch::Impl> {
  Impl(io::Loop& loop, io::Fd fd, Handler h) : socket(loop, std::move(fd)), timer(loop), handler(std::move(h)) {}

  io::Readable socket;
  io::Timer timer;
  Handler handler;
  std::optional<controller::LinksUp> reported;

  void wait() {
    socket.wait([weak = weak_from_this()] {
      if (const auto self = weak.lock())
        self->timer.after(link_debounce_time, [self = self.get()] { self->refresh(); });
    });
  }

  /// Discards the notifications and queries the full state, because the kernel drops notifications in a burst.
  void refresh() {
    std::array<char, 32768> buffer{};
    while (::recv(socket.fd(), buffer.data(), buffer.size(), MSG_DONTWAIT) > 0 || errno == ENOBUFS) {
    }
    wait();
    report_changes();
  }

  void report_changes() {
    auto up = links_up();
    const auto addresses = up ? std::ssize(up->networks) : 0;
    timer.after(network_poll_interval + addresses * poll_time_per_address, [this] { report_changes(); });
    if (!up || reported == *up) return;
    reported = std::move(*up);
    handler(*reported);
  }
};

Result<std::unique_ptr<LinkWatch>> LinkWatch::start(io::Loop& loop, Handler handler) {
  io::Fd fd(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_ROUTE));
  sockaddr_nl to{};
  to.nl_family = AF_NETLINK;
  to.nl_groups = RTMGRP_LINK;
  if (!fd.valid() || ::bind(fd.get(), reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0)
    return fail(msg::resmgrd::link_monitor_failed(io::errno_text(errno)));
  auto impl = std::make_shared<Impl>(loop, std::move(fd), std::move(handler));
  loop.post([weak = std::weak_ptr(impl)] {
    if (const auto self = weak.lock()) self->refresh();
  });
  return std::unique_ptr<LinkWatch>(new LinkWatch(std::move(impl)));
}

LinkWatch::LinkWatch(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}
LinkWatch::~LinkWatch() { impl_->timer.cancel(); }

}  // namespace relevo::resmgr
