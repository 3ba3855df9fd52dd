// Derives node attributes and configuration changes from the watchdog state. They are ordinary writes, so members of
// every release compute the same CIB.
#include "resmgr/controller/node/watchdog_publisher.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/controller/node/standby.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/model/watchdog_wait.hpp"

namespace relevo::controller {
namespace {

/// A node joins in standby after this many self-resets within an hour.
constexpr std::uint32_t resets_before_standby = 3;
/// Nodes that start together arm within this time. An earlier standby would give all resources to the first of them.
constexpr auto usual_arming_time = std::chrono::seconds(3);
constexpr auto change_retry_interval = std::chrono::seconds(2);

const char* published_state(watchdog::Mode mode, bool is_overdue) {
  switch (mode) {
    case watchdog::Mode::armed:
      return cib::watchdog_state::armed;
    case watchdog::Mode::paused:
      return cib::watchdog_state::paused;
    case watchdog::Mode::no_device:
      return cib::watchdog_state::no_device;
    case watchdog::Mode::failed:
      return cib::watchdog_state::failed;
    case watchdog::Mode::starting:
      return is_overdue ? cib::watchdog_state::waiting : cib::watchdog_state::arming;
    case watchdog::Mode::unknown:
    case watchdog::Mode::disabled:
      break;
  }
  return "";
}

/// Returns whether the resets were a fault of this node, and another node can take its place.
///
/// The other nodes fence a node only while they have quorum. A fault that all nodes share, such as an outage of the
/// switch, therefore leaves no fence in the history.
bool is_only_faulty_node(const NodeView& node, WallTime now) {
  constexpr std::int64_t hour = 3600;
  const auto& replica = node.replica;
  const auto fences = std::ranges::count_if(replica.fences().entries(), [&](const FenceEntry& entry) {
    const auto& record = entry.record;
    return record.target == node.name() && record.state == model::FenceState::success && record.action != "on" &&
           record.at.seconds > now.seconds - hour;
  });
  return fences >= resets_before_standby && std::ranges::any_of(replica.seniority(), [&](const groups::Member& other) {
           return other.node != node.id() && !has_configured_standby(replica, other.node);
         });
}

}  // namespace

void WatchdogPublisher::report_last_reset(const watchdog::State& state, const NodeView& node, Turn& turn) {
  if (!state.last_reset || std::exchange(has_reported_reset_, true)) return;
  turn.say(Level::warning, msg::self_fencing::was_reset(node.name(), state.last_reset->reason));
  needs_standby_ = state.recent_resets >= resets_before_standby;
  turn.out.handled_self_reset = !needs_standby_;
}

cib::NodeWatchdog WatchdogPublisher::describe(const watchdog::NodeState& own, const NodeView& node, Instant now) {
  if (own.mode != watchdog::Mode::starting || !node.replica.quorum().quorate)
    arming_since_.reset();
  else if (!arming_since_)
    arming_since_ = now;
  const bool is_overdue = !own.problem.empty() || (arming_since_ && now >= *arming_since_ + usual_arming_time);
  const auto* grade = own.grade == watchdog::Grade::hardware ? cib::hardware_grade : cib::best_effort_grade;
  return {node.name(), published_state(own.mode, is_overdue), own.mode == watchdog::Mode::armed ? grade : "",
          own.disks > 0 ? fmt::format("{}/{}", own.usable_disks, own.disks) : "",
          own.problem.empty() ? "" : model::replace_invalid_bytes(own.problem.text())};
}

void WatchdogPublisher::publish(const WatchdogConnection& daemon, bool holds_resources, const NodeView& node,
                                OwnAttributes& own_attributes, Turn& turn) {
  if (!daemon.state()) return;
  if (needs_standby_ && node.sync.is_synced() && node.replica.may_act()) {
    const bool is_faulty = is_only_faulty_node(node, turn.wall);
    if (is_faulty && !std::exchange(has_announced_standby_, true))
      turn.say(Level::error, msg::self_fencing::standby_after_resets(node.name(), daemon.state()->recent_resets));
    needs_standby_ = is_faulty && !(node.replica.may_change() && has_configured_standby(node.replica, node.id()));
    turn.out.handled_self_reset = !needs_standby_;
  }
  const auto own = describe(daemon.node(node.id()), node, turn.now);
  const auto blocker = own.start_blocker();
  if (std::exchange(logged_blocker_, blocker) != blocker && !blocker.empty())
    turn.say(Level::warning, msg::self_fencing::starts_nothing(blocker));
  const auto set = [&](const std::string& name, const std::string& value) {
    if (own_attributes.value(name).value_or("") != value)
      own_attributes.write(name, value.empty() ? std::nullopt : std::optional(value));
  };
  // Running resources stay, because a mistake in the settings of all nodes would otherwise stop the whole cluster.
  set(cib::watchdog_attribute::standby, needs_standby_ || (!blocker.empty() && !holds_resources) ? "true" : "");
  set(cib::watchdog_attribute::state, own.state);
  set(cib::watchdog_attribute::grade, own.grade);
  set(cib::watchdog_attribute::disks, own.disks);
  set(cib::watchdog_attribute::problem, own.problem);
  const auto& state = daemon.node(node.id());
  std::string wait;
  if (state.fence_wait)
    wait = fmt::format("{}ms",
                       to_ms(std::max(*state.fence_wait, cib::least_watchdog_wait(node.replica.cib(), state.timeout))));
  set(model::watchdog_wait_attribute, wait);
  set(model::watchdog_timeout_attribute, wait.empty() ? "" : fmt::format("{}s", state.timeout.count()));
}

std::optional<cib::Change> WatchdogPublisher::take_change(const WatchdogConnection& daemon, bool is_dc,
                                                          const NodeView& node, Turn& turn) {
  if (!daemon.state() || !node.sync.is_synced()) return std::nullopt;
  const auto& document = node.replica.cib();
  cib::Change change{{}, node.name(), "relevo-resmgrd", "root", turn.wall};
  if (is_dc && node.replica.has_watchdog() != daemon.is_enabled())
    change.operations =
        cib::edit::set_cluster_property(document, "have-watchdog", daemon.is_enabled() ? "true" : "false");
  else if (needs_standby_)
    change.operations = cib::edit::set_node_attribute(document, node.uuid(), "standby", "on");
  else
    next_change_ = {};
  if (change.operations.empty() || turn.now < next_change_ || !node.replica.may_change()) return std::nullopt;
  next_change_ = turn.now + change_retry_interval;
  return change;
}

Status check_watchdog_change(const cib::Change& change, const WatchdogConnection& daemon, const NodeView& node) {
  if (!daemon.is_enabled()) return {};
  const auto applied = cib::try_change(node.replica.cib(), change);
  if (!applied) return {};  // the error is reported when the change has been ordered
  std::chrono::seconds timeout{0};
  for (const auto& one : daemon.state()->nodes) timeout = std::max(timeout, one.timeout);
  const bool has_disks = daemon.node(node.id()).disks > 0;
  // A value that is already unsafe must not block other changes.
  const auto before = cib::unsafe_watchdog_properties(node.replica.cib(), timeout, has_disks);
  for (const auto& error : cib::unsafe_watchdog_properties(applied->document, timeout, has_disks))
    if (std::ranges::find(before, error) == before.end()) return fail(error);
  return {};
}

}  // namespace relevo::controller
