// Follows the operations of the executor to learn which addresses this node holds.
#include "resmgr/daemon/address_assigner.hpp"

#include <sodium.h>

#include <algorithm>
#include <utility>

#include "common/io/local_time.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/via.hpp"
#include "resmgr/cib/assignment_notices.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::resmgr {
namespace {

constexpr controller::ConnectionId assigner_connection(UINT64_MAX - 3);
/// Providers limit the rate of requests, and the `aws` command needs about 100 MB.
constexpr std::size_t max_hooks = 8;

bool has_hook(const executor::Operation& op) {
  return model::is_builtin_address_agent(op.klass, op.provider, op.type) &&
         !assignment::hook_path(op.parameters).empty();
}

/// Returns the parameters that a start on the node would get, or none if there is no such address.
assignment::Parameters address_parameters(const scheduler::ClusterState& cluster, const std::string& resource,
                                          const std::string& node_name) {
  assignment::Parameters parameters;
  const auto index = find_resource(cluster, resource);
  const auto node = find_node(cluster, node_name);
  if (!index || !node) return parameters;
  const auto& row = cluster.resources[*index];
  if (row.instances.empty() || !model::is_builtin_address_agent(row.agent_class, row.provider, row.type))
    return parameters;
  for (const auto& [name, value] : scheduler::parameters(cluster, row.instances[0], *node))
    parameters.emplace(name, value);
  return parameters;
}

controller::Output assignment_event(Level level, const UserMessage& message) {
  controller::Output event;
  event.notes.push_back({level, message});
  event.told.push_back({message, ""});
  return event;
}

}  // namespace

AddressAssigner::AddressAssigner(io::Loop& loop, io::Root root, std::string node,
                                 const controller::Controller& controller, Callbacks callbacks)
    : loop_(loop),
      root_(std::move(root)),
      node_(std::move(node)),
      controller_(controller),
      callbacks_(std::move(callbacks)),
      routes_(loop, node_, root_.state_dir() + "/provider-routes"),
      timer_(loop),
      publish_timer_(loop),
      environment_(loop, root_, [](const Note& /*the executor logs the same warnings*/) {}),
      loader_(loop) {}

void AddressAssigner::on_operation(const executor::Operation& operation) {
  if (operation.task != "stop") stopping_.erase(operation.resource);
  if (operation.task != "stop" || (!has_hook(operation) && !entries_.contains(operation.resource))) return;
  // The result of an earlier start or monitor can still arrive.
  stopping_.insert(operation.resource);
  forget(operation.resource);
}

void AddressAssigner::on_result(const executor::OperationResult& result) {
  const auto& op = result.operation;
  if (result.status != model::OpStatus::done) return;
  if (op.task == "stop" || result.rc == model::ocf_not_running) return forget(op.resource);
  const bool shows_address = op.task == "start" || executor::is_monitor(op.task) || model::is_reload(op.task);
  if (!shows_address || result.rc != model::ocf_ok || stopping_.contains(op.resource)) return;
  if (!has_hook(op)) return forget(op.resource);
  auto& entry = entries_.try_emplace(op.resource, Entry{{loop_.now(), op.task == "start"}, op}).first->second;
  if (op.interval.count() == 0) entry.operation = op;
  auto& route = routes_.entries()[op.resource];
  kill_hook(std::exchange(route.call, 0));
  route.answered_self_at.reset();
  route.route.on_start(loop_.now());
  if (model::is_reload(op.task)) entry.assignment.recheck(loop_.now());
  next_publication_ = {};
  advance();
}

void AddressAssigner::observe(const controller::Output& output, const QuorumView* quorum) {
  if (output.secret_keys) secret_keys_ = *output.secret_keys;
  if (output.unmanaged) unmanaged_ = *output.unmanaged;
  has_majority_ = quorum != nullptr && 2 * quorum->total_votes > quorum->expected_votes;
  const bool has_changed = std::exchange(is_allowed_, output.may_renew_leases) != output.may_renew_leases;
  for (const auto& claim : output.claims)
    if (const auto found = entries_.find(claim.started.resource); found != entries_.end())
      found->second.assignment.recheck(loop_.now());
  if (has_changed && !is_allowed_)
    for (const auto& [resource, entry] : entries_) kill_hook(entry.call);
  const auto version = controller_.is_synced() ? controller_.document().version() : cib::Version();
  const bool is_cib_new = std::exchange(cib_version_, version) != version;
  const bool has_routes = !routes_.entries().empty();
  if (loop_.now() >= next_publication_ || (has_routes && (is_cib_new || has_changed || !output.claims.empty()))) {
    publish_and_advance();
  } else if (is_cib_new && !std::exchange(is_publication_due_, true)) {
    // The change may be the first attribute of an address, and no further step may follow.
    publish_timer_.at(next_publication_, [this] { publish_and_advance(); });
  }
}

