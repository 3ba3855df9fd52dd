// Builds each action from the procedures for resources, and verifies the state of the whole service in the end.
#include "cli/plans/service/lifecycle.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "cli/plans/service/removal.hpp"
#include "cli/plans/service/status.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/mirror.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_lifecycle.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/procedure/failed_action.hpp"
#include "resmgr/procedure/restart.hpp"
#include "resmgr/procedure/sequence.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"
#include "resmgr/temporary/claim.hpp"
#include "resmgr/temporary/confirmations.hpp"

namespace relevo::cli::service {
namespace {

/// Returns how long the primitive may take to stop and to start.
Duration stop_and_start_time(const pugi::xml_node& primitive) {
  Duration sum{};
  for (const auto* name : {"stop", "start"}) {
    const auto operation = operation_element(primitive, name);
    sum += std::min<std::chrono::milliseconds>(parse_duration(xml::attribute_or(operation, "timeout")).value_or(2min),
                                               std::chrono::days(1));
  }
  return sum;
}

/// An edit that stops or starts some primitives.
struct RoleEdit {
  LocalTime now;  ///< for the rules that decide whether a resource is disabled
  Names primitives;
  bool stops = false;
  /// The addresses of this service keep running without its clone, until an edit starts the clone again.
  const Service* detached = nullptr;
  bool is_for_restart = false;  ///< a later edit of the same command starts the primitives again

  [[nodiscard]] procedure::Operations operations(const cib::Document& document) const {
    edit::Draft draft(document);
    for (const auto& id : primitives)
      if (const auto primitive = resource_element(draft.document(), id))
        stops ? set_role(draft, primitive, "Stopped") : enable(draft, primitive);
    if (detached != nullptr) set_clone_colocations(draft.document(), *detached, stops ? "0" : "INFINITY");
    auto change = draft.operations();
    if (is_for_restart)
      return temporary::with_claim(std::move(change), {temporary::Purpose::restart, detached->definition.name});
    if (!stops) return change;
    // A running restart may have made the same changes for its own use.
    std::ranges::move(temporary::keep_stopped(document, primitives), std::back_inserter(change));
    if (detached != nullptr)
      std::ranges::move(temporary::keep_constraints(draft.document(), detached->constraint_ids),
                        std::back_inserter(change));
    return change;
  }

  /// Returns the step that commits the edit.
  [[nodiscard]] Step commit(const cib::Document& document) const {
    auto change = operations(document);
    return change.empty() ? Step{}
                          : Step{.kind = Step::Kind::commit, .edit = {std::move(change), cib::Guard::configuration}};
  }

 private:
  static void set_role(const edit::Draft& draft, pugi::xml_node resource, const char* role) {
    edit::update_block(draft, resource, "meta_attributes", {{"target-role", role}});
  }

  /// `relevo resource disable` may have stopped the group or the clone, and the default role can be Stopped too.
  void enable(const edit::Draft& draft, pugi::xml_node resource) const {
    if (const auto parent = edit::parent_resource(resource)) enable(draft, parent);
    for (const auto* role : {"", "Started"})
      if (scheduler::EvaluatedResource(resource, now).is_disabled()) set_role(draft, resource, role);
  }
};

class Lifecycle final : public procedure::StepMachine {
 public:
  Lifecycle(ActionRequest request, MoveCheck check_move, Mode mode)
      : request_(std::move(request)), check_move_(std::move(check_move)), mode_(mode) {}

  Step next(const cib::Document& document, const forecast::Conditions& conditions, const Outcome& outcome) override {
    if (!std::exchange(has_begun_, true)) {
      if (const auto planned = plan({document, conditions.now}, conditions); !planned) return Step::ending(planned);
      if (mode_ == Mode::preview)
        return {.edit = {previewed_}, .info = info_, .warnings = warnings_, .previewed_commits = restart_commits_};
    }
    // After the limit, only unrelated resources can keep the cluster busy. The state of the service then decides, so
    // that no temporary constraint remains.
    const bool has_waited = is_waiting_ && outcome.has_timed_out();
    auto step = steps_.next(document, conditions, has_waited ? Outcome{.read_error = outcome.read_error} : outcome);
    is_waiting_ = step.kind == Step::Kind::wait;
    if (is_waiting_) step.time = wait_limit_;
    if (step.kind == Step::Kind::done)
      step = Step::ending(outcome.read_error ? Status(pass(*outcome.read_error)) : verify({document, conditions.now}));
    step.info = std::exchange(info_, {});
    step.warnings = std::exchange(warnings_, {});
    return step;
  }

