// The sequence of steps that adds or updates a service. rollout.cpp commits the change, and summary.cpp describes it.
#include "cli/plans/service/procedure.hpp"

#include <algorithm>
#include <utility>

#include "cli/plans/service/creation.hpp"
#include "cli/plans/service/mirror_change.hpp"
#include "cli/plans/service/placement.hpp"
#include "cli/plans/service/preconditions.hpp"
#include "cli/plans/service/rollout.hpp"
#include "cli/plans/service/summary.hpp"
#include "cli/plans/service/trial_schedule.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/local_data.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_placement.hpp"
#include "common/message/codes/service_update.hpp"
#include "common/message/codes/trial.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/file_sync/declaration.hpp"
#include "resmgr/model/kill_after.hpp"
#include "resmgr/model/trial_start.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/procedure/failed_action.hpp"

namespace relevo::cli::service {
namespace {

using procedure::Observation;

/// Replaces each alias in the request by the primary name of its unit. Returns whether the request has changed.
bool resolve_aliases(Request& request, const UnitSets& sets, Summary& summary) {
  const auto before = request;
  const auto resolve = [&](std::string& typed) {
    const auto set = sets.find(model::full_unit_name(typed));
    if (set == sets.end() || set->first == set->second.members.front()) return;
    typed = set->second.members.front();
    summary.info.push_back(msg::service_update::alias_resolved(set->first, typed));
  };
  resolve(request.unit);
  std::ranges::for_each(request.units, resolve);
  std::ranges::for_each(request.add_units, resolve);
  return request != before;
}

/// Returns the port for an HTTP check that has only a path: 80, unless the service listens only on other ports.
std::uint16_t http_port(const NodeReport& active) {
  const auto other = std::ranges::find_if(active.open_ports, [](auto port) { return port != 443; });
  return other == active.open_ports.end() || std::ranges::count(active.open_ports, 80) != 0 ? 80 : *other;
}

Names data_paths_of(const NodeReports& reports) {
  Names paths;
  for (const auto& [node, report] : reports) std::ranges::copy(report.data_paths, std::back_inserter(paths));
  return paths;
}

KillAdvice kill_advice_of(const NodeReports& reports) {
  auto advice = reports.empty() ? KillAdvice::unknown : KillAdvice::allowed;
  for (const auto& [node, report] : reports) {
    // A node of release 0.4.0 does not search for data.
    if (!report.data_units)
      advice = KillAdvice::unknown;
    else if (!report.data_units->empty() || !report.data_paths.empty())
      return KillAdvice::has_local_data;
  }
  return advice;
}

class Update final : public procedure::StepMachine {
 public:
  Update(Request request, Environment environment, Mode mode)
      : request_(std::move(request)), environment_(std::move(environment)), mode_(mode) {}

  Step next(const cib::Document& document, const forecast::Conditions& conditions, const Outcome& outcome) override {
    if (const auto& error = outcome.read_error) return unknown_outcome(*error);
    conditions_ = conditions;
    auto step = postponed_ ? after_file_restore(outcome) : advance({document, conditions.now}, outcome);
    if (must_restore_files(document, step)) {
      has_copied_files_ = false;
      postponed_ = std::exchange(
          step, {.kind = Step::Kind::perform, .stage = Step::Stage::revert, .perform = environment_.restore_files});
    }
    step.info = std::exchange(summary_.info, {});
    step.warnings = std::exchange(summary_.warnings, {});
    return step;
  }

 private:
  enum class Stage : std::uint8_t {
    beginning,
    surveying,
    copying,
    checking,
    confirming,
    preparing,
    mirroring,
    changing,
    settling,
    inspecting,
    connecting,
    trying,
    scheduling,
    reverting,
    restoring
  };

