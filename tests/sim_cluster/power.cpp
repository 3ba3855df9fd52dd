// The fence device of the simulation: a power switch that reaches every host. It may be slow or out of order, and never
// says that a host is off while it runs.
#include <fmt/format.h>

#include "tests/sim_cluster/world.hpp"

namespace relevo::sim {
namespace {

executor::OperationResult result_of(executor::Operation operation, bool works, WallTime wall) {
  executor::OperationResult result;
  result.operation = std::move(operation);
  result.rc = works ? 0 : 1;
  result.status = works ? executor::OpStatus::done : executor::OpStatus::error;
  result.exit_reason = works ? "" : "the switch does not answer";
  result.last_run = result.last_rc_change = wall;
  return result;
}

}  // namespace

bool World::is_fence_call(const executor::Operation& operation) {
  return operation.klass == "stonith" && operation.meta.contains("target");
}

void World::run_fence_agent(Host& host, const executor::Operation& operation) {
  auto takes = between(5, 80);
  if (!calm_ && rng_.chance(1, 6)) takes = between(500, 6000);
  const bool works = calm_ || !rng_.chance(1, 5);
  after(operation.start_delay + takes, [this, &host, operation, works, generation = host.generation] {
    // An agent whose daemon has died may have done its work all the same, or not.
    const bool is_heard = host.process && host.generation == generation;
    if (!host.up || (!is_heard && rng_.chance(1, 2))) return;
    if (works) switch_power(operation.meta.at("port"), operation.task);
    // Where the host is its own target nobody is left to tell.
    if (!host.process || host.generation != generation) return;
    feed(host, result_of(operation, works, wall()));
  });
}

void World::switch_power(const std::string& name, const std::string& task) {
  for (auto& [id, target] : hosts_) {
    if (fmt::format("n{}", id) != name) continue;
    say(fmt::format("power switch: {} {}", task, name));
    ++fences_seen_;
    if (task != "on") crash_host(target);
    if (task != "off" && !target.stays_off) after(slowly(300, 5000), [this, &host = target] { start_host(host); });
  }
}

/// Somebody wants a host switched off, or has seen that it is.
void World::ask_fence() {
  auto& host = hosts_.at(NodeId(static_cast<std::uint32_t>(rng_.below(plan_.nodes) + 1)));
  const auto& target = hosts_.at(NodeId(static_cast<std::uint32_t>(rng_.below(plan_.nodes) + 1)));
  if (!host.process) return;
  controller::FenceRequest request;
  request.order.node = fmt::format("n{}", target.id);
  request.order.confirm = !target.up;
  request.order.client = "sim";
  const auto number = ++last_request_ + 1000;
  say(fmt::format("somebody on {} {} {}", host.id, target.up ? "fences" : "vouches for", request.order.node));
  fences_asked_[{host.id, number}] = host.generation;
  feed(host, controller::ClientRequest{fence_client, number, std::move(request)});
}

void World::check_fences_answered() {
  for (const auto& [asked, generation] : fences_asked_)
    if (const auto& host = hosts_.at(asked.first); host.process && host.generation == generation)
      violated(fmt::format("whoever asked for a fence on {} never hears of it", host.id));
}

}  // namespace relevo::sim
