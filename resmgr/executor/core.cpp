// The executor's core: what comes in, and the queues. What ends of runs mean is in finish.cpp, hurry in urgent.cpp.
#include "resmgr/executor/core.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "common/message/codes/executor.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/monitoring.hpp"
#include "resmgr/executor/environment.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/executor/services.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/stored_secret.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::executor {
namespace {

/// A recurring operation with a longer start delay is confirmed as soon as it has been scheduled.
constexpr std::chrono::seconds longest_awaited_delay{10};

/// A cancel names its target by meta["operation"] and its interval by meta["interval"] or its own.
std::pair<std::string, milliseconds> cancel_target(const Operation& op) {
  const auto it = op.meta.find("operation");
  return {it == op.meta.end() ? "monitor" : it->second, op.interval};
}

/// Not an agent's work but the cluster's own.
bool is_connection(const Operation& op) {
  return model::agent_class(op.klass).follows_ocf_api && op.provider == "pacemaker" && op.type == "remote";
}

bool is_supported(const Operation& op) {
  if (is_service(op)) return is_service_task(op);
  return model::agent_class(op.klass).is_supported && !is_connection(op);
}

UserMessage why_unsupported(const Operation& op) {
  if (is_service(op)) return msg::executor::unsupported_service_operation(op.task, op.klass, op.type);
  return is_connection(op) ? msg::executor::remote_nodes_unsupported() : msg::executor::class_unsupported(op.klass);
}

/// Returns whether one run of the agent can serve both requests.
bool is_repeat(const Operation& first, const Operation& second) {
  const auto work = [](const Operation& op) { return std::tie(op.task, op.klass, op.provider, op.type, op.parameters, op.timeout); };
  const auto& task = first.task;
  return (task == "start" || task == "stop" || task == "promote" || task == "demote") && work(first) == work(second);
}

/// Returns why a parameter of the operation has no usable value, or an empty message.
UserMessage missing_secret(const secrets::Keys& keys, const Operation& op) {
  if (op.task == "cancel" || !secrets::has_secrets(op.parameters)) return {};
  auto parameters = op.parameters;
  const auto status = secrets::substitute(keys, op.resource, parameters).status;
  return status ? UserMessage() : status.error().reason;
}

}  // namespace

bool ends_recurring(std::string_view task) {
  return task == "stop" || task == "demote" || task == "promote" || task == "migrate_to";
}

Output Core::step(const Input& input, Instant now, WallTime wall) {
  Output out;
  Turn turn{now, wall, out};
  last_step_ = now;
  std::visit([&](const auto& in) { on(in, turn); }, input);
  pump(turn);
  answer_repeats(out);
  return out;
}

void Core::answer_repeats(Output& out) {
  for (std::size_t i = 0; i < out.effects.size() && !repeats_.empty(); ++i) {
    const auto* result = std::get_if<OperationResult>(&out.effects[i]);
    if (result == nullptr) continue;
    auto repeats = repeats_.extract(result->call_id);
    if (repeats.empty()) continue;
    auto shared = *result;
    for (auto& job : repeats.mapped()) {
      shared.operation = std::move(job.operation);
      shared.call_id = job.call_id;
      out.effects.emplace(out.effects.begin() + static_cast<std::ptrdiff_t>(++i), shared);
    }
  }
}

std::vector<Operation> Core::actives() const {
  std::vector<Operation> list;
  for (const auto& [name, resource] : resources_) {
    if (resource.active) list.push_back(*resource.active);
  }
  return list;
}

std::vector<Operation> Core::recurring() const {
  std::vector<Operation> list;
  for (const auto& [name, resource] : resources_) {
    for (const auto& [key, recurring] : resource.recurring) {
      if (!recurring.cancelled) list.push_back(recurring.operation);
    }
  }
  return list;
}

std::vector<Operation> Core::recurring(const std::string& resource) const {
  std::vector<Operation> list;
  if (const auto found = resources_.find(resource); found != resources_.end())
    for (const auto& [key, entry] : found->second.recurring)
      if (!entry.cancelled) list.push_back(entry.operation);
  return list;
}

std::size_t Core::busy() const {
  std::size_t n = 0;
  for (const auto& [name, resource] : resources_) n += resource.queue.size() + (resource.run ? 1 : 0);
  for (const auto& [device, calls] : fence_calls_) n += calls.queue.size() + calls.runs.size();
  return n;
}

