// Connects watchdog fencing to the stack and to the local clients.
#include <memory>
#include <utility>

#include "membership/daemon/daemon.hpp"
#include "membership/watchdog/host/service.hpp"

namespace relevo::membership {

void Daemon::start_watchdog() {
  watchdog::ServiceHooks hooks;
  hooks.membership = [this] {
    auto view = stack_->watchdog_membership();
    // Nothing may be confirmed to a client before it has received the membership change that waits for the disk.
    if (gate_.is_busy()) view.quorate = false;
    return view;
  };
  // These packets do not wait for the disk, because a slow disk must not reset a node.
  hooks.send = [this](const watchdog::Packet& packet) {
    outbox_.add(stack_->seal_watchdog_packet(packet.peer, packet.body));
    if (!in_turn_) send_later();
  };
  hooks.ping_arbiter = [this] {
    if (!setup_.config.quorum.device.configured) return;
    loop_.post([this] {
      step(stack::PingArbiter{});
      after_steps();
    });
  };
  hooks.publish = [this](const watchdog::State& state) { sessions_->set_watchdog_state(watchdog::encode(state)); };
  watchdog_ = std::make_unique<watchdog::Service>(loop_, setup_.root, setup_.self, stack_->status().incarnation,
                                                  std::move(hooks));
  watchdog_->configure(setup_.config);
}

void Daemon::drive_watchdog() {
  if (!watchdog_) return;
  watchdog_->check_membership();
  for (auto& [from, body] : std::exchange(watchdog_packets_, {})) watchdog_->receive({from, std::move(body)});
}

}  // namespace relevo::membership
