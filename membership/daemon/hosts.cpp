// Echo requests to the hosts of peers that are silent, and their answers. What follows from them is the links' matter.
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
    }
    if (auto& socket = echoes_[host.link]) socket->ask(host.to);
  }
}

void Daemon::hear_hosts() {
  for (auto& [link, socket] : echoes_) {
    if (!socket) continue;
    for (const auto& host : socket->answers()) step(stack::HostAnswered{link, host});
  }
}

/// Silence becomes a verdict here, so what speaks against it is heard first.
void Daemon::tick() {
  hear_hosts();
  step(stack::Tick{});
}

}  // namespace relevo::membership