bool Core::has(const Resource& resource, std::string_view task) {
  const auto is_it = [&](const Job& job) { return job.operation.task == task; };
  return (resource.run && !resource.run->killed && is_it(resource.run->job)) ||
         std::any_of(resource.queue.begin(), resource.queue.end(), is_it);
}

void Core::on(const Execute& in, Turn& turn) {
  Job job{in.operation, ++call_id_, {}, turn.now + in.operation.start_delay};
  if (auto reason = missing_secret(secret_keys_, in.operation); !reason.empty()) {
    // A stop still runs, because the resource may be active. So does a probe: if it failed, every node would have to
    // stop the resource without its secret, and could be fenced for a failed stop.
    const auto& task = in.operation.task;
    if (task != "stop" && (task != "monitor" || in.operation.interval.count() > 0))
      return answer(job, model::ocf_not_configured, model::OpStatus::done, std::move(reason), turn);
    turn.out.notes.push_back({Level::warning, msg::general::context(in.operation.resource, reason)});
  }
  if (is_fence_call(in.operation)) return enqueue(fence_calls_[in.operation.resource].queue, std::move(job), turn);
  auto& resource = touch(in.operation.resource);
  if (in.operation.task == "cancel") return execute_cancel(resource, std::move(job), turn);
  if (!is_supported(in.operation)) return refuse(job, turn);
  if (in.operation.interval.count() > 0) return add_recurring(resource, std::move(job), turn);
  if (in.urgent) {
    make_way(resource, in.operation.task, turn);
    if (has(resource, in.operation.task)) return;
  }
  // A monitor that ran after the change would report the new state as a failure.
  if (ends_recurring(in.operation.task)) cancel_all_recurring(resource, turn);
  // Each new plan repeats a pending operation. A queue of those repetitions would make the next operation time out.
  if (!resource.queue.empty() && is_repeat(resource.queue.back().operation, job.operation))
    return repeats_[resource.queue.back().call_id].push_back(std::move(job));
  // A new DC also repeats a start or promote that is still running. A second run would act on an active resource.
  const bool activates = job.operation.task == "start" || job.operation.task == "promote";
  if (activates && resource.queue.empty() && resource.run && !resource.run->killed &&
      is_repeat(resource.run->job.operation, job.operation))
    return repeats_[resource.run->job.call_id].push_back(std::move(job));
  enqueue(resource.queue, std::move(job), turn);
}

void Core::enqueue(std::deque<Job>& queue, Job job, Turn& turn) {
  // A resource can always be stopped: a stop is dropped only if the queue already ends with one.
  if (queue.size() < max_queued || (job.operation.task == "stop" && queue.back().operation.task != "stop"))
    return queue.push_back(std::move(job));
  const auto reason = msg::monitoring::queue_full(job.operation.resource, max_queued);
  turn.out.notes.push_back({Level::warning, reason});
  answer(job, model::ocf_unknown, model::OpStatus::cancelled, reason, turn);
}

/// What nobody can start is surely not active: only what would make it so fails.
void Core::refuse(const Job& job, Turn& turn) {
  const auto& op = job.operation;
  if (op.task == "stop") return answer(job, model::ocf_ok, model::OpStatus::done, {}, turn);
  if (op.task == "monitor" && op.interval.count() == 0) return answer(job, model::ocf_not_running, model::OpStatus::done, {}, turn);
  answer(job, model::ocf_unimplemented, model::OpStatus::not_supported, why_unsupported(op), turn);
}

void Core::on(const Cancel& in, Turn& turn) {
  auto& resource = touch(in.resource);
  if (in.interval.count() > 0) return end_recurring(resource, Key{in.task, in.interval}, {}, turn);
  if (!resource.run || resource.run->killed || resource.run->job.operation.task != in.task) return;
  resource.run->killed = true;
  turn.out.effects.emplace_back(Kill{resource.run->token});
  // The queued operations repeat this one or rely on it. A stop is always safe.
  const auto is_dropped = [](const Job& job) { return !job.recurring && job.operation.task != "stop"; };
  for (const auto& job : resource.queue)
    if (is_dropped(job)) answer(job, model::ocf_unknown, model::OpStatus::cancelled, {}, turn);
  std::erase_if(resource.queue, is_dropped);
}

void Core::on(const Restore& in, Turn& /*turn*/) {
  for (const auto& op : in.actives) resources_[op.resource].active = op;
}