 private:
  /// The running primitives that an edit would interrupt.
  struct Interruptions {
    Names all;
    Names others;   ///< those that are neither an address nor a part of the service
    Names stopped;  ///< those that would then run on no node
  };

  [[nodiscard]] const Service& subject() const { return before_.service; }
  [[nodiscard]] const std::string& name() const { return subject().definition.name; }

  Status plan(const procedure::Observation& state, const forecast::Conditions& conditions) {
    const auto& document = state.document();
    const auto found = find_service(document, request_.service);
    if (!found) return pass(found.error());
    before_ = status_of(state, *found);
    if (found->is_changing && request_.action != Action::stop) return fail(msg::service_lifecycle::is_changing(name()));
    if (found->conversion && request_.action != Action::stop) return fail(found->unfinished_conversion());
    const auto cluster = scheduler::read_cluster_state(document, state.now().at, state.now().utc_offset);
    for (const auto& id : found->primitives) {
      // The mirror keeps running while the service is stopped, so both copies stay current.
      if (id == found->gateway_id || id == found->mirror_id || edit::has_address_agent(resource_element(document, id)))
        continue;
      parts_.push_back(id);
      old_failures_.insert(procedure::failed_action(document, id, "start"));
      const auto index = scheduler::find_resource(cluster, id);
      // A move does not affect the instances of a clone, and checks the other active resources itself.
      if ((index && !cluster.resources[*index].options.managed) ||
          (request_.action != Action::move && !procedure::require_managed(state.active(id))))
        return fail(msg::service_lifecycle::unmanaged(name(), id));
    }
    if (auto planned = plan_action(state, conditions); !planned) return planned;

    const auto interrupted = interruptions(document, previewed_, conditions);
    if (!interrupted) return pass(interrupted.error());
    if (!interrupted->stopped.empty() && (request_.action == Action::move || request_.action == Action::start))
      return fail(msg::service_lifecycle::would_stop(name(), join(interrupted->stopped, ", ")));
    if (!interrupted->others.empty())
      warnings_.push_back(msg::service_lifecycle::interrupts_others(join(interrupted->others, ", ")));
    std::set<std::string> affected(parts_.begin(), parts_.end());
    affected.insert(interrupted->all.begin(), interrupted->all.end());
    // After a failed start, the cluster stops the resources again and starts them on another node.
    for (const auto& id : affected) wait_limit_ += 2 * stop_and_start_time(resource_element(document, id));
    return {};
  }

  Status plan_action(const procedure::Observation& state, const forecast::Conditions& conditions) {
    const auto& document = state.document();
    if (request_.action == Action::start || request_.action == Action::stop) {
      const auto change = request_.action == Action::stop
                              ? RoleEdit{state.now(), parts_, true, service_to_detach(document, conditions)}
                              : RoleEdit{state.now(), own_resources(document), false, &subject()};
      previewed_ = change.operations(document);
      commit_and_wait(commit_part(change));
      if (change.stops && change.detached != nullptr) warnings_.push_back(msg::service_lifecycle::detached(name()));
      return {};
    }
    if (before_.state == "disabled") return fail(msg::service_lifecycle::is_disabled(name()));
    if (before_.unit_nodes.empty() || before_.node.empty()) return fail(not_running(state, before_));
    return request_.action == Action::move ? plan_move(document, conditions) : plan_restart(state, conditions);
  }

  Status plan_move(const cib::Document& document, const forecast::Conditions& conditions) {
    procedure::MoveTarget target{subject().group_id, before_.node, request_.node.empty()};
    // The group follows an address that is outside it, for example in the group of another service.
    for (const auto& id : subject().address_ids)
      if (const auto top = top_level_id(document, id); top != subject().group_id) target.resource = top;
    if (before_.mirror) target = {subject().mirror_clone_id, target.node, target.away, /*promoted=*/true};
    if (!target.away) {
      const auto node = edit::find_node(document, request_.node);
      if (!node) return pass(node.error());
      target.node = xml::attribute_or(*node, "uname");
      if (target.node == before_.node) return {};
    }
    if (before_.mirror && !before_.mirror->is_redundant())
      return fail(msg::mirror::only_current_copy(before_.node, name(), before_.mirror->summary()));
    return add_procedure(procedure::move(target), document, conditions.now).and_then([&](const auto& edits) {
      return check_move_(document, target, edits, conditions);
    });
  }