void AddressAssigner::publish_and_advance() {
  publish();
  if (!routes_.entries().empty()) advance();
}

void AddressAssigner::advance() {
  timer_.cancel();
  if (!is_allowed_) return;
  const auto now = loop_.now();
  // The longest wait goes first, so that hooks that hang cannot take every turn.
  std::multimap<Instant, std::string> by_deadline;
  std::size_t running = 0;
  for (auto& [resource, entry] : entries_) {
    if (entry.assignment.take_alert(now)) alert(entry);
    by_deadline.emplace(entry.assignment.next_deadline(), resource);
    if (entry.call != 0) ++running;
  }
  auto next = Instant::max();
  for (const auto& [deadline, resource] : by_deadline) {
    auto& entry = entries_.at(resource);
    const assignment::Conditions conditions{!unmanaged_.contains(resource), !has_majority_};
    if (const auto call = running < max_hooks ? entry.assignment.begin_call(now, conditions) : std::nullopt) {
      ++running;
      entry.call = begin_call(resource, entry.operation.parameters, *call);
    }
    if (const auto due = entry.assignment.next_deadline(); due > now) next = std::min(next, due);
  }
  next = std::min(next, begin_probes(running));
  if (next != Instant::max()) timer_.at(next, [this] { publish_and_advance(); });
}

Instant AddressAssigner::begin_probes(std::size_t running) {
  const auto now = loop_.now();
  auto next = Instant::max();
  for (const auto& [resource, entry] : routes_.entries())
    if (entry.call != 0) ++running;
  std::optional<scheduler::ClusterState> cluster;
  for (auto& [resource, entry] : routes_.entries()) {
    if (running < max_hooks && entry.route.begin_probe(now)) {
      // Reading the parameters evaluates rules, which safe mode forbids.
      if (!cluster && !cib::has_notice(controller_.document(), cib::safe_mode_notice)) {
        const auto time = io::local_time(loop_.wall());
        cluster = scheduler::read_cluster_state(controller_.document(), time.at, time.utc_offset);
      }
      const auto parameters = cluster ? address_parameters(*cluster, resource, node_) : assignment::Parameters();
      if (assignment::hook_path(parameters).empty()) {
        // The address has lost its hook, so this node has nothing to publish about it.
        entry.route = assignment::Route();
        next = std::min(next, now + 1s);
        continue;
      }
      ++running;
      entry.call = begin_call(resource, parameters, assignment::Call::owner);
    }
    if (const auto due = entry.route.next_deadline(now); due > now) next = std::min(next, due);
  }
  return next;
}

std::uint64_t AddressAssigner::begin_call(const std::string& resource, const assignment::Parameters& parameters,
                                          assignment::Call call) {
  const auto number = ++last_call_;
  // The caller must store the number before the hook runs.
  const auto run = [=, this](const AgentFile&) { run_hook(resource, number, call, parameters); };
  loop_.post([=, this, path = assignment::hook_path(parameters)] {
    environment_.refresh([=, this] { loader_.load(path, [path] { return program_at(path); }, run); });
  });
  return number;
}

AddressAssigner::Entry* AddressAssigner::find_assignment(const std::string& resource, std::uint64_t call) {
  const auto found = entries_.find(resource);
  return found != entries_.end() && found->second.call == call ? &found->second : nullptr;
}

ProviderRoutes::Entry* AddressAssigner::find_probe(const std::string& resource, std::uint64_t call) {
  const auto found = routes_.entries().find(resource);
  return found != routes_.entries().end() && found->second.call == call ? &found->second : nullptr;
}

void AddressAssigner::run_hook(const std::string& resource, std::uint64_t number, assignment::Call call,
                               assignment::Parameters parameters) {
  using Kind = assignment::HookResult::Kind;
  if (find_assignment(resource, number) == nullptr && find_probe(resource, number) == nullptr) return advance();
  if (!is_allowed_) return end_call(resource, number, call, {Kind::temporary});
  if (const auto status = secrets::substitute(secret_keys_, resource, parameters).status; !status)
    return end_call(resource, number, call, {Kind::temporary, "", status.error().reason});
  auto spec = assignment::hook_process(call, parameters, node_, root_);
  // By this variable, the next resource manager finds a hook that has outlived this one. With the plain resource
  // ID, the stop would wait for a hook that cannot be killed, and the node would be fenced.
  spec.environment["OCF_RESOURCE_INSTANCE"] = resource + "/hook";
  environment_.add_to(spec.environment);
  const ScopedDefaultOomScore oom_score;
  hooks_[number] = callbacks_.run_child(loop_, std::move(spec), [=, this](const io::ChildResult& ended) {
    // The child must outlive its own callback.
    loop_.post([child = std::move(hooks_.extract(number).mapped())] {});
    end_call(resource, number, call, assignment::hook_result(call, parameters, ended));
  });
}