  Step advance(const Observation& state, const Outcome& outcome) {
    const auto reports = [&] { return reports_of(outcome, prediction_.nodes); };
    switch (stage_) {
      case Stage::beginning:
        return begin(state);
      case Stage::surveying:
        return outcome.has_succeeded() ? after_survey(state) : failure_step(outcome.cause());
      case Stage::mirroring:
        return continue_mirror(state, outcome);
      case Stage::copying:
        return outcome.has_succeeded() ? ask_nodes(Stage::checking, NodeAction::check) : failure_step(outcome.cause());
      case Stage::checking:
        return outcome.has_succeeded() ? after_check(state, reports()) : failure_step(outcome.cause());
      case Stage::confirming:
        return outcome.has_succeeded() ? ask_nodes(Stage::preparing, NodeAction::prepare)
                                       : failure_step(outcome.cause());
      case Stage::preparing:
        return after_prepare(state, reports());
      case Stage::changing:
        // Before the first commit, the request is validated against the other client's change.
        if (inverses_.empty() && !is_on_new_mirror_ && outcome.kind == Outcome::Kind::conflict)
          return should_retry(outcome, conflicts_) ? begin_change(state) : restore_units(state, outcome.cause().reason);
        return continue_change(state, outcome);
      case Stage::settling:
        if (!outcome.has_succeeded() && !outcome.has_timed_out()) return revert(state, outcome.cause());
        return outcome.has_timed_out() && state.now().at < deadline_ ? short_wait_step() : inspect(state);
      case Stage::inspecting:
        return after_inspection(state, reports());
      case Stage::connecting:
        return finish(state, reports());
      case Stage::trying:
        return after_trials(state, reports());
      case Stage::scheduling:
        return after_scheduling(state, outcome);
      case Stage::reverting:
        return continue_revert(state, outcome);
      case Stage::restoring:
        break;
    }
    return report_revert(state, join_messages(reported_problems(reports()), "\n"));
  }

  [[nodiscard]] const std::string& name() const { return wanted_.definition.name; }
  [[nodiscard]] bool is_new() const { return original_.units.empty(); }
  [[nodiscard]] bool adds(const ServiceUnit& unit) const { return !is_listed(original_.definition.units, unit.name); }

  [[nodiscard]] Step unknown_outcome(const Error& cause) const {
    return failure_step({msg::service::outcome_unknown(cause.reason, name()), cause.kind});
  }

  /// A copy keeps serving on a node where the cluster would start it anyway. For a new service it is reloaded, because
  /// its configuration has often changed since the package started it. In an update, that could restart the units that
  /// require it. A copy that runs without its file system must stop.
  [[nodiscard]] NodeUnit treatment_of(const ServiceUnit& unit, const std::string& node) {
    NodeUnit order{unit.members.empty() ? Names{unit.name} : unit.members};
    for (const auto& member : order.members) {
      if (checked_[node].states[member].is_enabled) order.enabled.push_back(member);
      if (checked_[node].states[member].is_active) order.active.push_back(member);
    }
    order.mount_point = checked_[node].asserted_mounts[unit.name];
    const bool is_needed =
        is_listed(prediction_.unit_nodes, node) && wanted_.definition.file_system == original_.definition.file_system;
    if (is_new() && is_needed)
      order.copy = RunningCopy::reload;
    else if (adds(unit) && (!is_needed || order.active.empty()))
      order.copy = RunningCopy::stop;
    return order;
  }

  Step ask_nodes(Stage stage, NodeAction action) {
    NodeRequest common{.action = action,
                       .request = request_,
                       .service = name(),
                       .ports = active_.ports,
                       .udp_ports = active_.udp_ports,
                       .holder = address_node_};
    for (const auto& unit : original_.definition.units)
      if (!is_listed(wanted_.definition.units, unit)) common.released_units.push_back(unit);
    common.is_settled = wanted_.definition.units == original_.definition.units &&
                        wanted_.definition.file_system == original_.definition.file_system;
    std::map<std::string, NodeRequest> requests;
    for (const auto& node : prediction_.nodes) {
      auto& request = requests[node] = common;
      request.holds_address = node == address_node_;
      for (const auto& unit : wanted_.units)
        if (action != NodeAction::restore || adds(unit)) request.units.push_back(treatment_of(unit, node));
    }
    stage_ = stage;
    return node_step(requests);
  }

