// The parts of a story for two nodes whose quorum device is a witness or an arbiter, and can be replaced.
#include "tests/sim/stack/story_run.hpp"

namespace relevo::sim {

/// Stands in for the resource managers. Their CIBs are in sync whenever both nodes are in the ring.
void Story::schedule_reports() {
  world_.at(world_.now() + 1ms * chat_rng_.between(1, 100), [this] {
    for (const auto node : everyone()) {
      if (!world_.is_running(node) || world_.is_asleep(node)) continue;
      const auto& quorum = checker_.views.quorum(node);
      if (!quorum.witness) continue;
      const bool has_peer = quorum.members.size() == 2;
      const bool needs_vote = has_peer && !at_peace_ && world_.now() < needs_vote_until_[node];
      const bool is_in_sync = has_peer && !needs_vote;
      world_.input(node, witness::ManagerReport{.has_fencing = cast_.has_fencing,
                                                .is_in_sync = is_in_sync,
                                                .needs_vote = needs_vote,
                                                .active_resources = world_.boot(node) % 3,
                                                .confirmed_sync = is_in_sync ? quorum.witness->sync_request : 0});
    }
    schedule_reports();
  });
}

bool Story::apply_to_device(const Fault& f) {
  const auto disturb = [&](const StorePath& path) {
    for (const auto node : {f.node, f.other}) {
      world_.store_path(node) = path;
      later(f.span, [this, node] { world_.store_path(node) = {}; });
    }
    return true;
  };
  const bool is_awake = world_.is_running(f.node) && !world_.is_asleep(f.node);
  switch (f.kind) {
    case FaultKind::store_down:
      return disturb({.is_down = true});
    case FaultKind::store_slow:
      return disturb({.longest_delay = 50ms * static_cast<int>(1 + f.amount % 30)});
    case FaultKind::store_unreliable:
      return disturb({.fault_percent = 2 + f.amount % 30});
    case FaultKind::store_restored:
      world_.restore_stores(f.span);
      return true;
    case FaultKind::vote_needed:
      needs_vote_until_[f.node] = world_.now() + f.span;
      return true;
    case FaultKind::long_split:
      world_.partition({{1}, {2}});
      later(f.span, [this] { world_.heal(); });
      return true;
    case FaultKind::change_device:
      return is_awake && change_device(f);
    case FaultKind::unblock:
      return is_awake && unblock(f.node);
    default:
      return false;
  }
}

bool Story::change_device(const Fault& f) {
  auto next = world_.setup();
  next.version = ++world_.setup().version;
  Rng own(f.amount);
  next.quorum = draw_device(own);
  if (!world_.propose(f.node, config_text(next))) return false;
  world_.setup() = next;
  return true;
}

/// The peer stays off until the forced claim has ended.
bool Story::unblock(std::uint32_t node) {
  constexpr Duration command_time = 15s;
  const auto quorum = world_.status(node).quorum;
  if (quorum.members.size() > 1 || quorum.reason.find("'relevo quorum unblock'") == std::string::npos) return false;
  const auto peer = 3 - node;
  off_until_[peer] = world_.now() + command_time;
  shut(peer, command_time);
  world_.delete_hold(peer);
  return !world_.ask(node, stack::UnblockWitness{}).refused;
}

/// After all faults, the device must let a node continue alone: after the loss of its peer, and after its own restart.
std::optional<std::string> Story::fail_over() {
  const auto survivor = static_cast<std::uint32_t>(1 + rng_.below(2)), peer = 3 - survivor;
  if (!world_.status(survivor).quorum.device_configured) return std::nullopt;
  const auto is_quorate_alone = [&] {
    const auto& quorum = checker_.views.quorum(survivor);
    return quorum.quorate && quorum.members.size() == 1;
  };
  const auto failure = [&](std::string_view event) {
    return fmt::format("node {} has no quorum after {}: {}", survivor, event, world_.status(survivor).quorum.reason);
  };
  off_until_[peer] = Instant::max();
  world_.crash(peer);
  if (!world_.run_until(is_quorate_alone, 15s)) return failure("the loss of its peer");
  world_.crash(survivor);
  boot(survivor);
  if (!world_.run_until(is_quorate_alone, world_.has_hold(survivor) ? 5s : 40s)) return failure("its restart");
  return std::nullopt;
}

}  // namespace relevo::sim
