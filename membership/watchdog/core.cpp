// Routes the inputs to the components; see core.hpp.
#include "membership/watchdog/core.hpp"

#include <algorithm>
#include <utility>
#include <variant>
#include "common/message/codes/watchdog.hpp"

namespace relevo::watchdog {

Core::Core(const Options& options, Instant now)
    : voters_(options.self, options.incarnation, now),
      promises_(options.promises),
      protection_(options, voters_, promises_, disks_, now),
      now_(now) {}

Output Core::step(const Input& input, Instant now) {
  if (self_fenced_) return {};
  now_ = now;
  std::visit([this](const auto& event) { this->on(event); }, input);
  if (!out_.self_fence && !voters_.membership().votes.empty()) advance();
  if (out_.self_fence) {
    self_fenced_ = true;
    deadline_.reset();
    out_.notes.push_back({Level::error, msg::watchdog::self_fencing(out_.self_fence->reason)});
  }
  return std::exchange(out_, {});
}

void Core::advance() {
  Deadline next(now_);
  protection_.advance(voucher_.refuses(voters_.self(), now_), now_, out_, next);
  if (out_.self_fence) return;
  advance_fences(next);
  // Clearing a mailbox can overwrite a new fence request. That is harmless only if no node relies on the request.
  const bool may_clear = protection_.holds_nothing() || (!protection_.is_armed() && !protection_.is_arming());
  disks_.advance(may_clear, protection_.settings().sbd.requires_clean_slot, now_, out_);
  if (!is_enabled()) promises_.keep_only({});
  promises_.advance(now_, out_, next);
  deadline_ = next.earliest();
}

void Core::advance_fences(Deadline& next) {
  for (auto& [target, fence] : fences_) {
    std::optional<Status> result = check_target(target);
    if (*result && promises_.of(target) != fence.promise()) result = Status(fail(msg::watchdog::not_covered(target)));
    if (*result) result = fence.advance(voters_, voucher_, disks_, now_, out_, next);
    if (result) out_.fence_results.push_back({target, std::move(*result)});
  }
  for (const auto& result : out_.fence_results) on(CancelFence{result.target});
}

void Core::on(const Membership& membership) {
  if (membership.ring != voters_.membership().ring) protection_.require_proof(now_);
  voters_.update(membership, now_);
  promises_.keep_only(membership.votes);
}

Status Core::check_target(NodeId target) const {
  const auto& settings = protection_.settings();
  if (!settings.enabled) return fail(ErrorKind::unsupported, msg::watchdog::not_enabled());
  if (settings.paused) return fail(msg::watchdog::is_paused());
  if (!voters_.is_peer(target)) return fail(ErrorKind::invalid, msg::watchdog::invalid_target(target));
  const auto promise = promises_.of(target);
  if (!promise.covers()) return fail(msg::watchdog::not_covered(target));
  if (promise.disks != disks_.count()) return fail(msg::watchdog::disks_differ(target));
  if (promise.disks == 0 && voters_.is_pair()) return fail(msg::watchdog::two_node_needs_disk());
  return {};
}

void Core::on(const FenceRequest& request) {
  const auto target = request.target;
  on(CancelFence{target});
  // After a split of two nodes, each fences the other. The delay lets exactly one of them survive.
  const auto& membership = voters_.membership();
  const bool yields =
      voters_.is_pair() && !request.delayed && voters_.self() > target && !membership.members.contains(target);
  const auto delay =
      yields ? std::max(protection_.state().timeout, disks_.timeouts().value_or(sbd::Timeouts{}).watchdog) : 0s;
  fences_.try_emplace(target, request, promises_.of(target), voucher_.last_request(target).boot_id, delay, now_);
}

void Core::on(const CancelFence& cancel) {
  fences_.erase(cancel.target);
  disks_.forget_writes(cancel.target);
}

void Core::on(const Packet& packet) {
  const auto message = decode_packet(packet.body);
  if (!message || !voters_.is_peer(packet.peer)) return;
  std::visit([&](const auto& body) { this->receive(packet.peer, body); }, *message);
}

void Core::receive(NodeId from, const VouchRequest& request) {
  if (const auto vouch = voucher_.on_request(from, request, voters_, promises_, now_))
    out_.sends.push_back({from, encode_packet(*vouch)});
}

void Core::receive(NodeId from, const Vouch& vouch) {
  if (voters_.is_own(vouch.stamp, now_)) protection_.on_vouch(from, vouch);
}

void Core::receive(NodeId from, const FenceQuery& query) {
  const auto target = query.target;
  if (!is_enabled() || !voters_.membership().votes.contains(target)) return;
  // A node outside the partition may only believe that it has quorum. It must not cause a reset.
  const bool from_member = voters_.membership().members.contains(from);
  if (from_member) voucher_.refuse(target, now_);
  if (target != voters_.self()) {
    const SilenceReport report{query.stamp, target, voters_.rules(), voucher_.silence(target, voters_, now_),
                               promises_.of(target)};
    out_.sends.push_back({from, encode_packet(report)});
  } else if (from_member && query.action != FenceAction::wait && query.boot_id == protection_.boot_id()) {
    const auto action = query.action == FenceAction::off ? sbd::TimeoutAction::off : sbd::TimeoutAction::reboot;
    out_.self_fence = SelfFence{action, msg::watchdog::requested_by(from)};
  } else if (protection_.holds_nothing() && promises_.of(target).covers()) {
    out_.sends.push_back({from, encode_packet(IdleReport{query.stamp, protection_.boot_id()})});
  }
}

void Core::receive(NodeId from, const SilenceReport& report) {
  const auto fence = fences_.find(report.target);
  if (fence != fences_.end() && from != report.target && voters_.is_own(report.stamp, now_))
    fence->second.on_report(from, report, now_);
}

void Core::receive(NodeId from, const IdleReport& report) {
  const auto fence = fences_.find(from);
  if (fence != fences_.end() && voters_.is_own(report.stamp, now_)) fence->second.on_report(report);
}

State Core::state() const {
  State state;
  state.enabled = is_enabled();
  if (!state.enabled) return state;
  const auto header = disks_.timeouts();
  const Duration msgwait = header ? header->msgwait : 0s;
  const bool fences = protection_.settings().enabled && !protection_.settings().paused;
  for (const auto& [id, votes] : voters_.membership().votes) {
    auto node = id == voters_.self() ? protection_.state() : voucher_.last_request(id).state;
    node.node = id;
    node.fence_wait.reset();
    if (const auto promise = promises_.of(id); fences && promise.covers())
      node.fence_wait = std::max(promise.wait, msgwait);
    state.nodes.push_back(std::move(node));
  }
  return state;
}

}  // namespace relevo::watchdog