  void report_copies(const MessageCode<2>& disabled, const MessageCode<2>& stopped) {
    for (const auto& unit : wanted_.units) {
      const auto report = [&](const MessageCode<2>& message, const auto& applies) {
        auto nodes = prediction_.nodes;
        std::erase_if(nodes, [&](const auto& node) { return !applies(treatment_of(unit, node)); });
        if (!nodes.empty()) summary_.info.push_back(message(unit.name, join(nodes, ", ")));
      };
      report(disabled, [](const NodeUnit& one) { return !one.enabled.empty(); });
      report(stopped, [](const NodeUnit& one) { return !one.active.empty() && one.copy == RunningCopy::stop; });
      if (mode_ == Mode::preview)
        report(msg::service::would_reload,
               [](const NodeUnit& one) { return !one.active.empty() && one.copy == RunningCopy::reload; });
    }
  }

  /// The result of a request in one version of the configuration.
  struct Target {
    Service current;
    edit::EditResult change;
    cib::Document document;
  };

  /// Derives the configuration that the request leads to, and sets `wanted_`.
  Result<Target> derive(const Observation& state, const edit::AddressProbe& probe = {}) {
    auto current = service_of(state.document(), request_);
    if (!current) return pass(current.error());
    auto change = add_service(state.document(), request_, environment_.load_metadata, probe, sets_, state.now(),
                              kill_advice_of(checked_));
    if (!change.errors.empty()) return fail(ErrorKind::invalid, join_messages(change.errors, "\n"));
    auto applied = cib::apply(state.document(), {change.operations, "", "", "", state.now().at});
    if (!applied) return pass(applied.error());
    auto wanted = find_service(applied->document, parse_request(request_, change, current->definition).name);
    if (!wanted) return pass(wanted.error());
    wanted_ = std::move(*wanted);
    return Target{std::move(*current), std::move(change), std::move(applied->document)};
  }

  Step begin(const Observation& state) {
    auto target = derive(state, std::exchange(environment_.probe_address, {}));
    if (!target) return failure_step(target.error());
    original_ = target->current;
    was_running_ = status_of(state, original_).state == "running";
    summary_.warnings = std::move(target->change.warnings);
    if (!request_.mirror.empty() && (wanted_.definition.mirror || original_.conversion)) {
      if (!environment_.mirror) return failure_step(Error(msg::mirror_setup::command_only()));
      mirror_.emplace(*environment_.mirror, request_, original_, environment_.local_node);
    }
    // No forecast can promote a mirror before its agent has run, so the command chooses the node.
    auto prediction =
        check_cluster(state.document(), wanted_.definition,
                      is_bound_to_source() ? std::vector<cib::Operation>() : target->change.operations, *conditions_);
    if (!prediction) return failure_step(prediction.error());
    prediction_ = std::move(*prediction);
    if (const auto allowed = check_change(state, original_, prediction_); !allowed)
      return failure_step(allowed.error());
    planned_ = std::move(target->document);
    if (!mirror_) return copy_files_and_check();
    stage_ = Stage::surveying;
    return mirror_->survey(wanted_, prediction_.nodes);
  }

  /// Returns whether the service must start on this node, which has its data.
  [[nodiscard]] bool is_bound_to_source() const { return mirror_ && mirror_->is_bound_to_source(); }

  Step after_survey(const Observation& state) {
    if (const auto planned = mirror_->make_plan(state); !planned) return refuse(planned.error().reason);
    return copy_files_and_check();
  }

  Step copy_files_and_check() {
    if (has_copied_files_ || !lacks_paths(original_)) return ask_nodes(Stage::checking, NodeAction::check);
    has_copied_files_ = true;
    stage_ = Stage::copying;
    return {.kind = Step::Kind::perform,
            .perform = [this] { return environment_.copy_files(*planned_, original_, wanted_); }};
  }

  /// Returns whether the request declares a path that `service` does not have.
  [[nodiscard]] bool lacks_paths(const Service& service) const {
    return std::ranges::any_of(wanted_.definition.files,
                               [&](const auto& path) { return !file_sync::is_within(path, service.definition.files); });
  }

  /// The files return before the units do, but only if the configuration is certain not to declare them.
  [[nodiscard]] bool must_restore_files(const cib::Document& document, const Step& step) const {
    return has_copied_files_ && (step.kind == Step::Kind::failed || stage_ == Stage::restoring) &&
           !step.error.reason.is(msg::service::outcome_unknown) &&
           lacks_paths(find_service(document, name()).value_or(Service()));
  }

