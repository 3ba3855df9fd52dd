// Keeps the service stopped from before the first task until the configuration has the mirror.
#include "cli/plans/service/mirror_change.hpp"

#include <algorithm>
#include <utility>

#include "cli/plans/service/mirror_writer.hpp"
#include "cli/plans/service/rollout.hpp"
#include "cli/plans/service/status.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::cli::service {
namespace {

Error on_node(const std::string& node, const Error& error) {
  const bool is_old = error.kind == ErrorKind::unsupported;
  return {msg::service::on_node(node, is_old ? msg::service::node_too_old() : error.reason), error.kind};
}

/// Returns what the user sees before the task.
std::vector<UserMessage> announcement_of(const mirror::Task& task) {
  const auto& order = task.order;
  if (order.action == mirror::Action::initialize || order.action == mirror::Action::replace)
    return {msg::mirror_setup::initializing(order.device, task.node)};
  if (order.action == mirror::Action::copy) return {msg::mirror_setup::copying(order.settings.directory)};
  return {};
}

}  // namespace

mirror::Order survey_order(const Service& service, const std::string& name, const std::string& device,
                           const std::string& directory) {
  mirror::Order order{.name = name, .device = device, .settings = {.directory = directory}};
  for (const auto& unit : service.units) order.units.push_back(unit.members.empty() ? Names{unit.name} : unit.members);
  return order;
}

Result<mirror::Surveys> survey_nodes(const MirrorAccess& access, const Names& nodes, const mirror::Order& order) {
  mirror::Surveys surveys;
  for (const auto& node : nodes) {
    auto survey = access.perform(node, order);
    if (!survey) return pass(on_node(node, survey.error()));
    surveys[node] = std::move(*survey);
  }
  return surveys;
}

Status perform_task(const MirrorAccess& access, const mirror::Task& task) {
  const auto done = access.perform(task.node, task.order);
  return done ? Status() : Status(pass(on_node(task.node, done.error())));
}

MirrorChange::MirrorChange(const MirrorAccess& access, const Request& request, Service current, std::string local_node)
    : access_(access),
      current_(std::move(current)),
      kind_(current_.definition.mirror   ? Kind::replacement
            : request.mirror == no_value ? Kind::abandonment
                                         : Kind::conversion),
      intent_{.order = {},
              .local_node = std::move(local_node),
              .source = current_.conversion ? current_.conversion->node : "",
              .fresh = access.fresh} {}

Step MirrorChange::survey(const Service& wanted, const Names& nodes) {
  wanted_ = wanted;
  const auto& definition = wanted.definition;
  intent_.service = definition.name;
  if (kind_ == Kind::abandonment)
    intent_.order = survey_order(wanted, definition.name, current_.conversion->device, current_.conversion->directory);
  else
    intent_.order =
        survey_order(wanted, definition.mirror->name, definition.mirror->device, definition.file_system->directory);
  return {.kind = Step::Kind::perform, .perform = [this, nodes]() -> Status {
            if (nodes.size() != 2) return fail(ErrorKind::invalid, msg::mirror_setup::two_nodes_required());
            return access_.lock(intent_.order.name)
                .and_then([&] { return survey_nodes(access_, nodes, intent_.order); })
                .map([this](mirror::Surveys surveys) { surveys_ = std::move(surveys); });
          }};
}

Status MirrorChange::check_placement(const procedure::Observation& state) const {
  const auto cluster = scheduler::read_cluster_state(state.document(), state.now().at, state.now().utc_offset);
  for (const auto& node : cluster.nodes)
    if (node.standby) return fail(msg::mirror_setup::node_in_standby(node.name));
  // Another command may have begun a conversion since this one has read the configuration.
  const auto service =
      find_service(state.document(), current_.units.empty() ? intent_.service : current_.definition.name);
  if (service.value_or(Service()).conversion != current_.conversion ||
      service.value_or(Service()).definition != current_.definition)
    return fail(msg::service_update::changed_by_other());
  // A mirror that is in use has the data on both nodes.
  const auto local = surveys_.find(intent_.local_node);
  if (current_.conversion || (local != surveys_.end() && local->second.is_in_use())) return {};
  for (const auto& unit : current_.units)
    for (const auto& instance : state.active(unit.id))
      if (instance.node != intent_.local_node)
        return fail(ErrorKind::invalid, msg::mirror_setup::runs_elsewhere(intent_.service, instance.node));
  return {};
}

Status MirrorChange::make_plan(const procedure::Observation& state) {
  if (converts())
    if (auto placed = check_placement(state); !placed) return placed;
  auto plan =
      converts() ? mirror::plan_conversion(intent_, surveys_)
      : kind_ == Kind::abandonment
          ? mirror::plan_abandonment(intent_, surveys_)
          : mirror::plan_replacement(intent_, surveys_, status_of(state, current_).mirror.value_or(takeover::Mirror()));
  return std::move(plan).map([this](mirror::Plan made) { plan_ = std::move(made); });
}

Step MirrorChange::confirm() const {
  return {.kind = Step::Kind::perform,
          .perform = [this] { return plan_.hazard.empty() ? Status() : access_.confirm(plan_.hazard); }};
}

