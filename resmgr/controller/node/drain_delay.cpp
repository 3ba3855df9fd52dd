// Decides how long an operation waits, and ends all waits when the cluster has a fault to recover from.
#include "resmgr/controller/node/drain_delay.hpp"

#include <algorithm>
#include <iterator>

#include "common/base/text.hpp"
#include "common/message/codes/drain.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::controller {
namespace {

constexpr std::string_view drain_attribute = "relevo-drain";
/// During a drain, the cluster state is searched for faults at least this often.
constexpr Duration fault_check_interval = 250ms;

bool is_planned_stop(const ExecutorCommand& command) {
  const auto* execute = std::get_if<Execute>(&command);
  return execute != nullptr && !executor::is_fence_device(execute->operation) &&
         (execute->operation.task == "stop" || execute->operation.task == "demote");
}

bool is_urgent_command(const ExecutorCommand& command) {
  const auto* execute = std::get_if<Execute>(&command);
  return execute != nullptr && execute->urgent;
}

std::string instance_of_command(const ExecutorCommand& command) {
  if (const auto* execute = std::get_if<Execute>(&command)) return execute->operation.resource;
  if (const auto* migration = std::get_if<AbortMigration>(&command)) return migration->resource;
  const auto* cancel = std::get_if<CancelRecurring>(&command);
  return cancel != nullptr ? cancel->resource : std::string();
}

/// Returns whether a resource must leave its role because it lacks its ticket. Another site may be about to start it.
bool runs_without_ticket(const scheduler::ClusterState& cluster, const scheduler::TicketConstraint& constraint) {
  const auto& ticket = cluster.tickets[constraint.ticket];
  if ((ticket.granted && !ticket.standby) || constraint.loss == scheduler::LossPolicy::freeze) return false;
  for (const auto primitive : scheduler::primitives_of(cluster, constraint.resource)) {
    const auto& resource = cluster.resources[primitive];
    const bool may_run_unpromoted = resource.has_roles() && constraint.role == scheduler::Role::promoted &&
                                    constraint.loss == scheduler::LossPolicy::demote;
    for (const auto index : resource.histories) {
      const auto& history = cluster.histories[index];
      if (may_run_unpromoted ? history.may_be_promoted() : scheduler::is_active(history.role)) return true;
    }
  }
  return false;
}

/// Returns whether a managed primitive has failed and is still active, or is active or promoted too often.
bool needs_recovery_stop(const scheduler::ClusterState& cluster, const scheduler::Resource& resource) {
  if (!resource.options.managed || resource.orphan) return false;
  std::uint32_t active = 0, promoted = 0;
  for (const auto index : resource.instances) {
    const auto& instance = cluster.instances[index];
    if (instance.active.size() > 1 && !instance.migration) return true;
    if (!instance.active.empty()) ++active;
    for (const auto place : instance.active) {
      const auto& history = cluster.histories[place];
      if (history.failed() && history.response != scheduler::OnFail::block) return true;
      if (history.may_be_promoted()) ++promoted;
    }
  }
  return active > resource.clone.max || promoted > resource.clone.promoted_max;
}

/// Any stop can be ordered before the stop that repairs a fault. One fault therefore suspends all drains.
bool has_fault_to_recover(const scheduler::ClusterState& cluster) {
  for (const auto& node : cluster.nodes)
    if (node.unclean && cluster.options.fencing) return true;
  for (const auto& constraint : cluster.ticket_constraints)
    if (runs_without_ticket(cluster, constraint)) return true;
  return std::any_of(cluster.resources.begin(), cluster.resources.end(),
                     [&](const auto& resource) { return needs_recovery_stop(cluster, resource); });
}

std::chrono::milliseconds configured_drain(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource) {
  for (const auto& attribute : scheduler::meta_attributes(cluster, resource))
    if (attribute.name == drain_attribute) return parse_duration(attribute.value).value_or(0ms);
  return 0ms;
}

std::chrono::milliseconds drain_time(const executor::Operation& operation, const scheduler::ClusterState& cluster,
                                     const LocalHealth& health, const NodeView& node) {
  const auto resource = scheduler::find_resource(cluster, model::primitive_id(operation.resource));
  if (!resource || !health.was_healthy(operation.resource)) return 0ms;
  const auto time = configured_drain(cluster, *resource);
  const auto parent = cluster.resources[*resource].parent;
  if (parent && cluster.resources[*parent].kind == scheduler::ResourceKind::group &&
      cluster.resources[*parent].ordered && configured_drain(cluster, *parent) == time) {
    // A group drains once. Its health check has been failing since the first member began to stop.
    using Kind = model::HealthCheck::Kind;
    const auto role = operation.task == "demote" ? Kind::promoted : Kind::started;
    for (const auto member : scheduler::primitives_of(cluster, *parent))
      if (member != *resource && !health.serves(std::string(cluster.resources[member].id), role, node.local))
        return 0ms;
  }
  // The DC treats an operation as failed after its timeout plus cluster-delay, and a failed stop causes fencing.
  return std::min(time, std::chrono::milliseconds(to_ms(node.replica.option("cluster-delay")) / 2));
}

}  // namespace