  Step after_file_restore(const Outcome& outcome) {
    if (!outcome.has_succeeded()) summary_.warnings.push_back(outcome.cause().reason);
    return std::exchange(postponed_, std::nullopt).value_or(Step());
  }

  [[nodiscard]] Step refuse(const UserMessage& problems) const {
    const bool may_lack_address = !problems.find(msg::doctor::bind_address_missing).empty() ||
                                  !problems.find(msg::doctor::fix_configuration).empty();
    const auto all = join_messages(
        {problems, may_lack_address ? nonlocal_bind_advice(wanted_.definition, checked_) : UserMessage()}, "\n");
    return failure_step(
        Error(is_new() ? msg::service::checks_failed(name(), all) : msg::service_update::checks_failed(name(), all)));
  }

  /// Sets `start_node_`, and says whose data the clients will see. Returns whether the user was warned.
  bool judge_local_data(const Observation& state, const cib::Document& target) {
    const auto warnings_before = summary_.warnings.size();
    if (request_.service.empty() && !wanted_.definition.file_system)
      summary_.info.push_back(msg::local_data::own_files());
    for (const auto& [node, report] : checked_)
      if (!report.data_units) summary_.info.push_back(msg::service_placement::not_searched(node));
    const auto paths = data_paths_of(checked_);
    summary_.add_local_data(name(), paths);
    if (is_bound_to_source()) {
      start_node_ = environment_.local_node;
      return summary_.warnings.size() > warnings_before;
    }
    const auto data_nodes =
        nodes_running_beside_data(original_, wanted_, checked_, environment_.local_node, prediction_.address_node);
    auto candidates = data_nodes;
    if (candidates.empty() &&
        has_clients_on(environment_.local_node, original_, wanted_, checked_, status_of(state, wanted_).node))
      candidates.push_back(environment_.local_node);
    const auto placement = place_beside_data(original_, wanted_, target, prediction_, candidates, *conditions_);
    prediction_ = placement.prediction;
    start_node_ = placement.start_node;
    // In a service that is stopped, no copy replaces the running one.
    if (!data_nodes.empty() && !prediction_.unit_nodes.empty())
      report_placement(state, placement.obstacle, data_nodes, paths.empty());
    return summary_.warnings.size() > warnings_before;
  }

  /// `is_accepted` means that --local-files covers all data, so the user knows that the nodes have different data.
  void report_placement(const Observation& state, const UserMessage& obstacle, Names data_nodes, bool is_accepted) {
    namespace text = msg::service_placement;
    const auto& node = prediction_.address_node;
    if (obstacle.empty())
      summary_.info.push_back(text::beside_data(name(), node));
    else
      summary_.warnings.push_back(text::replaced(name(), data_nodes.front(), node, obstacle));
    if (const auto holder = status_of(state, wanted_).node; !start_node_.empty() && !holder.empty() && holder != node)
      summary_.info.push_back(text::address_moves(holder, node));
    std::erase_if(data_nodes, [&](const auto& one) { return is_listed(prediction_.unit_nodes, one); });
    if (data_nodes.empty()) return;
    const auto advice = is_new() && obstacle.empty() ? text::choose_other() : UserMessage();
    (is_accepted ? summary_.info : summary_.warnings)
        .push_back(join_messages({text::copies_stop(name(), join(data_nodes, ", ")), advice}, "\n"));
  }