void AddressAssigner::end_call(const std::string& resource, std::uint64_t number, assignment::Call call,
                               const assignment::HookResult& result) {
  if (auto* probe = find_probe(resource, number)) {
    probe->call = 0;
    probe->answered_self_at = result.answer == "self" ? std::optional(loop_.now()) : std::nullopt;
    const bool had_failed = probe->route.access(loop_.now()) == assignment::Access::failed;
    if (!had_failed && !result.reason.empty())
      log::write(Level::warning, msg::general::context(resource, result.reason));
    probe->route.on_result(call, result, loop_.now(), loop_.wall());
  }
  if (auto* entry = find_assignment(resource, number)) {
    entry->call = 0;
    auto& route = routes_.entries()[resource].route;
    route.on_result(call, result, loop_.now(), loop_.wall());
    auto& state = entry->assignment;
    const bool was_confirmed = state.is_confirmed();
    if (!result.reason.empty() && result.reason != state.error())
      log::write(Level::warning, msg::general::context(resource, result.reason));
    const auto refusal = state.on_result(result, loop_.now(), ::randombytes_random(), route.number() != 0);
    if (state.is_confirmed() != was_confirmed)
      callbacks_.report(assignment_event(Level::notice, was_confirmed ? msg::via::not_confirmed(resource, node_)
                                                                      : msg::via::confirmed(resource, node_)));
    if (refusal) callbacks_.fail_resource(resource, *refusal);
  }
  publish();
  advance();
}

void AddressAssigner::kill_hook(std::uint64_t call) {
  if (const auto hook = hooks_.find(call); hook != hooks_.end()) hook->second->terminate();
}

void AddressAssigner::forget(const std::string& resource) {
  const auto entry = entries_.extract(resource);
  if (entry.empty()) return;
  kill_hook(entry.mapped().call);
  if (const auto found = routes_.entries().find(resource); found != routes_.entries().end())
    found->second.route.on_stop(loop_.now());
  next_publication_ = {};
}

void AddressAssigner::alert(const Entry& entry) {
  auto message = msg::via::not_confirmed(entry.operation.resource, node_);
  if (!entry.assignment.error().empty()) message = msg::general::context(message, entry.assignment.error());
  executor::OperationResult result;
  result.operation.resource = entry.operation.resource;
  result.operation.task = "assign";
  result.rc = model::ocf_error;
  result.status = model::OpStatus::done;
  auto event = alerts::resource_event(node_, result);
  event.variables["desc"] = message.text();
  auto output = assignment_event(Level::warning, message);
  // Selecting the recipients evaluates rules, which safe mode forbids.
  if (!cib::has_notice(controller_.document(), cib::safe_mode_notice))
    output.alerts = alerts::calls_for(event, controller_.document(), io::local_time(loop_.wall()));
  callbacks_.report(std::move(output));
}

/// It compares with the CIB each second, because a write can be refused, and an earlier process can have left a value.
void AddressAssigner::publish() {
  next_publication_ = loop_.now() + 1s;
  is_publication_due_ = false;
  if (!controller_.is_synced()) return;
  const auto& document = controller_.document();
  const std::string id =
      document.section("status").find_child_by_attribute("node_state", "uname", node_.c_str()).attribute("id").value();
  std::map<std::string, std::optional<std::string>> wanted;
  for (const auto& name : attributes::transient_names(document, id, cib::assignment_prefix)) wanted[name];
  for (const auto& [resource, entry] : entries_) {
    const auto& state = entry.assignment;
    wanted[std::string(cib::assignment_prefix) + resource] =
        state.is_confirmed()    ? std::string(cib::assignment_confirmed)
        : state.error().empty() ? std::string(cib::assignment_pending)
                                : msg::via::last_error(state.error()).text();
  }
  std::erase_if(wanted, [&](const auto& one) { return attributes::transient(document, id, one.first) == one.second; });
  WantedAttributes all;
  for (auto& [name, value] : wanted) all[{node_, name}] = std::move(value);
  routes_.reconcile(document, all);
  send(all);
}

/// A write that is still on its way is repeated only after a second, although each change of the CIB leads here.
void AddressAssigner::send(const WantedAttributes& wanted) {
  auto earlier = std::exchange(sent_, wanted);
  if (wanted.empty()) return publish_timer_.cancel();
  if (loop_.now() >= resend_at_) {
    earlier.clear();
    resend_at_ = loop_.now() + 1s;
  }
  publish_timer_.at(resend_at_, [this] { publish_and_advance(); });
  for (const auto& [key, value] : wanted)
    if (const auto before = earlier.find(key); before == earlier.end() || before->second != value)
      callbacks_.feed(controller::ClientRequest{assigner_connection, ++last_request_,
                                                controller::AttributeRequest{key.first, key.second, value}});
}

}  // namespace relevo::resmgr