void Core::execute_cancel(Resource& resource, Job job, Turn& turn) {
  const auto [task, interval] = cancel_target(job.operation);
  if (interval.count() > 0) return end_recurring(resource, Key{task, interval}, std::move(job), turn);
  // A one-shot operation can be cancelled only while it waits.
  const auto waits = std::find_if(resource.queue.begin(), resource.queue.end(), [&](const Job& queued) {
    return !queued.recurring && queued.operation.task == task;
  });
  if (waits != resource.queue.end()) {
    const auto dropped = std::move(*waits);
    resource.queue.erase(waits);
    answer(dropped, model::ocf_unknown, model::OpStatus::cancelled, {}, turn);
  }
  answer(job, model::ocf_ok, model::OpStatus::done, {}, turn);
}

void Core::add_recurring(Resource& resource, Job job, Turn& turn) {
  const Key key{job.operation.task, job.operation.interval};
  auto& entry = resource.recurring[key];
  const bool waits = entry.due.has_value() || entry.call_id == 0;  // else it is queued or running already
  entry.operation = job.operation;
  entry.call_id = job.call_id;
  entry.report = true;
  // The next result gets a new time. With its old time, a failure that has expired would never be recovered.
  entry.last_status = model::OpStatus::pending;
  entry.cancelled = false;
  for (const auto& cancel : std::exchange(entry.waiting_cancels, {})) answer(cancel, model::ocf_ok, model::OpStatus::done, {}, turn);
  if (waits) entry.due = job.ready_at;
  // The transition waits for the first result. With `interval-origin`, that could block other actions for a day.
  if (waits && job.operation.start_delay > longest_awaited_delay)
    answer(job, job.operation.expected_rc, model::OpStatus::done, {}, turn);
}

void Core::end_recurring(Resource& resource, const Key& key, std::optional<Job> waiting, Turn& turn) {
  const auto it = resource.recurring.find(key);
  if (it != resource.recurring.end()) {
    if (resource.run && resource.run->job.recurring == key) {
      it->second.cancelled = true;
      if (waiting) it->second.waiting_cancels.push_back(std::move(*waiting));
      return;
    }
    std::erase_if(resource.queue, [&](const Job& job) { return job.recurring == key; });
    resource.recurring.erase(it);
  }
  if (waiting) answer(*waiting, model::ocf_ok, model::OpStatus::done, {}, turn);
}

void Core::cancel_all_recurring(Resource& resource, Turn& turn) {
  std::vector<Key> keys;
  for (const auto& [key, entry] : resource.recurring) keys.push_back(key);
  for (const auto& key : keys) end_recurring(resource, key, {}, turn);
}

void Core::start(Resource& resource, Job job, Turn& turn) {
  if (job.recurring) {  // it may have been merged with a repeat while it was queued
    const auto& entry = resource.recurring.at(*job.recurring);
    if (std::exchange(job.call_id, entry.call_id) != entry.call_id) job.operation = entry.operation;
  }
  if (is_batched(resource, job.operation)) return start_batched(resource, std::move(job), turn);
  if (is_fence_device(job.operation)) return start_device(resource, std::move(job), turn);
  const RunToken token{next_token_++};
  runs_[token] = job.operation.resource;
  auto op = job.operation;
  // What was started must be stopped, not what the configuration has become since: another address, another agent.
  if (op.task == "stop" && resource.active) {
    const auto& started = *resource.active;
    op.parameters = started.parameters;
    // A probe may have found the resource before its secret was stored.
    for (auto& [name, value] : op.parameters)
      if (value == model::secret_placeholder && job.operation.parameters.contains(name))
        value = job.operation.parameters.at(name);
    op.klass = started.klass;
    op.provider = started.provider;
    op.type = started.type;
  }
  op.task = agent_action(op);
  // Only this copy is decrypted. Results and saved operations keep the encrypted values.
  auto decrypted = secrets::substitute(secret_keys_, op.resource, op.parameters);
  Spawn spawn{token, op.klass, op.provider, op.type, op.task, agent_environment(op, options_), op.timeout};
  spawn.resource = op.resource;
  spawn.recurring = op.interval.count() > 0;
  spawn.is_settling = spawn.recurring && resource.early_start.has_value();
  if (is_service(op)) {
    auto command = command_of(op);
    spawn.program = std::move(command.program);
    spawn.arguments = std::move(command.arguments);
  }
  turn.out.effects.emplace_back(std::move(spawn));
  resource.run = Run{token, std::move(job), turn.now, turn.wall};
  resource.run->mask = secrets::OutputMask(std::move(op.parameters), std::move(decrypted.values));
  begin_trigger(resource, *resource.run, turn);
}

}  // namespace relevo::executor