bool DrainDelay::is_configured(const cib::Document& cib) {
  auto version = cib.version();
  version.num_updates = 0;
  if (searched_version_ != version) {
    searched_version_ = version;
    const auto is_drain = [](const pugi::xml_node& node) { return xml::attribute_or(node, "name") == drain_attribute; };
    is_configured_ = !cib.configuration().find_node(is_drain).empty();
  }
  return is_configured_;
}

void DrainDelay::release(Instant time, Turn& turn) {
  auto& out = turn.out.commands;
  for (auto drain = drains_.begin(); drain != drains_.end();) {
    if (drain->second.ends > time) {
      ++drain;
      continue;
    }
    auto& commands = drain->second.commands;
    out.insert(out.begin(), std::make_move_iterator(commands.begin()), std::make_move_iterator(commands.end()));
    drain = drains_.erase(drain);
  }
}

void DrainDelay::apply(bool must_hurry, const LocalHealth& health, const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  if (!node.sync.is_synced()) searched_version_.reset();  // a sync can replace the CIB without changing its version
  const bool has_stop = std::ranges::any_of(turn.out.commands, is_planned_stop);
  if (drains_.empty() && !has_stop) return;
  if (must_hurry || node.has_lost_cluster() || node.in_safe_mode || !node.sync.is_synced() || !replica.may_act() ||
      replica.is_being_fenced(node.name()) || std::ranges::any_of(turn.out.commands, is_urgent_command) ||
      !is_configured(replica.cib()))
    return release(Instant::max(), turn);

  // The cluster state does not show a failure that occurs while the stop is already pending.
  for (auto& [instance, drain] : drains_)
    if (!health.was_healthy(instance)) drain.ends = turn.now;

  const auto tickets = replica.cib().section("status").child("tickets");
  Situation situation{tickets.empty() ? std::string() : xml::print(tickets), replica.cib().version().epoch,
                      replica.seniority().size()};
  std::optional<scheduler::ClusterState> cluster;
  if (has_stop || situation != checked_ || turn.now >= next_check_) {
    checked_ = std::move(situation);
    next_check_ = turn.now + fault_check_interval;
    cluster = scheduler::read_cluster_state(replica.cib(), turn.wall, node.utc_offset);
    if (has_fault_to_recover(*cluster)) return release(Instant::max(), turn);
  }

  for (auto& command : std::exchange(turn.out.commands, {})) {
    const auto instance = instance_of_command(command);
    if (is_planned_stop(command) && !drains_.contains(instance)) {
      const auto& operation = std::get<Execute>(command).operation;
      if (const auto time = drain_time(operation, *cluster, health, node); time > 0ms) {
        drains_[instance].ends = turn.now + time;
        turn.say(Level::info, msg::drain::waiting(operation.task, instance, time.count()));
      }
    }
    const auto drain = drains_.find(instance);
    (drain != drains_.end() ? drain->second.commands : turn.out.commands).push_back(std::move(command));
  }
  release(turn.now, turn);
}

std::optional<Instant> DrainDelay::next_deadline() const {
  if (drains_.empty()) return std::nullopt;
  auto next = next_check_;
  for (const auto& [instance, drain] : drains_) next = std::min(next, drain.ends);
  return next;
}

}  // namespace relevo::controller
