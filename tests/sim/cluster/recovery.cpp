// Checks that the cluster recovers by itself. The faults end, but nobody repairs a host.
//
// The administrator only undoes the temporary settings, and corrects the parameters of a fence device. Where a person
// must decide, the administrator runs the command that the status or a refusal names, and no other.
#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {
namespace {

/// Operations and fence calls that began during the faults can take 150 s. A boot, a fence delay and the expiry of a
/// failure can follow. docs/TESTING.md states this bound.
constexpr Duration recovery_limit = 8min;
/// The administrator leaves the cluster alone for this long before running a command that it names.
constexpr Duration patience = 150s;
/// A recovery that needs more commands than this goes round in circles.
constexpr int most_commands = 6;

/// Returns the words of each command that the message quotes, without the leading `relevo`.
std::vector<std::vector<std::string>> quoted_commands(const UserMessage& message) {
  constexpr std::string_view opening = "'relevo ";
  const auto text = message.text();
  std::vector<std::vector<std::string>> commands;
  for (auto at = text.find(opening); at != std::string::npos; at = text.find(opening, at + 1)) {
    const auto begin = at + opening.size();
    commands.push_back(words(text.substr(begin, text.find('\'', begin) - begin)));
  }
  return commands;
}

}  // namespace

void World::end_with_recovery() {
  if (scenario_.checks_recovery) run_step({"recover", rng_.chance(1, 2) ? random_host().id.value : 0});
  run_step({"settle"});
}

void World::recover(Host* stays_down) {
  if (failed()) return;
  log("all faults end, and the cluster must recover by itself");
  const bool keeps_down = stays_down != nullptr && may_stay_down(*stays_down);
  is_direct_cable_dead_ = keeps_down && nodes_.size() == 2 && std::ranges::none_of(nodes_, &Host::has_carrier);
  end_faults();
  is_recovering_ = is_calm_ = true;
  refusal_ = {};
  for (auto* host : nodes_) end_outage(*host, keeps_down && host == stays_down);
  const auto began = now_;
  auto unaided_since = now_;
  int commands = 0;
  // The change comes last, because it causes a new plan, which would hide a cluster that has stopped trying.
  std::optional<std::string> test_change;
  while (!failed()) {
    restart_crashed_daemons();
    undo_settings();
    auto obstacle = recovery_obstacle();
    if (obstacle.empty()) {
      if (!test_change) test_change = std::to_string(++last_id_);
      const auto* host = quorate_host();
      if (host->process->controller.snapshot().cib.find(R"(name="sim-test" value=")" + *test_change) !=
          std::string::npos)
        break;
      if (host->process->open_changes == 0) configure({set_property("sim-test", *test_change)});
      obstacle = "the cluster accepts no change";
    }
    if (now_ > unaided_since + patience && harmless_fault_.empty() && planned_work_.empty() && follow_advice()) {
      unaided_since = now_;
      if (++commands > most_commands) violation(Check::no_recovery, "the commands do not help: " + obstacle);
    }
    if (now_ > unaided_since + recovery_limit) {
      if (const auto* host = quorate_host()) log("the CIB:\n{}", host->process->controller.snapshot().cib);
      violation(Check::no_recovery, fmt::format("{}. The cluster says: {}", obstacle, join_messages(advice(), "; ")));
      break;
    }
    advance(std::clamp<Duration>((now_ - unaided_since) / 8, 500ms, 5s));
  }
  const auto took = now_ - began;
  // The wait would change the course of the other clusters, whose seeds are known to find bugs.
  if (scenario_.takeovers) require_power_on();
  is_recovering_ = is_calm_ = is_direct_cable_dead_ = false;
  if (failed()) return;
  count(commands > 0  ? "recoveries with a command"
        : took < 1min ? "recoveries within 1 min"
        : took < 4min ? "recoveries within 4 min"
                      : "recoveries within 8 min");
}

bool World::may_stay_down(const Host& host) const {
  // No cluster can continue from disks that have never had the configuration.
  const auto has_configuration = [](const Host* node) { return node->disk.stored.proven; };
  const bool is_down = (!host.up && !host.booting) || host.is_hung || host.stays_stopped;
  return is_down && std::ranges::all_of(nodes_, has_configuration);
}

/// Does what the fault itself would have done later. A node that a fence has powered off stays off, and a hung one
/// stays hung.
void World::end_outage(Host& host, bool stays_down) {
  host.disk.full = host.disk.run_full = host.has_crash_loop = false;
  host.agent_time.reset();
  if (stays_down) {
    host.broken = true;
    host.board_dead = host.board_dead && choose("dead-board", rng_.below(3)) == 1;
    log("{} stays down{}", host.name, host.board_dead ? ", and so does its management board" : "");
    count("recoveries without one node");
    return;
  }
  host.board_dead = host.stays_stopped = host.broken = false;
  if (std::exchange(host.has_lost_power, false)) set_switch(host, host.switched_on, true);
  begin_boot(host);
}

/// Does what systemd does. It does not restart a resource manager that has exited because its node was fenced.
void World::restart_crashed_daemons() {
  for (auto* host : nodes_) {
    start_membership(*host);
    if (!host->has_exited_after_fence) start_process(*host);
    if (host->watchdog.daemon) clear_reported_slots(*host);
  }
}

Host* World::quorate_host() {
  const auto found = std::ranges::find_if(nodes_, [this](const Host* host) {
    return host->process && !host->is_hung && host->process->controller.is_synced() && bus_.at(host->id).quorum.quorate;
  });
  return found == nodes_.end() ? nullptr : *found;
}

void World::undo_settings() {
  if (const auto* host = quorate_host(); host != nullptr && host->process->open_changes == 0) repair_configuration();
}

