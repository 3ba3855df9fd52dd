// The end of a pause is stored in cluster.conf, so a pause survives restarts and ends even if its command has died.
#include "cli/admin/sbd/pause.hpp"

#include <ctime>

#include "common/config/edit/fencing.hpp"
#include "common/message/codes/sbd_command.hpp"

namespace relevo::cli::sbd_admin {
namespace {

constexpr std::chrono::seconds automatic_pause = 15min;

Status store_pause_end(const Cluster& cluster, const std::string& value) {
  const auto text = config::set_fencing_option(cluster.file.text, "paused_until", value);
  return text == cluster.file.text ? Status() : reload_with(cluster, text);
}

std::chrono::seconds time_until(const std::optional<WallTime>& end) {
  return std::chrono::seconds(end ? end->seconds - std::time(nullptr) : 0);
}

}  // namespace

Status check_can_disarm(const Cluster& cluster) {
  std::uint64_t online = 0, offline = 0;
  for (const auto& node : cluster.config.nodes) (cluster.is_member(node.name) ? online : offline) += node.votes;
  const bool wins_tie =
      online == offline && cluster.config.quorum.auto_tie_breaker && cluster.live && cluster.live->quorate;
  return online > offline || wins_tie ? Status() : fail(msg::sbd_command::disarm_needs_majority());
}

Status pause_fencing(const io::Root& root, std::chrono::seconds duration) {
  const auto cluster = read_active_cluster(root);
  if (!cluster) return pass(cluster.error());
  if (auto possible = check_can_disarm(*cluster); !possible) return possible;
  const WallTime end{std::time(nullptr) + duration.count()};
  if (auto stored = store_pause_end(*cluster, std::to_string(end.seconds)); !stored) return stored;
  return wait_for_watchdogs(root, [end](const auto&, const watchdog::NodeState& state) {
    return (state.mode != watchdog::Mode::armed && state.mode != watchdog::Mode::unknown) || time_until(end) <= 0s;
  });
}

Status resume_fencing(const io::Root& root) {
  const auto cluster = read_active_cluster(root);
  if (!cluster) return pass(cluster.error());
  if (auto stored = store_pause_end(*cluster, ""); !stored) return stored;
  return wait_for_watchdogs(root, [](const auto&, const watchdog::NodeState& state) {
    return is_ready(state.mode) && state.mode != watchdog::Mode::paused;
  });
}

Status with_fencing_paused(const io::Root& root, const std::function<Status()>& action) {
  if (!is_enabled(root)) return action();
  const auto cluster = read_active_cluster(root);
  if (!cluster) return pass(cluster.error());
  const auto previous_end = cluster->live->watchdog.paused_until;
  if (time_until(previous_end) >= automatic_pause) return action();
  auto done = pause_fencing(root, automatic_pause).and_then(action);
  const auto remaining = time_until(previous_end);
  const auto restored = remaining > 0s ? pause_fencing(root, remaining) : resume_fencing(root);
  if (restored) return done;
  return fail(join_messages(
      {done ? UserMessage() : done.error().reason, msg::sbd_command::resume_failed(restored.error().reason)}, "\n"));
}

}  // namespace relevo::cli::sbd_admin
