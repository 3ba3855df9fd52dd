// The feeding rule; see feeder.hpp.
#include "membership/watchdog/feeder.hpp"

#include <algorithm>

namespace relevo::watchdog {

Feeder::Feeder(const Timing& timing, bool inherited, Instant now)
    : timing_(timing),
      inherited_(inherited),
      earliest_expiry_(inherited ? now : now + timing.timeout),
      latest_expiry_(now + timing.timeout),
      fed_(now) {}

Feeder::Feeder(const Timing& timing, const LastFeed& last, Instant now)
    : timing_(timing),
      inherited_(false),
      earliest_expiry_(last.earliest_expiry),
      latest_expiry_(last.latest_expiry),
      fed_(now) {}

bool Feeder::allows(Duration timeout, Instant proof, Instant now) const {
  // `now` is the later time only if a hypervisor has paused the watchdog.
  return std::max(latest_expiry_, now) + timeout <= proof + timing_.proof_lifetime;
}

bool Feeder::allows_last_feed(Instant proof, Instant now) const {
  // A new process may have to reopen the device, which feeds it with the regular timeout.
  return allows(inherited_ ? timing_.timeout : timing_.last_timeout, proof, now);
}

/// The last feed comes as late as a busy host can afford, which leaves the most time to stop the resources.
Instant Feeder::last_feed_due() const { return earliest_expiry_ - 400ms; }

std::optional<std::chrono::seconds> Feeder::decide(Instant proof, bool holds_nothing, Instant now) {
  const bool urgent = now >= last_feed_due();
  if (is_feeding() || (now < due() && !urgent)) return std::nullopt;
  const bool leaves_last_feed = now + timing_.timeout + timing_.last_timeout <= proof + timing_.proof_lifetime;
  const bool worthwhile = urgent || proof >= due() || leaves_last_feed;
  if (holds_nothing || (worthwhile && allows(timing_.timeout, proof, now)))
    decided_ = timing_.timeout;
  else if (urgent && allows_last_feed(proof, now))
    decided_ = timing_.last_timeout;
  else
    return std::nullopt;
  earliest_expiry_ = now + decided_;
  expiry_of_feed_ = std::max(latest_expiry_, now) + decided_;
  return decided_;
}

void Feeder::on_fed(Instant now) {
  // A failed feed leaves the earlier expiry in place.
  latest_expiry_ = std::max(latest_expiry_, now + decided_);
  longest_gap_ = std::max(longest_gap_, now - fed_);
  fed_ = now;
  expiry_of_feed_.reset();
  inherited_ = false;
}

void Feeder::add_deadlines(Deadline& next) const {
  next.add(due());
  next.add(last_feed_due());
}

}  // namespace relevo::watchdog