std::string World::recovery_obstacle() {
  const auto* reader = quorate_host();
  if (reader == nullptr) return "no node has quorum";
  std::vector<std::string> resources{"r0", "r1", "r2"};
  if (scenario_.has_guest()) resources.emplace_back(guest);
  if (scenario_.has_fencing()) resources.emplace_back(database);
  for (const auto& resource : resources) {
    const auto serves = [&](Host* host) {
      expire_leases(*host);
      const auto& service = host->services[resource];
      return host->process && !host->paused && has_storage_access(*host) &&
             (resource == database ? service.promoted : service.running);
    };
    if (std::ranges::none_of(nodes_, serves)) return resource + " is not running";
  }
  return remaining_setting(reader->process->controller.snapshot().cib);
}

std::vector<UserMessage> World::advice() {
  const auto* host = quorate_host();
  if (host == nullptr) return {};
  const auto own = host->process->controller.snapshot();
  const resmgr::Snapshot snapshot{own.cib,    own.local_node, own.dc,     own.quorate, own.quorum_reason,
                                  own.synced, own.idle,       own.fences, own.holds};
  auto messages = status::build(host->process->controller.document(), snapshot, {wall(), 0s}).value().warnings;
  if (!refusal_.empty()) messages.push_back(refusal_);
  return messages;
}

bool World::follow_advice() {
  auto* host = quorate_host();
  if (host == nullptr || host->process->controller.snapshot().cib.find(R"(have-quorum="1")") == std::string::npos)
    return restore_quorum();
  for (const auto& message : advice()) {
    for (const auto& command : quoted_commands(message))
      if (run_named_command(*host, command, message)) return true;
    // These refusals ask for the start of the offline nodes.
    for (const MessageId code :
         {MessageId(msg::controller::absent_node_may_be_newer), MessageId(msg::controller::too_few_resource_managers)})
      if (!message.find(code).empty() && restore_quorum()) return true;
  }
  return false;
}

/// The simulator has no membership daemon to ask, so this repeats what `relevo status` says without quorum: start the
/// missing nodes. If that is impossible and the node waits for all, power them off and run `relevo quorum unblock`.
bool World::restore_quorum() {
  bool has_acted = false;
  for (auto* host : nodes_) {
    if (host->broken || host->booting || (host->process && !host->is_hung)) continue;
    record_fault("the administrator reboots a missing node", host);
    count("missing nodes that the administrator started");
    crash_host(*host);
    host->switched_on = host->outlet_a = host->outlet_b = true;
    begin_boot(*host);
    has_acted = true;
  }
  if (has_acted) return true;
  for (auto* host : nodes_) {
    auto& peer = peer_of(*host);
    if (!host->process || host->is_hung || !peer.broken) continue;
    if (unblock_witness(*host)) return true;
    if (!bus_.at(host->id).quorum.waiting_for_all) continue;
    power_off_by_hand(peer);
    log("the administrator runs 'relevo quorum unblock' on {}", host->name);
    count("named commands: quorum unblock");
    may_discard_changes_ = true;
    bus_.cancel_wait_for_all(host->id);
    return true;
  }
  return false;
}

void World::power_off_by_hand(Host& host) {
  record_fault("the administrator powers off a node", &host);
  host.has_lost_power = false;
  set_switch(host, host.switched_on, false);
  advance(2s);
}

/// Whether a power device can reach the node. Wrong parameters do not count, because the administrator corrects them.
bool World::has_working_power_device(const Host& target) const {
  return scenario_.fencing == Fencing::power_levels || (scenario_.has_power_device() && !target.board_dead);
}

bool World::run_named_command(Host& host, const std::vector<std::string>& command, const UserMessage& source) {
  const auto begins_with = [&](std::string_view first, std::string_view second, std::size_t size) {
    return command.size() == size && command[0] == first && command[1] == second;
  };
  const auto named = [this](std::string_view name) {
    const auto found = std::ranges::find(nodes_, name, &Host::name);
    return found == nodes_.end() ? nullptr : *found;
  };
  Host* target = nullptr;
  controller::Request named_request;
  if (begins_with("stonith", "confirm", 3)) {
    target = named(command[2]);
    // A cluster that asks for a confirmation in place of a fence that would work has stopped trying.
    const bool is_about_changes = !source.find(msg::controller::peer_may_be_newer).empty();
    // A node in safe mode calls no device.
    const bool can_fence = host.process->controller.snapshot().cib.find(cib::safe_mode_notice) == std::string::npos;
    if (target == nullptr || (can_fence && has_working_power_device(*target) && !is_about_changes)) return false;
    named_request = controller::FenceRequest{{.node = target->name, .confirm = true, .client = "sim"}};
    count("named commands: stonith confirm");
    ++target->evidence.fence_attempts;
    may_discard_changes_ = may_discard_changes_ || (!scenario_.witness && (nodes_.size() == 2 || scenario_.arbiter));
  } else if (begins_with("resource", "refresh", 5) && command[3].starts_with("node=")) {
    target = named(std::string_view(command[3]).substr(5));
    if (target == nullptr) return false;
    named_request = controller::CleanupRequest{command[2], target->name, true};
    count("named commands: resource refresh");
  } else {
    return false;
  }
  // Both commands state that the node runs nothing, and the administrator makes sure of that.
  power_off_by_hand(*target);
  const auto text = "relevo " + join(command, " ");
  log("the administrator runs '{}' on {}", text, host.name);
  refusal_ = {};
  request(host, std::move(named_request), [this, text](const controller::Answer& answer) {
    if (const auto* error = std::get_if<Error>(&answer))
      violation(Check::no_recovery, fmt::format("the cluster named '{}', which failed: {}", text, error->message));
  });
  return true;
}

}  // namespace relevo::sim
