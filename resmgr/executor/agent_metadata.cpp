// Asks each OCF agent whether it can reload, and adds the answer to the results from which the scheduler reads it.
//
// The query follows an operation and delays only its result. It runs once for each version of an agent's file. That is
// normally after the first probe, so it does not slow down a failover.
#include <utility>

#include "common/message/codes/executor.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/executor/environment.hpp"
#include "resmgr/executor/private_parameters.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::executor {
namespace {

constexpr std::chrono::seconds metadata_timeout{15};
/// A query can fail because the host is overloaded. It must not delay every operation of an agent that always fails.
constexpr std::chrono::minutes metadata_retry_interval{5};

/// Returns whether the operation's history entry shows the parameters with which the resource runs.
bool records_parameters(const Operation& op) {
  // IPaddr2 can reload only the settings of a provider. Other addresses keep the history of the standard agent.
  if (model::is_builtin_address_agent(op.klass, op.provider, op.type) &&
      !op.parameters.contains(model::via_token_parameter))
    return false;
  return model::agent_class(op.klass).follows_ocf_api && op.interval.count() == 0 &&
         (op.task == "start" || op.task == "monitor" || op.task == "migrate_from" || model::is_reload(op.task));
}

}  // namespace

bool Core::query_metadata(Resource& resource, Run& run, const ChildDone& done, Turn& turn) {
  const auto& op = run.job.operation;
  // The recovery after a timeout must not wait for an agent that hangs.
  if (!records_parameters(op) || done.agent_version.empty() || !done.started || done.timed_out || run.killed)
    return false;
  const auto known = ocf_agents_.find({op.provider, op.type});
  if (known != ocf_agents_.end() && known->second.version == done.agent_version && turn.now < known->second.retry_at)
    return false;
  Operation query;
  query.resource = op.resource;
  query.provider = op.provider;
  query.type = op.type;
  query.task = "meta-data";
  query.timeout = metadata_timeout;
  run.token = RunToken{next_token_++};
  run.held_outcome = done;
  Spawn spawn{run.token, op.klass, op.provider, op.type, query.task, agent_environment(query, options_), query.timeout};
  spawn.resource = op.resource;
  constexpr std::size_t metadata_limit = 1U << 20U;
  spawn.output_limit = metadata_limit;
  turn.out.effects.emplace_back(std::move(spawn));
  runs_[run.token] = op.resource;
  resource.run = std::move(run);
  return true;
}

void Core::remember_metadata(const Run& run, const ChildDone& query, Turn& turn) {
  if (run.killed || !run.held_outcome) return;
  const auto& op = run.job.operation;
  const auto support = read_reload_support(query.out);
  ocf_agents_[{op.provider, op.type}] = {run.held_outcome->agent_version, support.value_or(ReloadSupport{}),
                                         support ? Instant::max() : turn.now + metadata_retry_interval,
                                         read_private_parameters(query.out)};
  if (!support) turn.out.notes.push_back({Level::info, msg::executor::metadata_unreadable(op.provider, op.type)});
}

const ReloadSupport* Core::reload_support(const Operation& op) const {
  const auto known = ocf_agents_.find({op.provider, op.type});
  return records_parameters(op) && known != ocf_agents_.end() && !known->second.reload.action.empty()
             ? &known->second.reload
             : nullptr;
}

std::string Core::agent_action(const Operation& op) const {
  const auto* support = model::is_reload(op.task) ? reload_support(op) : nullptr;
  return support != nullptr ? support->action : op.task;
}

void Core::note_reload_support(OperationResult& result) const {
  auto& op = result.operation;
  // A probe after a restart of the daemon repeats a saved operation, which may have the list of an older agent.
  op.meta.erase(restart_parameters_attribute);
  const auto* support = reload_support(op);
  if (support != nullptr && result.rc != model::ocf_not_running)
    op.meta.emplace(restart_parameters_attribute, support->restart_parameters);
}

}  // namespace relevo::executor
