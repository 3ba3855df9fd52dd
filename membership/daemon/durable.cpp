// What a step wants done, and the disk: nothing that follows from a ring number leaves before that is written.
#include <utility>

#include "common/log/log.hpp"
#include "common/message/codes/membership.hpp"
#include "membership/daemon/daemon.hpp"

namespace relevo::membership {

void Daemon::perform(stack::Output output) {
  act(gate_.is_busy() || must_wait(output) ? gate_.keep(std::move(output)) : std::move(output));
}

/// The first one is written while nobody counts on this node yet, the others beside the loop: a disk may take longer than the
/// patience of the other nodes.
bool Daemon::must_wait(stack::Output& output) {
  const auto seq = std::exchange(output.store_ring_seq, std::nullopt);
  if (!seq || store_.has(*seq)) return false;
  if (!started_) {
    if (auto stored = store_.store(*seq); !stored) give_up(stored.error());
    return false;
  }
  gate_.close();
  sessions_->stand_still(true);
  // Joining nodes wait for their numbers, so this is rare; see membership/totem/ring_numbers.cpp.
  // The others go on without this node after `token`, and local programs would not hear of it in time.
  const auto limit = setup_.config.totem.token * 3 / 4;
  disk_limit_.after(limit,
                    [this, limit] { give_up({msg::membership::write_timeout(to_ms(limit)), ErrorKind::timeout}); });
  store_.store_later(*seq, [this](const Status& written) { on_durable(written); });
  return true;
}

void Daemon::report_reservation() {
  const stack::RingNumbersReserved state{store_.reserved(), !store_.trouble().empty()};
  if (started_ && std::exchange(reported_reservation_, state) != state) step(state);
}

void Daemon::on_durable(const Status& written) {
  if (failed_ || stopping_) return;
  disk_limit_.cancel();
  if (!written) return give_up(written.error());
  in_turn_ = true;
  gate_.open();
  while (auto output = gate_.next()) {
    if (must_wait(*output)) gate_.put_back(std::move(*output));
    else act(std::move(*output));
  }
  sessions_->stand_still(still_ || gate_.is_closed());
  after_steps();
  if (stop_when_written_ && !gate_.is_closed()) stop(*stop_when_written_);
}

/// Nothing that follows from the number may leave: a ring whose number is not on disk could come back after a restart. The ring
/// has moved inside the core already, so the only safe way on is a new start.
void Daemon::give_up(const Error& error) {
  log::write(Level::error, msg::membership::leaving_ring_not_stored(error.reason));
  failed_ = true;
  loop_.stop();
}

}  // namespace relevo::membership