  Step after_check(const Observation& state, NodeReports reports) {
    checked_ = std::move(reports);
    sets_ = merged_unit_sets(checked_);
    if (!std::exchange(has_resolved_aliases_, true) && resolve_aliases(request_, sets_, summary_)) {
      sets_.clear();
      return begin(state);
    }
    refuse_unknown_options(request_, checked_);
    auto problems = reported_problems(checked_);
    std::ranges::copy(compare_nodes(wanted_.definition, checked_), std::back_inserter(problems));
    std::ranges::copy(required_unit_problems(state, original_, wanted_.definition, sets_),
                      std::back_inserter(problems));
    const auto owners = owner_differences(checked_);
    if (mirror_ && !mirror_->plan().tasks.empty() && !owners.empty())
      problems.push_back(msg::mirror_setup::owners_differ(join_messages(owners, "\n")));
    if (!problems.empty()) return refuse(join_messages(problems, "\n"));
    const auto target = derive(state);
    if (!target) return failure_step(target.error());
    summary_.add_node_warnings(checked_);
    std::ranges::copy(owners, std::back_inserter(summary_.warnings));
    std::ranges::copy(target->change.info, std::back_inserter(summary_.info));
    const bool changes_disks = mirror_ && !mirror_->plan().tasks.empty();
    if (target->change.operations.empty() && !changes_disks)
      summary_.info.push_back(msg::service::already_added(name()));
    summary_.info.push_back(msg::service::checked(join(wanted_.definition.units, ", "), join(prediction_.nodes, ", ")));
    summary_.add_units(target->document, wanted_, sets_);
    if (!is_new()) summary_.add_disruption(status_of(state, original_), wanted_.definition, prediction_.address_node);
    const bool has_warned = judge_local_data(state, target->document);
    if (changes_disks) std::ranges::copy(mirror_->plan().description, std::back_inserter(summary_.info));
    // The ports of the units are known only when they run, so such a check is added in a second pass.
    const bool needs_port =
        is_path_only(request_.http) && std::ranges::none_of(original_.definition.checks, &HealthCheck::is_http);
    if (mode_ == Mode::apply) {
      if (needs_port) http_path_ = std::exchange(request_.http, {});
      if (!changes_disks && (!has_warned || !environment_.confirm || target->change.operations.empty()))
        return ask_nodes(Stage::preparing, NodeAction::prepare);
      stage_ = Stage::confirming;
      return changes_disks ? mirror_->confirm() : Step{.kind = Step::Kind::perform, .perform = environment_.confirm};
    }
    report_copies(msg::service::would_disable, msg::service::would_stop);
    if (changes_disks && !mirror_->plan().hazard.empty()) summary_.warnings.push_back(mirror_->plan().hazard);
    if (needs_port) summary_.info.push_back(msg::service_update::would_find_port());
    return {.edit = {preview_operations(state, original_, target->document, wanted_, start_node_)}};
  }

  Step after_prepare(const Observation& state, const NodeReports& reports) {
    if (const auto problems = reported_problems(reports); !problems.empty())
      return restore_units(state, join_messages(problems, "\n"));
    report_copies(msg::service::disabled, msg::service::stopped_copies);
    return mirror_ ? begin_mirror(state) : begin_change(state);
  }

  /// A conversion first adds the service and its units without the mirror, so that their guards cover a reboot.
  Step begin_mirror(const Observation& state) {
    auto request = request_;
    request.mirror = no_value;
    request.directory.clear();
    const auto change = mirror_->converts()
                            ? add_service(state.document(), request, environment_.load_metadata, {}, sets_, state.now())
                            : edit::EditResult();
    if (!change.errors.empty()) return restore_units(state, join_messages(change.errors, "\n"));
    auto applied = cib::apply(state.document(), {change.operations, "", "", "", state.now().at});
    if (!applied) return restore_units(state, applied.error().reason);
    mirror_->begin(wanted_, state.document(), std::move(applied->document));
    stage_ = Stage::mirroring;
    return continue_mirror(state, {});
  }

  Step continue_mirror(const Observation& state, const Outcome& outcome) {
    auto step = mirror_->run(state, outcome, inverses_);
    std::ranges::move(step.info, std::back_inserter(summary_.info));
    std::ranges::move(step.warnings, std::back_inserter(summary_.warnings));
    if (!step.is_last()) return step;
    if (step.kind == Step::Kind::done) {
      is_on_new_mirror_ = mirror_->converts();
      // The first commit has already made the other changes, and a list of removals is valid only once.
      if (is_on_new_mirror_) request_ = {.service = name(), .directory = request_.directory, .mirror = request_.mirror};
      return begin_change(state);
    }
    if (!mirror_->converts()) return step;
    if (mirror_->aftermath() == MirrorChange::Aftermath::revert && !original_.conversion)
      return revert(state, step.error);
    return failure_step(Error(msg::mirror_setup::stopped_halfway(step.error.reason, name(), environment_.local_node)));
  }

