// Adds up the timeouts of the operations that have no result yet.
#include "resmgr/controller/dc/backlog.hpp"

#include <algorithm>
#include <utility>

#include "resmgr/executor/fence_agent.hpp"

namespace relevo::controller {
namespace {

std::chrono::milliseconds timeout_in_executor(const executor::Operation& operation) {
  return executor::is_fence_device(operation) ? executor::timeout_of(operation) : operation.timeout;
}

}  // namespace

void Backlog::note_monitor(const std::string& node, const executor::Operation& operation) {
  if (operation.interval.count() == 0) return;
  auto& longest = monitor_timeouts_[node][operation.resource];
  longest = std::max<Duration>(longest, operation.timeout);
}

void Backlog::on_request(const OpRequest& request, Instant now) {
  note_monitor(request.node, request.operation);
  auto& queue = queues_[request.node][request.operation.resource];
  queue.ends_at = std::max(queue.ends_at, now) + timeout_in_executor(request.operation);
  queue.last_transition_key = request.operation.transition_key;
}

void Backlog::on_result(const OpResult& message) {
  const auto& operation = message.result.operation;
  auto& queues = queues_[message.node];
  const auto found = queues.find(operation.resource);
  if (found == queues.end() || found->second.last_transition_key != operation.transition_key) return;
  queues.erase(found);
  // A stop cancels the monitors, and no later one has been requested.
  if (operation.task == "stop") monitor_timeouts_[message.node].erase(operation.resource);
}

void Backlog::on_hello(const Hello& hello, Instant now) {
  auto& queues = queues_[hello.name];
  auto known = std::exchange(queues, {});
  for (const auto& entry : hello.history) {
    note_monitor(hello.name, entry.operation);
    if (entry.status != model::OpStatus::pending) continue;
    const auto& operation = entry.operation;
    auto& queue = queues.try_emplace(operation.resource, known[operation.resource]).first->second;
    // One entry can stand for a running operation and its queued repetition.
    queue.ends_at = std::max<Instant>(queue.ends_at, now + 2 * operation.timeout);
  }
}

Instant Backlog::ends_at(const std::string& node, const std::string& resource) const {
  const auto queues = queues_.find(node);
  if (queues == queues_.end()) return {};
  const auto queue = queues->second.find(resource);
  if (queue == queues->second.end()) return {};
  const auto monitors = monitor_timeouts_.find(node);
  const bool has_monitor = monitors != monitor_timeouts_.end() && monitors->second.contains(resource);
  return queue->second.ends_at + (has_monitor ? monitors->second.at(resource) : Duration::zero());
}

}  // namespace relevo::controller
