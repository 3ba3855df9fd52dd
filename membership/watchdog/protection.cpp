// The local node's side of watchdog fencing. The rules are those of docs/internals/watchdog.md.
#include "membership/watchdog/protection.hpp"

#include <algorithm>
#include <utility>
#include "common/base/assert.hpp"
#include "common/message/codes/watchdog.hpp"

namespace relevo::watchdog {

namespace {

constexpr Duration unarmed_request_interval = 500ms;
constexpr Duration arm_retry_interval = 2s;
/// Missing disks are reported as a failure after this time. The node keeps trying.
constexpr Duration disk_start_timeout = 120s;

/// Returns how long before the expiry of its watchdog a node performs the action itself.
///
/// A crash dump is lost unless the daemon has started a process and extended the timeout by then. That margin is still
/// shorter than the 400 ms by which the last feed precedes the expiry.
Duration give_up_margin(sbd::TimeoutAction action) { return action == sbd::TimeoutAction::crashdump ? 300ms : 50ms; }

}  // namespace

Protection::Protection(const Options& options, const Voters& voters, PromiseStore& promises, Disks& disks, Instant now)
    : voters_(voters),
      promises_(promises),
      disks_(disks),
      boot_id_(options.boot_id),
      started_(now),
      configured_(now),
      delays_start_(!options.running) {
  if (!options.running) return;
  armed_ = *options.running;
  const auto timing = timing_of(armed_.arming.timers, armed_.granted);
  // The host outlives a recorded expiry only if a hypervisor has paused the watchdog. The expiry is then unknown.
  if (options.last_feed && now < options.last_feed->latest_expiry) {
    feeder_.emplace(timing, *options.last_feed, now);
    proof_ = options.last_feed->proof;
  } else {
    feeder_.emplace(timing, true, now);
  }
}

void Protection::configure(const Settings& settings, Instant now) {
  settings_ = settings;
  configured_ = arm_again_at_ = now;
  device_error_ = {};
  if (!settings.enabled) delays_start_ = false;
  require_proof(now);
}

void Protection::set_holdings(Holdings holdings, Instant now) {
  holdings_ = holdings;
  if (holdings != Holdings::wanted) return;
  wanted_since_ = now;
  require_proof(now);
}

void Protection::on_armed(const Armed& armed, Instant now, Output& out) {
  const auto timing = timing_of(armed.arming.timers, armed.granted);
  is_arming_ = false;
  armed_ = armed;
  feeder_.emplace(timing, false, now);
  out.last_feed = feeder_->last_feed(aged_proof());
  device_error_ = {};
  require_proof(now);
  out.notes.push_back(
      {Level::notice, msg::watchdog::armed(armed.arming.device, timing.timeout.count(), to_ms(timing.fence_wait))});
  if (const auto recommended = recommended_timeout(armed.arming.timers); timing.timeout < recommended)
    out.notes.push_back({Level::warning, msg::watchdog::short_timeout(timing.timeout.count(), recommended.count())});
}

void Protection::on_arm_failed(const UserMessage& reason, Instant now) {
  is_arming_ = false;
  device_error_ = reason;
  arm_again_at_ = now + arm_retry_interval;
}

void Protection::on_fed(const Fed& fed, Instant now, Output& out) {
  if (!feeder_) return;
  if (!fed.error.empty() && device_error_.empty()) out.notes.push_back({Level::error, fed.error});
  device_error_ = fed.error;
  feeder_->on_fed(now);
  if (fed.error.empty()) out.last_feed = feeder_->last_feed(aged_proof());
  if (!feeder_->allows_last_feed(aged_proof(), now)) require_proof(now);
}

void Protection::on_resumed(Duration suspended, Instant now) {
  // The other nodes have counted that time as silence, and may have fenced this node.
  suspended_ += suspended;
  resumed_ = wanted_since_ = now;
  require_proof(now);
}

void Protection::require_proof(Instant time) { required_proof_ = std::max(required_proof_, time); }

void Protection::advance(bool being_fenced, Instant now, Output& out, Deadline& next) {
  update_promise(now);
  // Rule 4: another node may rely on the watchdog until a quorum has stored the withdrawal.
  if (must_disarm() && !binding_promise().covers() && !feeder_->is_feeding()) {
    feeder_.reset();
    out.disarm = true;
    out.notes.push_back({Level::notice, msg::watchdog::disarmed()});
  }
  select_disks();
  update_state(now, out);
  if (is_enabled() || out.disarm) request_proof(now, out, next);
  if (is_enabled() && !being_fenced) update_proof();
  if (holdings_ == Holdings::wanted && !being_fenced && may_hold(now)) {
    RELEVO_ASSERT(!is_enabled() || !binding_promise().covers() || (feeder_ && feeder_->is_covered_by(aged_proof())),
                  "rule 2: the node gets permission, but could outlive its proof");
    holdings_ = Holdings::active;
    out.hold_confirmed = true;
  }
  // Rule P4 in docs/internals/safety.md: the daemons may stop only after no fence can rely on this watchdog.
  if (holdings_ == Holdings::unmanaged && !is_armed() && !is_arming_ && !binding_promise().covers())
    out.hold_confirmed = true;
  // The resource manager stops reporting, so its last report will be out of date.
  if (!is_enabled()) holdings_.reset();
  drive_device(now, out, next);
  RELEVO_ASSERT(!out.disarm || !binding_promise().covers(), "rule 4: the node disarms while its promise is binding");
  RELEVO_ASSERT(!out.feed || holds_nothing() || feeder_->is_covered_by(aged_proof()),
                "rule 1: the feed outlasts the proof");
}

void Protection::select_disks() {
  if (is_armed())
    disks_.configure(armed_.arming.disks, armed_.arming.slot_name, true);
  else if (settings_.enabled)
    disks_.configure(settings_.sbd.devices, settings_.sbd.node_name, false);
  else
    disks_.configure({}, {}, false);
}

void Protection::update_proof() {
  proof_ = std::max(proof_, disks_.proof());
  if (disks_.count() == 0 || settings_.sbd.survives_disk_loss) proof_ = std::max(proof_, vouches_.proof(voters_));
  if (proof_ >= resumed_) suspended_ = {};
}

void Protection::request_proof(Instant now, Output& out, Deadline& next) {
  const auto regular = [&] { return feeder_ ? feeder_->due() : requested_ + unarmed_request_interval; };
  if (now >= regular()) require_proof(regular());
  const bool waits = proof_ < required_proof_ || is_withdrawing() || holdings_ == Holdings::wanted;
  if (requested_ < required_proof_ || (waits && now >= requested_ + retry_interval)) {
    requested_ = now;
    voters_.send_to_peers(VouchRequest{voters_.stamp(now), voters_.rules(), announced_, boot_id_, state_}, out);
    vouches_.add(voters_.self(), {voters_.stamp(now), voters_.rules(), voters_.membership().ring});
    out.ping_arbiter = true;
    disks_.request_reads();
  }
  if (waits) next.add(requested_ + retry_interval);
  next.add(regular());
}

void Protection::drive_device(Instant now, Output& out, Deadline& next) {
  if (!feeder_) {
    if (out.disarm || is_arming_ || !may_arm(now)) return;
    out.arm = wanted_arming();
    is_arming_ = true;
    return;
  }
  out.feed = feeder_->decide(aged_proof(), holds_nothing(), now);
  auto expiry = feeder_->expiry();
  // Rule 1. A watchdog that has stood still during a suspend expires too late, so the daemon must act in its place.
  if (suspended_ > Duration::zero() && !holds_nothing())
    expiry = std::min(expiry, aged_proof() + feeder_->timing().proof_lifetime);
  const auto gives_up_at = expiry - give_up_margin(settings_.sbd.timeout_action);
  if (now >= gives_up_at) out.self_fence = SelfFence{settings_.sbd.timeout_action, msg::watchdog::proof_lost()};
  feeder_->add_deadlines(next);
  next.add(gives_up_at);
}

bool Protection::expects_reset(Instant now) const {
  return feeder_ && !holds_nothing() && now >= feeder_->due() + retry_interval &&
         !feeder_->allows_last_feed(aged_proof(), now);
}

bool Protection::wants_watchdog() const {
  return settings_.enabled && !is_paused() && !settings_.sbd.watchdog_device.empty();
}

Arming Protection::wanted_arming() const {
  const auto& file = settings_.sbd;
  auto timeout = file.watchdog_timeout;
  if (const auto header = disks_.timeouts())
    timeout = header->watchdog;
  else if (disks_.count() != 0)
    timeout = armed_.arming.wanted;
  return {file.watchdog_device, file.devices, file.node_name, std::max(timeout, minimum_timeout(settings_.timers)),
          settings_.timers};
}

/// Unusable new settings leave the watchdog armed with the old ones.
bool Protection::must_disarm() const {
  return is_armed() && (!wants_watchdog() || (settings_.problem.empty() && wanted_arming() != armed_.arming));
}

bool Protection::may_arm(Instant now) const {
  // During a pause, a node that cannot withdraw its promise must still keep it.
  const bool bound = settings_.enabled && binding_promise().covers() && !settings_.sbd.watchdog_device.empty();
  if (!(wants_watchdog() || bound) || !settings_.problem.empty() || !holdings_ || now < arm_again_at_) return false;
  if (disks_.usable() < disks_.required() || disks_.is_clearing()) return false;
  const auto header = disks_.timeouts();
  const auto msgwait = header ? header->msgwait : 2 * settings_.sbd.watchdog_timeout;
  const auto delay = settings_.sbd.delays_start_by_msgwait ? msgwait : settings_.sbd.start_delay;
  if (delays_start_ && now < started_ + delay) return false;
  // Without a recent proof, the end of a pause would reset every node that is still cut off.
  return now - aged_proof() <= std::max(unarmed_request_interval, settings_.timers.link_timeout);
}

/// Rule 2. Until this returns true, any other node may count this node as fenced without waiting.
bool Protection::may_hold(Instant now) const {
  if (!is_enabled()) return true;
  const auto promise = binding_promise();
  // Without a watchdog, the node may hold resources only if no other node relies on one.
  if (!feeder_) return !wants_watchdog() && !promise.covers();
  // The other nodes must know the wait that this watchdog needs. A clear could erase a new fence request.
  if (promise != armed_promise() || mode(now) != Mode::armed || disks_.is_clearing()) return false;
  // Feeds have needed no proof so far, so the current expiry must be checked against a new one.
  if (proof_ < wanted_since_ || !feeder_->is_covered_by(proof_) || !voters_.may_act()) return false;
  // A node that was fenced while it held nothing must learn of the membership change before it starts anything.
  if (vouches_.ring_vouched_since(wanted_since_, voters_)) return true;
  return voters_.is_pair() && disks_.proof() >= wanted_since_;
}

Promise Protection::armed_promise() const {
  return {feeder_->timing().fence_wait, static_cast<std::uint8_t>(armed_.arming.disks.size()), armed_.arming.slot_name};
}

std::optional<Promise> Protection::wanted_promise(Instant now) const {
  if (is_armed()) return must_disarm() ? Promise{} : armed_promise();
  if (!wants_watchdog() || (holdings_ == Holdings::active && !failure(now).empty())) return Promise{};
  // The promise of the previous boot stays true, because the node starts nothing before it is armed.
  return std::nullopt;
}

bool Protection::is_withdrawing() const { return announced_ && !announced_->covers() && binding_promise().covers(); }

std::optional<Promise> Protection::announcement_for(const std::optional<Promise>& wanted) const {
  if (!wanted) return std::nullopt;
  // Rule 4: a binding promise is never changed. It is withdrawn first.
  if (*wanted != binding_promise()) return Promise{};
  // A promise that is not on the local disk would be forgotten by the next process.
  if (wanted->covers() && !promises_.is_stored(voters_.self())) return std::nullopt;
  return wanted;
}

void Protection::update_promise(Instant now) {
  const auto self = voters_.self();
  if (is_withdrawing() && vouches_.withdrawal_stored_since(announced_since_, voters_)) promises_.set(self, {});
  const auto wanted = wanted_promise(now);
  if (wanted && !binding_promise().covers()) promises_.set(self, *wanted);
  auto announcement = announcement_for(wanted);
  if (announcement == announced_) return;
  announced_ = std::move(announcement);
  announced_since_ = now;
  require_proof(now);
}

UserMessage Protection::failure(Instant now) const {
  if (!settings_.problem.empty()) return settings_.problem;
  if (!device_error_.empty()) return device_error_;
  if (!promises_.is_stored(voters_.self())) return promises_.error();
  if (disks_.usable() < disks_.required() && now - configured_ >= disk_start_timeout) return disks_.problem();
  return {};
}

Mode Protection::mode(Instant now) const {
  if (is_armed() && (announced_ == armed_promise() || must_disarm())) return Mode::armed;
  if (!settings_.enabled) return Mode::disabled;
  if (!wants_watchdog() && !binding_promise().covers()) return is_paused() ? Mode::paused : Mode::no_device;
  return failure(now).empty() ? Mode::starting : Mode::failed;
}

void Protection::update_state(Instant now, Output& out) {
  NodeState state{.node = voters_.self(), .mode = mode(now), .problem = failure(now)};
  if (state.problem.empty()) state.problem = disks_.problem();
  if (state.problem.empty() && is_withdrawing() && now - announced_since_ > 2s)
    state.problem = msg::watchdog::withdrawal_pending();
  state.disks = static_cast<std::uint8_t>(disks_.count());
  state.usable_disks = static_cast<std::uint8_t>(disks_.usable());
  if (feeder_) {
    state.timeout = armed_.granted.timeout;
    state.driver = armed_.driver;
    state.grade = armed_.grade;
    state.longest_gap = std::chrono::floor<std::chrono::milliseconds>(feeder_->longest_gap());
  }
  if (state.mode != state_.mode) {
    require_proof(now);  // The request tells the other nodes.
    if (state.mode == Mode::failed) out.notes.push_back({Level::error, msg::watchdog::cannot_arm(state.problem)});
  }
  state_ = std::move(state);
}

}  // namespace relevo::watchdog