void MirrorChange::begin(const Service& wanted, const cib::Document& before, cib::Document without_mirror) {
  wanted_ = wanted;
  for (auto* tasks : {&plan_.tasks, &plan_.revert})
    for (auto& task : *tasks) task.order.units = survey_order(wanted, "", "", "").units;
  if (!converts()) return;
  const auto service = find_service(without_mirror, intent_.service).value_or(current_);
  hold_for_conversion(without_mirror, service,
                      {intent_.local_node, intent_.order.device, intent_.order.settings.directory});
  patch_ = cib::difference(before.root(), without_mirror.root(), false).value_or("");
  inverse_ = cib::difference(without_mirror.root(), before.root(), false).value_or("");
}

Step MirrorChange::run(const procedure::Observation& state, const Outcome& outcome, Names& inverses) {
  switch (stage_) {
    case Stage::beginning:
      return converts() ? hold(state) : next_task(state);
    case Stage::holding:
      if (should_retry(outcome, conflicts_)) return hold(state);
      // A commit that has timed out can still be applied.
      if (outcome.has_timed_out()) aftermath_ = Aftermath::keep;
      if (!outcome.has_succeeded()) return failure_step(outcome.cause());
      // The revert of a continued conversion would only restore the earlier hold.
      if (!current_.conversion) inverses.push_back(inverse_);
      stage_ = Stage::stopping;
      deadline_ = WallTime{state.now().at.seconds + transition_limit_of(wanted_).count()};
      return short_wait_step();
    case Stage::stopping:
      return await_stop(state, outcome);
    case Stage::performing:
      return outcome.has_succeeded() ? next_task(state) : fail_with(outcome.cause());
    case Stage::reverting:
      return next_revert(outcome);
    case Stage::clearing:
      break;
  }
  return {};
}

Step MirrorChange::hold(const procedure::Observation& state) {
  // The user may have taken a long time to answer.
  if (const auto placed = check_placement(state); !placed) return failure_step(placed.error());
  auto operations = operations_of(state.document(), {patch_});
  if (!operations) return failure_step(operations.error());
  stage_ = Stage::holding;
  return commit_step_for(std::move(*operations));
}

Step MirrorChange::await_stop(const procedure::Observation& state, const Outcome& outcome) {
  if (!outcome.has_succeeded() && !outcome.has_timed_out()) return failure_step(outcome.cause());
  // A busy cluster may still have a start in flight.
  if (outcome.has_timed_out() && state.now().at < deadline_) return short_wait_step();
  for (const auto& unit : wanted_.units)
    if (const auto active = state.active(unit.id); !active.empty())
      return failure_step(
          Error(msg::service::not_stopped(unit.id, active.front().node, state.advice(unit.id, "stop"))));
  return next_task(state);
}

Step MirrorChange::next_task(const procedure::Observation& state) {
  stage_ = Stage::performing;
  aftermath_ = Aftermath::keep;
  if (next_ == plan_.tasks.size()) {
    if (kind_ != Kind::replacement || plan_.tasks.empty()) return {};
    // The start of the mirror may have failed on the node with the new disk.
    stage_ = Stage::clearing;
    return node_step({{plan_.tasks.front().node, {.action = NodeAction::cleanup, .resources = {current_.mirror_id}}}});
  }
  const auto& task = plan_.tasks[next_++];
  // An undo or a removal has ended the conversion, so the user expects the directory to remain the current copy.
  if (task.order.action == mirror::Action::commit &&
      !find_service(state.document(), wanted_.definition.unit).value_or(Service()).conversion)
    return fail_with(Error(msg::service_update::changed_by_other()));
  // After the commit, only the remaining tasks can bring the service back, so a signal must not skip them.
  auto step = step_of(task, is_past_commit() ? Step::Stage::revert : Step::Stage::temporary_edit);
  step.info = announcement_of(task);
  if (next_ > 1 && plan_.tasks[next_ - 2].order.action == mirror::Action::commit)
    step.info.push_back(msg::mirror_setup::committed());
  return step;
}

bool MirrorChange::is_past_commit() const {
  const auto commit = std::ranges::find(plan_.tasks, mirror::Action::commit,
                                        [](const mirror::Task& task) { return task.order.action; });
  return plan_.revert.empty() || std::cmp_greater(next_ - 1, commit - plan_.tasks.begin());
}

Step MirrorChange::fail_with(const Error& cause) {
  if (is_past_commit()) return failure_step(cause);
  failure_ = cause;
  stage_ = Stage::reverting;
  next_ = 0;
  return next_revert({});
}

Step MirrorChange::next_revert(const Outcome& outcome) {
  Step step = failure_step(failure_);
  // The source refuses after its commit, so only its success proves that the directory is still the current copy.
  if (next_ == 1 && !outcome.has_succeeded()) {
    step.warnings = {outcome.cause().reason};
    return step;
  }
  if (next_ == 1) aftermath_ = Aftermath::revert;
  if (next_ < plan_.revert.size()) return step_of(plan_.revert[next_++], Step::Stage::revert);
  if (!outcome.has_succeeded())
    step.warnings = {msg::mirror_setup::peer_not_reverted(plan_.revert.back().node, outcome.cause().reason)};
  return step;
}

Step MirrorChange::step_of(const mirror::Task& task, Step::Stage stage) const {
  return {.kind = Step::Kind::perform, .stage = stage, .perform = [this, task] { return perform_task(access_, task); }};
}

}  // namespace relevo::cli::service