  /// Returns the requests that give the units the mount assertion of `service`, if the file system changes.
  /// A new unit gets its own back with the rest of its state.
  [[nodiscard]] std::map<std::string, NodeRequest> assertion_requests(const Service& service) const {
    std::map<std::string, NodeRequest> requests;
    if (original_.definition.file_system == wanted_.definition.file_system || mirror_ || service.units.empty())
      return requests;
    NodeRequest request{.action = NodeAction::assert_mount};
    for (const auto& unit : service.units)
      request.units.push_back({.members = unit.members.empty() ? Names{unit.name} : unit.members,
                               .mount_point = service.definition.file_system.value_or(FileSystem()).directory});
    for (const auto& node : prediction_.nodes) requests[node] = request;
    return requests;
  }

  Step begin_change(const Observation& state) {
    const auto target = derive(state);
    if (!target) return revert(state, target.error());
    // The nodes were checked and prepared for the service as it was then.
    if (inverses_.empty() && !is_on_new_mirror_ && target->current.definition != original_.definition)
      return restore_units(state, msg::service_update::changed_by_other());
    if (target->change.operations.empty()) return settle(state);
    stage_ = Stage::changing;
    StartPlace place{target->current.units.empty() || is_bound_to_source() ? start_node_ : ""};
    const auto holder = status_of(state, wanted_).node;
    place.keeps_addresses = place.node.empty() && !holder.empty() && holder == prediction_.address_node;
    rollout_.emplace(state, target->current, target->document, wanted_, Rollout::Purpose::change, place);
    rollout_->ask_after_stop(assertion_requests(wanted_));
    return continue_change(state, {});
  }

  Step continue_change(const Observation& state, const Outcome& outcome) {
    const bool is_first = inverses_.empty();
    auto step = rollout_->next(state, outcome, inverses_);
    if (is_first && !inverses_.empty())
      summary_.info.push_back(is_new() ? msg::service::created(join(wanted_.primitives, ", "))
                                       : msg::service_update::applying(name()));
    if (step.kind != Step::Kind::failed) return step.is_last() ? inspect(state) : step;
    const bool has_unit_failed =
        std::ranges::any_of(
            wanted_.units,
            [&](const auto& unit) { return !procedure::failed_action(state.document(), unit.id, "start").empty(); }) ||
        !step.error.reason.find(msg::service::failed_after_start).empty();
    const auto advice = has_unit_failed ? nonlocal_bind_advice(wanted_.definition, checked_) : UserMessage();
    return revert(state, {join_messages({step.error.reason, advice}, "\n"), step.error.kind});
  }

  Step settle(const Observation& state) {
    stage_ = Stage::settling;
    deadline_ = WallTime{state.now().at.seconds + transition_limit_of(wanted_).count()};
    return short_wait_step();
  }

  Step inspect(const Observation& state) {
    const auto status = status_of(state, wanted_);
    address_node_ = status.node;
    stopped_resource_ = status.stopped_resource;
    return ask_nodes(Stage::inspecting, NodeAction::inspect);
  }

  Step after_inspection(const Observation& state, NodeReports reports) {
    // The ports of a unit that was not running before are known only now.
    auto problems = compare_nodes(wanted_.definition, reports);
    if (rollout_) problems.push_back(rollout_->first_failure(state));
    if (const auto all = join_messages(problems, "\n"); !all.empty()) return revert(state, Error(all));
    // Another event has moved the service during the inspection.
    if (const auto status = status_of(state, wanted_);
        status.node != address_node_ || status.stopped_resource != stopped_resource_)
      return settle(state);
    active_ = reports.contains(address_node_) ? reports.at(address_node_) : NodeReport();
    if (!http_path_.empty()) return add_http_check(state);
    inspected_ = std::move(reports);
    const bool has_ports = !active_.udp_ports.empty() ||
                           std::ranges::any_of(active_.ports, [](const auto& one) { return !one.second.empty(); });
    return has_ports ? ask_nodes(Stage::connecting, NodeAction::connect) : finish(state, {});
  }

  Step add_http_check(const Observation& state) {
    if (rollout_ && rollout_->is_uncertain(state.document()))
      return unknown_outcome(Error(msg::service_update::changed_by_other()));
    request_ = {.service = name()};
    const auto target = parse_ip(wanted_.definition.address, http_port(active_));
    const auto url = (target ? "http://" + to_string(*target) : "http ") + std::exchange(http_path_, {});
    request_.add_checks = {url};
    summary_.info.push_back(msg::service_update::adding_check(url));
    return begin_change(state);
  }

