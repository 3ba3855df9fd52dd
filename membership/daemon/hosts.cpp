// Echo requests to the hosts of peers that are silent, and their answers. What follows from them is the links' matter.
#include <fcntl.h>

#include "common/config/link_numbers.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/daemon/daemon.hpp"

namespace relevo::membership {

void Daemon::ask_hosts(const std::vector<links::AskHost>& hosts) {
  for (const auto& host : hosts) {
    if (!config::has_link(setup_.config, host.link.value)) continue;  // a reload has just removed it
    const auto& local = setup_.addresses.at(setup_.self).at(host.link.value);
    const auto known = echoes_.find(host.link);
    const bool has_moved = known != echoes_.end() && known->second && known->second->local() != local;
    if (known == echoes_.end() || has_moved) {
      auto socket = io::EchoSocket::open(local);
      if (!socket) log::write(Level::info, msg::membership::echo_unavailable(host.link, socket.error().reason));
      echoes_[host.link] = socket ? std::optional(std::move(*socket)) : std::nullopt;
      echo_waits_.erase(host.link);
    }
    auto& socket = echoes_[host.link];
    if (!socket) continue;
    socket->ask(host.to, loop_.now());
    if (stack_->is_watching() && !echo_waits_.contains(host.link)) await_echoes(host.link);
  }
}

/// The failure detector reads its replies at the next tick. A watch needs them at once, because a fence may be waiting.
void Daemon::await_echoes(LinkId link) {
  auto& wait = echo_waits_[link];
  if (!wait) {
    io::Fd copy(::fcntl(echoes_.at(link)->descriptor(), F_DUPFD_CLOEXEC, 0));
    if (!copy.valid()) return;  // the ticks still read the replies
    wait = std::make_unique<io::Readable>(loop_, std::move(copy));
  }
  wait->wait([this, link] {
    if (!stack_->is_watching()) {
      echo_waits_.erase(link);
      return;
    }
    if (!echo_waits_.contains(link)) return;
    await_echoes(link);
    in_turn_ = true;
    for (const auto& reply : echoes_.at(link)->read_replies()) step(stack::HostAnswered{link, reply.host, reply.asked});
    after_steps();
  });
}

void Daemon::hear_hosts() {
  for (auto& [link, socket] : echoes_) {
    if (!socket) continue;
    for (const auto& reply : socket->expected_replies()) step(stack::HostAnswered{link, reply.host, reply.asked});
  }
}

/// Silence becomes a verdict here, so what speaks against it is heard first.
void Daemon::tick() {
  hear_hosts();
  step(stack::Tick{});
}

}  // namespace relevo::membership