  Status plan_restart(const procedure::Observation& state, const forecast::Conditions& conditions) {
    const auto& document = state.document();
    const auto restart = [&](const std::string& id, const std::string& node) {
      const auto added = add_procedure(procedure::restart(id, node), document, state.now());
      if (added) restart_commits_.insert(restart_commits_.end(), {added->temporary, added->final});
      return added ? Status() : Status(pass(added.error()));
    };
    if (!subject().definition.everywhere) {
      info_.push_back(msg::service_lifecycle::restart_plan(name()));
      // The order of the group also restarts the later units and the health checks.
      return restart(subject().unit_id, "");
    }
    // The node with the addresses is last, so a broken configuration ends the restart before it affects clients.
    // A second attempt must not skip the node that has failed, because it would then stop a working copy.
    if (before_.state != "running" && !procedure::failed_action(document, subject().clone_id, "start").empty())
      return fail(not_running(state, before_));
    auto nodes = request_.node.empty() ? before_.unit_nodes : Names{request_.node};
    std::ranges::stable_partition(nodes, [&](const auto& node) { return node != before_.node; });
    info_.push_back(msg::service_lifecycle::rolling_restart_plan(name(), join(nodes, ", ")));
    // A shared address stays on its node. The health checks would move it while the units are down, so they stop too.
    RoleEdit detach{state.now(), {}, true, service_to_detach(document, conditions), /*is_for_restart=*/true};
    for (const auto& id : parts_)
      if (top_level_id(document, id) != subject().clone_id && !state.active(id).empty())
        detach.primitives.push_back(id);
    const RoleEdit attach{state.now(), detach.primitives, false, detach.detached};
    for (const auto& node : nodes) {
      const bool detaches = node == before_.node && detach.detached != nullptr;
      const auto detaching = detaches ? detach.operations(document) : procedure::Operations();
      if (detaches) {
        commit_and_wait(commit_part(detach), attach_part(attach));
        restart_commits_.push_back(detaching);
      }
      if (auto added = restart(subject().clone_id, node); !added) return added;
      if (!detaches) continue;
      commit_and_wait(attach_part(attach));
      const auto detached = cib::apply(document, {detaching, "", "", "", state.now().at});
      if (!detached) return pass(detached.error());
      restart_commits_.push_back(attach.operations(detached->document));
      previewed_.insert(previewed_.begin(), detaching.begin(), detaching.end());
    }
    return {};
  }

  Result<procedure::PlannedEdits> add_procedure(procedure::Procedure part, const cib::Document& document,
                                                LocalTime now) {
    auto edits = part.planned_edits(document, now);
    if (edits) previewed_ = edits->temporary;
    steps_.add(std::make_shared<procedure::Procedure>(std::move(part)));
    return edits;
  }

  static procedure::Part commit_part(const RoleEdit& change) {
    return procedure::derived_step([change](const cib::Document& document) { return change.commit(document); });
  }

  /// Returns the part that ends the detachment of a restart. It keeps what the administrator has stopped since.
  procedure::Part attach_part(const RoleEdit& attach) {
    return procedure::derived_step([this, attach](const cib::Document& document) {
      // The addresses would stop if they followed a stopped clone. `service start` attaches them again.
      if (const auto unit = resource_element(document, subject().unit_id);
          unit && scheduler::EvaluatedResource(unit, attach.now).is_disabled())
        return Step{};
      auto change = attach;
      std::erase_if(change.primitives, [&](const std::string& id) { return confirmations_.has_role(document, id); });
      return change.commit(document);
    });
  }

  void commit_and_wait(procedure::Part change, procedure::Part revert = nullptr) {
    steps_.add(std::move(change), std::move(revert));
    steps_.add(procedure::derived_step([this](const cib::Document& document) {
      confirmations_ = temporary::Confirmations(document);
      return Step{.kind = Step::Kind::wait};
    }));
  }

  /// Returns what a start enables. An address in a foreign group is left out, because that whole group would start.
  [[nodiscard]] Names own_resources(const cib::Document& document) const {
    auto ids = subject().primitives;
    ids.insert(ids.end(), subject().address_ids.begin(), subject().address_ids.end());
    std::erase_if(ids, [&](const std::string& id) {
      const auto top = top_level_id(document, id);
      return top != id && top != subject().group_id && edit::has_address_agent(resource_element(document, id));
    });
    return ids;
  }

  /// Returns the service if other resources need the addresses that follow its clone, and otherwise null.
  [[nodiscard]] const Service* service_to_detach(const cib::Document& document,
                                                 const forecast::Conditions& conditions) const {
    if (subject().clone_id.empty()) return nullptr;
    // Another service counts even while it is stopped, because it could not start without the address.
    for (const auto& other : find_services(document))
      for (const auto& id : other.address_ids)
        if (other.definition.name != name() && is_listed(subject().address_ids, id)) return &subject();
    const auto interrupted =
        interruptions(document, RoleEdit{conditions.now, parts_, true}.operations(document), conditions);
    return interrupted && !interrupted->others.empty() ? &subject() : nullptr;
  }

