// See carry_out.hpp.
#include "tests/scheduler/planner/carry_out.hpp"

#include <fmt/format.h>

#include <catch2/catch.hpp>

#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"
#include "resmgr/transition/engine.hpp"
#include "tests/scheduler/planner/support.hpp"

namespace relevo::test {
namespace {

/// A number above all calls and transitions of the random histories.
constexpr int later = 100'000;

std::string id_of(const cib::Document& document, const std::string& uname) {
  for (const auto& node : document.configuration().child("nodes").children("node"))
    if (uname == node.attribute("uname").value()) return node.attribute("id").value();
  return uname;
}

executor::OperationResult success(const transition::Firing& firing) {
  const transition::ActionRef& action = firing.action;
  executor::OperationResult result;
  executor::Operation& op = result.operation;
  op.resource = action.resource().name;
  op.klass = action.resource().standard;
  op.provider = action.resource().provider;
  op.type = action.resource().type;
  op.task = action.operation();
  op.interval = action->interval;
  op.timeout = action->timeout;
  op.parameters = action.attributes().parameters;
  op.meta = action.attributes().meta;
  op.expected_rc = action->expected_rc;
  op.transition_key =
      fmt::format("{}:{}:{}:66666666-2222-3333-4444-555555555555", action.id(), later, action->expected_rc);
  result.call_id = later + static_cast<int>(firing.serial);
  result.rc = action->expected_rc;
  result.status = model::OpStatus::done;
  result.last_rc_change = result.last_run = some_time;
  return result;
}

void forget_failures(cib::Document& document, const std::string& uuid, const std::string& resource) {
  controller::forget_failures(document, uuid, resource);
  controller::forget_last_failure(document, uuid, resource);
}

/// As the replicated state has it afterwards.
void write_fence(cib::Document& document, const transition::ActionRef& fence, const std::string& uuid) {
  if (transition::lets_in(fence)) {
    attributes::set_transient(document, uuid, "#node-unfenced", "1");
    return;
  }
  controller::set_standing(document, uuid, fence.node(), controller::Standing::left);
  attributes::clear_transient(document, uuid);
  attributes::node_state(document, uuid).remove_child("lrm");
}

/// Records the request and then the result, as the replica does. The request replaces an older pending operation.
void write_operation(cib::Document& document, const std::string& uuid, const transition::Firing& firing) {
  const executor::OperationResult result = success(firing);
  controller::record(document, uuid, firing.action.node(), controller::pending(result.operation, some_time));
  controller::record(document, uuid, firing.action.node(), result);
}

void write(cib::Document& document, const transition::Firing& firing) {
  const transition::ActionRef& action = firing.action;
  const std::string uuid = id_of(document, action.node());
  if (scheduler::uses_fence_device(action->task))
    write_fence(document, action, uuid);
  else if (action->task == scheduler::Task::shutdown)
    controller::set_standing(document, uuid, action.node(), controller::Standing::left);
  else if (action->task == scheduler::Task::cancel)
    controller::forget_recurring(document, uuid, action.resource().name, "monitor", action->interval);
  else if (action->task == scheduler::Task::forget)
    controller::forget_resource(document, uuid, action.resource().name);
  else if (action->task == scheduler::Task::clear_failures)
    forget_failures(document, uuid, action.resource().name);
  else
    write_operation(document, uuid, firing);
}

/// What an older plan had in flight and this one does not care about ends well, too.
void end_the_rest(cib::Document& document) {
  for (const auto& found : document.root().select_nodes("status//lrm_rsc_op[@op-status='-1']")) {
    pugi::xml_node entry = found.node();
    entry.attribute("op-status").set_value(0);
    entry.attribute("rc-code").set_value(0);
    entry.attribute("call-id").set_value(later - 1);
  }
}

transition::Verdict tell(transition::Engine& engine, const transition::ActionRef& action) {
  if (action->task == scheduler::Task::shutdown) return engine.on_shutdown(action.node());
  if (scheduler::uses_fence_device(action->task))
    return engine.on_fenced(action.node(), transition::lets_in(action), true);
  const std::string record(action->task == scheduler::Task::forget ? controller::forget_task : action.operation());
  return engine.on_result(action.resource().name, action.node(), record, action->interval, action->expected_rc, true);
}

}  // namespace

void carry_out(cib::Document& document, scheduler::Plan plan) {
  transition::mark_urgent_milestones(plan);
  transition::Engine engine;
  engine.set_plan(std::move(plan), {});
  for (auto fired = engine.fire({}); !fired.empty(); fired = engine.fire({})) {
    for (const transition::Firing& firing : fired) {
      write(document, firing);
      CHECK(tell(engine, firing.action) == transition::Verdict::expected);
    }
  }
  CHECK(engine.state() == transition::State::idle);
  end_the_rest(document);
}

}  // namespace relevo::test