  /// What fails here is not a fault of the configuration, so the service stays.
  Step finish(const Observation& state, const NodeReports& connected) {
    const auto status = status_of(state, wanted_);
    summary_.add_node_warnings(inspected_);
    summary_.add_local_data(name(), data_paths_of(inspected_));
    if (!is_new()) summary_.add_differences(original_.definition, wanted_.definition);
    auto problems = reported_problems(inspected_);
    std::ranges::copy(reported_problems(connected), std::back_inserter(problems));
    if (status.state == "disabled")
      summary_.info.push_back(msg::service_update::stays_stopped(name()));
    else if (!status.stopped_resource.empty())
      problems.push_back(msg::service::not_started(status.stopped_resource));
    if (!problems.empty()) return failure_step(Error(msg::service::not_running(name(), join_messages(problems, "\n"))));
    if (status.state == "disabled") return {};
    if (const auto blocked = summary_.judge_blocked_ports(wanted_.definition, active_, connected); !blocked.empty())
      return failure_step(Error(msg::service_update::port_blocked(name(), status.node, blocked)));
    if (mirror_ && status.mirror) summary_.info.push_back(msg::mirror_setup::state(status.mirror->summary()));
    if (is_on_new_mirror_) summary_.info.push_back(msg::mirror_setup::prove_with_drill(name()));
    summary_.add_result(status, active_, nonlocal_bind_advice(wanted_.definition, checked_));
    const cib::ResourceView unit(resource_element(state.document(), wanted_.unit_id));
    if (const auto delay = unit.own_meta(model::kill_after_attribute);
        !delay.empty() && original_.check_ids.empty() && !wanted_.check_ids.empty() && summary_.reported_data.empty())
      summary_.info.push_back(msg::service_update::kills_after_check(name(), delay));
    if (prediction_.lacks_fencing && !wanted_.definition.everywhere)
      summary_.warnings.push_back(msg::service::unfenced());
    // The standby cannot open the mirror, so only a real start proves anything there.
    return changes_only_stop_timeout() || wanted_.definition.mirror ? Step{}
                                                                    : ask_nodes(Stage::trying, NodeAction::trial);
  }

  /// A trial never stops a unit, so it cannot test this timeout.
  [[nodiscard]] bool changes_only_stop_timeout() const {
    return !request_.stop_timeout.empty() &&
           request_ == Request{.service = request_.service, .stop_timeout = request_.stop_timeout};
  }

  Step after_trials(const Observation& state, const NodeReports& reports) {
    summary_.add_trials(reports);
    conflicts_ = 0;
    const bool has_passed = std::ranges::any_of(reports, [](const auto& one) { return one.second.has_passed_trial; });
    return has_passed ? schedule_trials(state) : Step{};
  }

  Step schedule_trials(const Observation& state) {
    // Another client may have changed or removed the service during the trial.
    const auto service = find_service(state.document(), name());
    if (!service) return {};
    auto operations = default_trial_schedule(state.document(), *service, state.now());
    stage_ = Stage::scheduling;
    return operations.empty() ? Step{} : commit_step_for(std::move(operations));
  }

  /// The service works without the schedule, so a failure is only a warning.
  Step after_scheduling(const Observation& state, const Outcome& outcome) {
    if (should_retry(outcome, conflicts_)) return schedule_trials(state);
    if (outcome.has_succeeded())
      summary_.info.push_back(msg::trial::scheduled(wanted_.unit_id, model::default_trial_interval));
    else
      summary_.warnings.push_back(msg::trial::not_scheduled(
          outcome.cause().reason, msg::trial::fix_schedule(wanted_.unit_id, model::default_trial_interval)));
    return {};
  }