  [[nodiscard]] Result<Interruptions> interruptions(const cib::Document& document,
                                                    const procedure::Operations& operations,
                                                    const forecast::Conditions& conditions) const {
    const auto changed = cib::apply(document, {operations, "", "", "", conditions.now.at});
    if (!changed) return pass(changed.error());
    const auto effects = forecast::effects_of(document, changed->document, conditions);
    if (!effects) return pass(effects.error());
    const procedure::Observation present(document, conditions.now);
    Interruptions found;
    for (const auto& change : effects->changes) {
      const auto id = model::primitive_id_string(change.resource);
      const auto primitive = resource_element(document, id);
      if (change.from.empty() || present.active(id).empty() || is_listed(found.all, id) ||
          cib::ResourceView(primitive).is_fence_device())
        continue;
      found.all.push_back(id);
      if (owner_of(primitive) != name() && !edit::has_address_agent(primitive)) found.others.push_back(id);
      if (!effects->outcome.running.contains(id)) found.stopped.push_back(id);
    }
    return found;
  }

  [[nodiscard]] UserMessage not_running(const procedure::Observation& state, const ServiceStatus& status) const {
    // An address also stops if a unit has failed on all nodes, so a failure is the better explanation.
    const auto failed = std::ranges::find_if(
        parts_, [&](const auto& id) { return !procedure::failed_action(state.document(), id, "start").empty(); });
    const auto& id = failed != parts_.end()            ? *failed
                     : status.stopped_resource.empty() ? subject().unit_id
                                                       : status.stopped_resource;
    return msg::service_lifecycle::not_running(name(), id, state.advice(id, "start"));
  }

  Status verify(const procedure::Observation& state) {
    const auto found = find_service(state.document(), name());
    if (!found) return pass(found.error());
    const auto status = status_of(state, *found);
    if (request_.action == Action::stop) {
      // The members of a group stop in reverse order, so the last active one is the cause.
      for (auto id = parts_.rbegin(); id != parts_.rend(); ++id)
        if (const auto active = state.active(*id); !active.empty())
          return fail(msg::service_lifecycle::not_stopped(name(), *id, active.front().node, state.advice(*id, "stop")));
      info_.push_back(msg::service_lifecycle::stopped(name()));
    } else {
      // A move or a restart need not repair a service that was degraded before.
      const bool is_as_before = request_.action != Action::start && status.state == "degraded" &&
                                status.stopped_resource == before_.stopped_resource;
      if (status.state != "running" && !is_as_before) return fail(not_running(state, status));
      if (is_as_before) warnings_.push_back(not_running(state, status));
      for (const auto& id : parts_)
        if (const auto failure = procedure::failed_action(state.document(), id, "start");
            !failure.empty() && !old_failures_.contains(failure))
          warnings_.push_back(msg::service_lifecycle::recovered(name(), failure));
      info_.push_back(msg::service::runs_on(name(), join(status.unit_nodes, ", ")));
    }
    for (const auto& address : found->definition.addresses)
      if (!status.node.empty()) info_.push_back(msg::service::holds_address(status.node, address));
    return {};
  }

  ActionRequest request_;
  MoveCheck check_move_;
  Mode mode_;
  bool has_begun_ = false, is_waiting_ = false;
  ServiceStatus before_;
  Names parts_;  ///< the file system, the units and the health checks
  std::set<UserMessage> old_failures_;
  procedure::Sequence steps_;
  temporary::Confirmations confirmations_;  ///< since the last edit of the roles
  procedure::Operations previewed_;         ///< the edit that affects the clients
  std::vector<procedure::Operations> restart_commits_;
  Duration wait_limit_ = 1min;
  std::vector<UserMessage> info_, warnings_;  ///< for the next step
};

}  // namespace

std::optional<Action> action_named(std::string_view name) {
  if (name == "move") return Action::move;
  if (name == "restart") return Action::restart;
  if (name == "stop") return Action::stop;
  return name == "start" ? std::optional(Action::start) : std::nullopt;
}

std::unique_ptr<procedure::StepMachine> lifecycle(ActionRequest request, MoveCheck check_move, Mode mode) {
  return std::make_unique<Lifecycle>(std::move(request), std::move(check_move), mode);
}

}  // namespace relevo::cli::service
