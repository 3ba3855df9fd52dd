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
      timer_(loop),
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
    for (const auto& [resource, entry] : entries_) kill_hook(entry);
  if (!entries_.empty() && (has_changed || !output.claims.empty())) advance();
  if (loop_.now() >= next_publication_) publish();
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
      begin_call(resource, entry, *call);
    }
    if (const auto due = entry.assignment.next_deadline(); due > now) next = std::min(next, due);
  }
  if (next != Instant::max()) timer_.at(next, [this] { advance(); });
}

void AddressAssigner::begin_call(const std::string& resource, Entry& entry, assignment::Call call) {
  entry.call = ++last_call_;
  environment_.refresh([=, this, number = entry.call, path = assignment::hook_path(entry.operation.parameters)] {
    loader_.load(
        path, [path] { return program_at(path); }, [=, this](const AgentFile&) { run_hook(resource, number, call); });
  });
}

void AddressAssigner::run_hook(const std::string& resource, std::uint64_t number, assignment::Call call) {
  using Kind = assignment::HookResult::Kind;
  const auto found = entries_.find(resource);
  if (found == entries_.end() || found->second.call != number) return advance();
  if (!is_allowed_) return end_call(resource, number, {Kind::temporary});
  auto parameters = found->second.operation.parameters;
  if (const auto status = secrets::substitute(secret_keys_, resource, parameters).status; !status)
    return end_call(resource, number, {Kind::temporary, "", status.error().reason});
  auto spec = assignment::hook_process(call, parameters, node_, root_);
  // By this variable, the next resource manager finds a hook that has outlived this one. With the plain resource
  // ID, the stop would wait for a hook that cannot be killed, and the node would be fenced.
  spec.environment["OCF_RESOURCE_INSTANCE"] = resource + "/hook";
  environment_.add_to(spec.environment);
  const ScopedDefaultOomScore oom_score;
  hooks_[number] = callbacks_.run_child(loop_, std::move(spec), [=, this](const io::ChildResult& ended) {
    // The child must outlive its own callback.
    loop_.post([child = std::move(hooks_.extract(number).mapped())] {});
    end_call(resource, number, assignment::hook_result(call, parameters, ended));
  });
}

void AddressAssigner::end_call(const std::string& resource, std::uint64_t number,
                               const assignment::HookResult& result) {
  if (const auto found = entries_.find(resource); found != entries_.end() && found->second.call == number) {
    found->second.call = 0;
    auto& state = found->second.assignment;
    const bool was_confirmed = state.is_confirmed();
    if (!result.reason.empty() && result.reason != state.error())
      log::write(Level::warning, msg::general::context(resource, result.reason));
    const auto refusal = state.on_result(result, loop_.now(), ::randombytes_random());
    if (state.is_confirmed() != was_confirmed)
      callbacks_.report(assignment_event(Level::notice, was_confirmed ? msg::via::not_confirmed(resource, node_)
                                                                      : msg::via::confirmed(resource, node_)));
    if (refusal) callbacks_.fail_resource(resource, *refusal);
  }
  advance();
  publish();
}

void AddressAssigner::kill_hook(const Entry& entry) {
  if (const auto hook = hooks_.find(entry.call); hook != hooks_.end()) hook->second->terminate();
}

void AddressAssigner::forget(const std::string& resource) {
  const auto entry = entries_.extract(resource);
  if (entry.empty()) return;
  kill_hook(entry.mapped());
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
  for (const auto& [name, value] : wanted)
    callbacks_.feed(controller::ClientRequest{assigner_connection, ++last_request_,
                                              controller::AttributeRequest{node_, name, value}});
}

}  // namespace relevo::resmgr