  Step revert(const Observation& state, const Error& cause) {
    // The old directory is stale as soon as the service has written to the mirror.
    if (is_on_new_mirror_) return failure_step(Error(msg::mirror_setup::kept_on_mirror(cause.reason, name())));
    // A commit that can still be applied forbids a restore, which would start a second copy.
    if (rollout_ && rollout_->is_uncertain(state.document())) return unknown_outcome(cause);
    if (inverses_.empty()) return restore_units(state, cause.reason);
    failure_ = cause.reason;
    if (rollout_) summary_.info.push_back(msg::service::reverting());
    const auto previous =
        operations_of(state.document(), {inverses_.rbegin(), inverses_.rend()}).and_then([&](auto operations) {
          return cib::apply(state.document(), {std::move(operations), "", "", "", state.now().at});
        });
    if (!previous) return revert_failed(previous.error());
    // After the stop phase, a renamed service still has its previous name.
    const auto current = find_service(state.document(), name()).value_or(original_);
    stage_ = Stage::reverting;
    rollout_.emplace(state, current, previous->document, original_, Rollout::Purpose::revert,
                     StartPlace{is_bound_to_source() && !is_new() ? start_node_ : ""});
    rollout_->ask_after_stop(assertion_requests(original_));
    return continue_revert(state, {});
  }

  Step continue_revert(const Observation& state, const Outcome& outcome) {
    auto step = rollout_->next(state, outcome, inverses_);
    if (step.kind == Step::Kind::failed) return revert_failed(step.error);
    return step.is_last() ? restore_units(state, failure_) : step;
  }

  [[nodiscard]] Step revert_failed(const Error& error) const {
    return failure_step(Error(is_new() ? msg::service::not_reverted(name(), failure_, error.reason)
                                       : msg::service_update::not_reverted(name(), failure_, error.reason)));
  }

  Step restore_units(const Observation& state, UserMessage cause) {
    failure_ = std::move(cause);
    // If another client has added one of the units meanwhile, a restore would start a second copy.
    for (const auto& unit : wanted_.units)
      if (adds(unit) && find_service(state.document(), unit.name)) return failure_step(Error(failure_));
    const bool has_new_units = std::ranges::any_of(wanted_.units, [&](const auto& unit) { return adds(unit); });
    return has_new_units ? ask_nodes(Stage::restoring, NodeAction::restore) : report_revert(state, {});
  }

  [[nodiscard]] Step report_revert(const Observation& state, const UserMessage& problems) {
    if (is_new())
      return failure_step(Error(problems.empty() ? msg::service::reverted(name(), failure_)
                                                 : msg::service::not_restored(name(), failure_, problems)));
    if (!problems.empty()) summary_.warnings.push_back(problems);
    if (const auto stopped = status_of(state, original_).stopped_resource; was_running_ && !stopped.empty())
      summary_.warnings.push_back(msg::service::not_started(stopped));
    return failure_step(Error(msg::service_update::reverted(original_.definition.name, failure_)));
  }

  Request request_;
  Environment environment_;
  Mode mode_;
  std::optional<forecast::Conditions> conditions_;  ///< of the current call of next()
  Stage stage_ = Stage::beginning;
  Service original_, wanted_;  ///< before and after the run; the first is empty for a new service
  bool was_running_ = false, has_resolved_aliases_ = false, has_copied_files_ = false;
  std::optional<cib::Document> planned_;  ///< the configuration after the change, as it was derived first
  std::optional<MirrorChange> mirror_;
  bool is_on_new_mirror_ = false;  ///< this run has completed a conversion
  std::optional<Step> postponed_;  ///< the step that follows the restore of the files
  std::string http_path_;          ///< of a check whose port is not known yet
  Prediction prediction_;
  std::string start_node_;  ///< see Placement
  UnitSets sets_;
  NodeReports checked_, inspected_;  ///< before and after the change
  NodeReport active_;                ///< the inspection of the node with the addresses
  std::optional<Rollout> rollout_;
  Names inverses_;  ///< the patches that revert the commits of this run
  int conflicts_ = 0;
  WallTime deadline_{};
  std::string address_node_, stopped_resource_;  ///< at the start of the inspection
  UserMessage failure_;                          ///< why the run is reverting its changes
  Summary summary_;                              ///< for the next step
};

}  // namespace

std::unique_ptr<procedure::StepMachine> addition(Request request, Environment environment, Mode mode) {
  return std::make_unique<Update>(std::move(request), std::move(environment), mode);
}

std::unique_ptr<procedure::StepMachine> update(std::string name, Request request, Environment environment, Mode mode) {
  request.service = std::move(name);
  return std::make_unique<Update>(std::move(request), std::move(environment), mode);
}

}  // namespace relevo::cli::service
