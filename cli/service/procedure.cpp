// The sequences of steps that add and remove a service, and their rules for conflicts, timeouts and failures.
#include "cli/service/procedure.hpp"

#include <algorithm>
#include <utility>

#include "cli/service/creation.hpp"
#include "cli/service/preconditions.hpp"
#include "cli/service/removal.hpp"
#include "cli/service/status.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/service.hpp"
#include "resmgr/procedure/failed_action.hpp"
#include "resmgr/procedure/procedure.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::service {
namespace {

/// How long a start or a stop may take. It exceeds the sum of the default timeouts of the resources.
constexpr std::chrono::seconds transition_limit = 6min;

Step failed_step(Error error) { return {.kind = Step::Kind::failed, .error = std::move(error)}; }
/// The limit is short, so that a procedure notices a failure while the cluster is still busy.
Step wait_step() { return {.kind = Step::Kind::wait, .time = 1s}; }
Step commit_step(std::vector<cib::Operation> operations) {
  return {.kind = Step::Kind::commit, .edit = {std::move(operations), cib::Guard::configuration}};
}

Step unknown_outcome(const Error& read_error, const std::string& name) {
  return failed_step({msg::service::outcome_unknown(read_error.reason, name), read_error.kind});
}

/// Counts the conflicts with other changes, and returns whether the commit should be derived again.
bool should_retry(const Outcome& outcome, int& conflicts) {
  return outcome.kind == Outcome::Kind::conflict && ++conflicts < procedure::Procedure::conflict_limit;
}

/// Returns the first failure of one of the service's own resources on any node, or an empty message.
UserMessage first_failure(const cib::Document& document, LocalTime now, const Service& service) {
  const auto with_advice = [&](std::string_view id, const UserMessage& cause) {
    const bool is_of_unit = id == service.unit_id || id == service.check_id;
    return is_of_unit ? msg::service::see_journal(cause, service.definition.unit) : cause;
  };
  for (const auto& id : service.primitives)
    if (const auto failure = procedure::failed_action(document, id, "start"); !failure.empty())
      return with_advice(id, failure);
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  for (const auto& count : cluster.fail_counts)
    if (const auto id = cluster.resources[count.resource].id;
        !count.expired && count.count > model::Score(0) && std::ranges::count(service.primitives, id) != 0)
      return with_advice(id, msg::service::failed_after_start(id, cluster.nodes[count.node].name));
  return {};
}

class Removal final : public procedure::StepMachine {
 public:
  /// Whether the removal reverts an addition, whose own messages then describe the result.
  enum class Purpose : std::uint8_t { request, revert };

  Removal(std::string name, Purpose purpose) : name_(std::move(name)), purpose_(purpose) {}

  Step next(const cib::Document& document, const forecast::Conditions& conditions, const Outcome& outcome) override {
    if (outcome.read_error) return unknown_outcome(*outcome.read_error, name_);
    const auto now = conditions.now;
    const bool repeats = should_retry(outcome, conflicts_);
    const bool is_busy = (stage_ == Stage::stopping || stage_ == Stage::settling) && outcome.has_timed_out();
    if (stage_ == Stage::settling) return is_busy && now.at < deadline_ ? wait_step() : Step{.info = result_};
    if (stage_ == Stage::deleting && outcome.has_succeeded()) {
      // The cluster now clears the fail counts, which would otherwise apply to a new service of the same name.
      stage_ = Stage::settling;
      deadline_ = WallTime{now.at.seconds + 10};
      return wait_step();
    }
    if (stage_ != Stage::beginning && !outcome.has_succeeded() && !repeats && !is_busy) {
      if (outcome.has_timed_out())
        return failed_step(Error(msg::service::outcome_unknown(outcome.error.reason, name_)));
      return stage_ == Stage::disabling ? failed_step(outcome.cause()) : give_up(outcome.cause());
    }
    const auto service = find_service(document, name_);
    if (!service) return failed_step(service.error());
    name_ = service->definition.name;
    return advance({document, now}, *service, is_busy);
  }

 private:
  enum class Stage : std::uint8_t { beginning, disabling, stopping, deleting, settling };

  Step advance(const procedure::Observation& state, const Service& service, bool is_busy) {
    const auto& document = state.document();
    const auto ids = primitives_to_delete(document, service);
    procedure::ActiveInstances active;
    for (const auto& id : ids) std::ranges::copy(state.active(id), std::back_inserter(active));
    if (const auto managed = procedure::require_managed(active); !managed) return failed_step(managed.error());
    // This also applies if another client has enabled a resource again.
    if (auto operations = stop_service(document, service); !operations.empty()) {
      stage_ = Stage::disabling;
      return commit_step(std::move(operations));
    }
    if (stage_ != Stage::stopping) {
      stage_ = Stage::stopping;
      deadline_ = WallTime{state.now().at.seconds + transition_limit.count()};
      return wait_step();
    }
    // A busy cluster may still have a start in flight.
    if (is_busy && state.now().at < deadline_) return wait_step();
    if (!active.empty())
      return give_up(Error(msg::service::not_stopped(active.front().primitive, active.front().node,
                                                     state.advice(active.front().primitive, "stop"))));
    const auto& definition = service.definition;
    result_ = {msg::service::removed(name_, definition.unit)};
    if (!service.address_id.empty())
      result_.push_back(std::ranges::count(ids, service.address_id) != 0
                            ? msg::service::address_removed(definition.address)
                            : msg::service::address_kept(definition.address));
    stage_ = Stage::deleting;
    return commit_step(delete_service(document, service));
  }

  /// The service stays disabled. If a slow stop were followed by a start, no attempt to remove it could succeed.
  [[nodiscard]] Step give_up(const Error& cause) const {
    return failed_step(purpose_ == Purpose::revert ? cause
                                                   : Error(msg::service::not_removed(name_, cause.reason), cause.kind));
  }

  std::string name_;
  Purpose purpose_;
  Stage stage_ = Stage::beginning;
  int conflicts_ = 0;
  WallTime deadline_{};
  std::vector<UserMessage> result_;
};

class Addition final : public procedure::StepMachine {
 public:
  Addition(Request request, Environment environment, Mode mode)
      : request_(std::move(request)), environment_(std::move(environment)), mode_(mode) {}

  Step next(const cib::Document& document, const forecast::Conditions& conditions, const Outcome& outcome) override {
    if (outcome.read_error) return unknown_outcome(*outcome.read_error, wanted_.name);
    conditions_ = conditions;
    auto step = advance(document, conditions.now, outcome);
    step.info = std::exchange(info_, {});
    step.warnings = std::exchange(warnings_, {});
    return step;
  }

 private:
  enum class Stage : std::uint8_t {
    beginning,
    checking,
    preparing,
    committing,
    starting,
    inspecting,
    removing,
    restoring
  };

  Step advance(const cib::Document& document, LocalTime now, const Outcome& outcome) {
    switch (stage_) {
      case Stage::beginning:
        return begin(document);
      case Stage::checking:
        return outcome.has_succeeded() ? after_check(document, reports_of(outcome)) : failed_step(outcome.cause());
      case Stage::preparing:
        return after_prepare(document, now, reports_of(outcome));
      case Stage::committing:
        return after_commit(document, now, outcome);
      case Stage::starting:
        return after_wait(document, now, outcome);
      case Stage::inspecting:
        return after_inspection(document, now, reports_of(outcome));
      case Stage::removing:
        return continue_removal(document, outcome);
      case Stage::restoring:
        break;
    }
    const auto problems = reported_problems(reports_of(outcome));
    return failed_step(Error(problems.empty()
                                 ? msg::service::reverted(wanted_.name, failure_)
                                 : msg::service::not_restored(wanted_.name, failure_, join_messages(problems, "\n"))));
  }

  [[nodiscard]] NodeReports reports_of(const Outcome& outcome) const {
    auto reports = decode_reports(outcome.answer, prediction_.nodes);
    if (!outcome.has_succeeded())
      for (auto& [node, report] : reports) report = {{outcome.cause().reason}};
    return reports;
  }

  Step ask_nodes(Stage stage, NodeAction action) {
    std::map<std::string, NodeRequest> requests;
    for (const auto& node : prediction_.nodes)
      requests[node] = {action, request_, treatment_of(node), checked_[node].unit, node == address_node_};
    stage_ = stage;
    return {.kind = Step::Kind::ask_nodes, .request = encode_requests(requests)};
  }

  /// A copy keeps serving on a node where the cluster would start it anyway. It is reloaded, because its configuration
  /// has often changed since the package started it. A copy that runs without its file system must stop.
  [[nodiscard]] RunningCopy treatment_of(const std::string& node) const {
    if (exists_) return RunningCopy::keep;
    const bool is_needed = !wanted_.file_system && std::ranges::count(prediction_.unit_nodes, node) != 0;
    return is_needed ? RunningCopy::reload : RunningCopy::stop;
  }

  /// Adds `message` with the unit and the nodes to which `applies` is true, unless there are none.
  template <class Predicate>
  void report_nodes(const MessageCode<2>& message, const Predicate& applies) {
    std::vector<std::string> nodes;
    for (const auto& [node, report] : checked_)
      if (applies(node, report.unit)) nodes.push_back(node);
    if (!nodes.empty()) info_.push_back(message(wanted_.unit, join(nodes, ", ")));
  }

  void report_unit_changes(const MessageCode<2>& disabled, const MessageCode<2>& stopped) {
    report_nodes(disabled, [](const auto&, const UnitState& unit) { return unit.is_enabled; });
    report_nodes(stopped, [&](const auto& node, const UnitState& unit) {
      return unit.is_active && treatment_of(node) == RunningCopy::stop;
    });
  }

  /// Derives the change without probing the network, which begin() has done.
  [[nodiscard]] Result<std::vector<cib::Operation>> derive_change(const cib::Document& document) const {
    auto change = add_service(document, request_, environment_.load_metadata);
    if (!change.errors.empty()) return fail(ErrorKind::invalid, join_messages(change.errors, "\n"));
    return std::move(change.operations);
  }

  Step begin(const cib::Document& document) {
    auto change = add_service(document, request_, environment_.load_metadata, environment_.probe_address);
    if (!change.errors.empty()) return failed_step({join_messages(change.errors, "\n"), ErrorKind::invalid});
    wanted_ = parse_request(request_, change);
    warnings_ = std::move(change.warnings);
    exists_ = change.operations.empty();
    auto prediction = check_cluster(document, wanted_, change.operations, *conditions_);
    if (!prediction) return failed_step(prediction.error());
    prediction_ = std::move(*prediction);
    if (exists_) info_.push_back(msg::service::already_added(wanted_.name));
    return ask_nodes(Stage::checking, NodeAction::check);
  }

  Step after_check(const cib::Document& document, NodeReports reports) {
    checked_ = std::move(reports);
    auto problems = reported_problems(checked_);
    std::ranges::copy(compare_nodes(wanted_, checked_), std::back_inserter(problems));
    if (!problems.empty()) {
      const auto all = join_messages(problems, "\n");
      const bool may_lack_address =
          !all.find(msg::doctor::bind_address_missing).empty() || !all.find(msg::doctor::fix_configuration).empty();
      const auto advice = may_lack_address ? nonlocal_bind_advice(wanted_, checked_) : UserMessage();
      return failed_step(Error(msg::service::checks_failed(wanted_.name, join_messages({all, advice}, "\n"))));
    }
    for (const auto& [node, report] : checked_)
      for (const auto& warning : report.warnings) warnings_.push_back(msg::service::on_node(node, warning));
    info_.push_back(msg::service::checked(wanted_.unit, join(prediction_.nodes, ", ")));
    if (mode_ == Mode::apply) return ask_nodes(Stage::preparing, NodeAction::prepare);

    auto change = derive_change(document);
    if (!change) return failed_step(change.error());
    report_unit_changes(msg::service::would_disable, msg::service::would_stop);
    report_nodes(msg::service::would_reload, [&](const auto& node, const UnitState& unit) {
      return unit.is_active && treatment_of(node) == RunningCopy::reload;
    });
    return {.edit = {std::move(*change)}};
  }

  Step after_prepare(const cib::Document& document, LocalTime now, const NodeReports& reports) {
    if (const auto problems = reported_problems(reports); !problems.empty())
      return exists_ ? failed_step(Error(join_messages(problems, "\n"))) : restore_units(join_messages(problems, "\n"));
    report_unit_changes(msg::service::disabled, msg::service::stopped_copies);
    return commit(document, now);
  }

  Step commit(const cib::Document& document, LocalTime now) {
    auto change = derive_change(document);
    if (!change) {
      // If another client has added this unit meanwhile, a restore would start a second copy.
      const bool is_managed = find_service(document, wanted_.unit).has_value();
      return is_managed ? failed_step(change.error()) : restore_units(change.error().reason);
    }
    exists_ = change->empty();
    if (exists_) return begin_waiting(now);
    stage_ = Stage::committing;
    return commit_step(std::move(*change));
  }

  Step after_commit(const cib::Document& document, LocalTime now, const Outcome& outcome) {
    if (should_retry(outcome, conflicts_)) return commit(document, now);
    const auto service = find_service(document, wanted_.name);
    if (service && (outcome.has_succeeded() || outcome.has_timed_out())) {
      info_.push_back(msg::service::created(join(service->primitives, ", ")));
      return begin_waiting(now);
    }
    // The change can still be applied later, so the units must not be started again.
    if (outcome.has_timed_out())
      return failed_step({msg::service::outcome_unknown(outcome.error.reason, wanted_.name), ErrorKind::timeout});
    return restore_units(outcome.has_succeeded() ? service.error().reason : outcome.cause().reason);
  }

  Step begin_waiting(LocalTime now) {
    stage_ = Stage::starting;
    // Both the unit and the health check may use the start timeout.
    const auto limit = transition_limit + 2 * wanted_.start_timeout.value_or(0s);
    deadline_ = WallTime{now.at.seconds + limit / 1s};
    return wait_step();
  }

  /// A failure on one node counts even if the service then runs on another one, because it could not fail back.
  /// An existing service may have had failures long ago, so only its present state counts.
  [[nodiscard]] UserMessage failure_of(const cib::Document& document, LocalTime now, const Service& service) const {
    auto failure = exists_ ? UserMessage() : first_failure(document, now, service);
    if (failure.empty() || !procedure::failed_action(document, service.check_id, "start").empty()) return failure;
    return join_messages({failure, nonlocal_bind_advice(wanted_, checked_)}, "\n");
  }

  Step after_wait(const cib::Document& document, LocalTime now, const Outcome& outcome) {
    if (!outcome.has_succeeded() && !outcome.has_timed_out()) return revert(document, outcome.cause().reason);
    const auto service = find_service(document, wanted_.name);
    if (!service) return failed_step(service.error());
    if (const auto failure = failure_of(document, now, *service); !failure.empty()) return revert(document, failure);
    if (outcome.has_timed_out() && now.at < deadline_) return wait_step();
    const auto status = status_of({document, now}, *service);
    if (!status.stopped_resource.empty()) return revert(document, msg::service::not_started(status.stopped_resource));
    address_node_ = status.node;
    return ask_nodes(Stage::inspecting, NodeAction::inspect);
  }

  Step after_inspection(const cib::Document& document, LocalTime now, const NodeReports& reports) {
    const auto service = find_service(document, wanted_.name);
    if (!service) return failed_step(service.error());
    // The ports of a unit that was not running before are known only now.
    auto failure = failure_of(document, now, *service);
    if (failure.empty()) failure = join_messages(compare_nodes(wanted_, reports), "\n");
    if (!failure.empty()) return revert(document, failure);
    const auto status = status_of({document, now}, *service);
    // Another event has moved the service during the inspection.
    if (!status.stopped_resource.empty() || status.node != address_node_) {
      stage_ = Stage::starting;
      return wait_step();
    }
    warnings_ = reported_problems(reports);
    report_result(status, reports.contains(status.node) ? reports.at(status.node) : NodeReport());
    return {};
  }

  void report_result(const ServiceStatus& status, const NodeReport& active) {
    const auto listens = [&](const auto& test) {
      return active.listeners && std::ranges::any_of(*active.listeners, [&](const takeover::Listener& one) {
               return one.resource == wanted_.name && test(one);
             });
    };
    std::vector<std::string> ports;
    ports.reserve(active.open_ports.size());
    for (const auto port : active.open_ports) ports.push_back(std::to_string(port));
    if (ports.empty() && wanted_.check && wanted_.check->address == wanted_.address)
      ports = {std::to_string(wanted_.check->port)};
    info_.push_back(msg::service::runs_on(wanted_.name, join(status.unit_nodes, ", ")));
    info_.push_back(ports.empty() ? msg::service::holds_address(status.node, wanted_.address)
                                  : msg::service::answers(status.node, wanted_.address, join(ports, ", ")));
    if (ports.empty() && !listens([](const auto& one) { return one.protocol == "UDP"; }))
      warnings_.push_back(msg::service::no_port(wanted_.unit, wanted_.address));
    // The unit has started on the node with the address, but could not start there again after a failover.
    if (const auto advice = nonlocal_bind_advice(wanted_, checked_);
        !advice.empty() && listens([](const auto& one) { return one.scope == takeover::listener_scope::virtual_ip; }))
      warnings_.push_back(advice);
    if (prediction_.lacks_fencing && !wanted_.everywhere) warnings_.push_back(msg::service::unfenced());
  }

  Step revert(const cib::Document& document, const UserMessage& cause) {
    if (exists_) return failed_step(Error(msg::service::not_running(wanted_.name, cause)));
    failure_ = cause;
    stage_ = Stage::removing;
    removal_.emplace(wanted_.name, Removal::Purpose::revert);
    info_.push_back(msg::service::reverting());
    return continue_removal(document, {});
  }

  Step continue_removal(const cib::Document& document, const Outcome& outcome) {
    auto step = removal_->next(document, *conditions_, outcome);
    if (step.kind == Step::Kind::failed)
      return failed_step(Error(msg::service::not_reverted(wanted_.name, failure_, step.error.reason)));
    return step.kind == Step::Kind::done ? restore_units(failure_) : step;
  }

  Step restore_units(UserMessage cause) {
    failure_ = std::move(cause);
    return ask_nodes(Stage::restoring, NodeAction::restore);
  }

  Request request_;
  Environment environment_;
  Mode mode_;
  std::optional<forecast::Conditions> conditions_;  ///< of the current call of next()
  Stage stage_ = Stage::beginning;
  Definition wanted_;
  bool exists_ = false;  ///< the service was configured before this run, which therefore must not remove it
  Prediction prediction_;
  NodeReports checked_;  ///< the state of each node before any change
  int conflicts_ = 0;
  WallTime deadline_{};
  std::string address_node_;
  UserMessage failure_;  ///< why the run is reverting its changes
  std::optional<Removal> removal_;
  std::vector<UserMessage> info_, warnings_;  ///< for the next step
};

}  // namespace

std::unique_ptr<procedure::StepMachine> addition(Request request, Environment environment, Mode mode) {
  return std::make_unique<Addition>(std::move(request), std::move(environment), mode);
}

std::unique_ptr<procedure::StepMachine> removal(std::string name) {
  return std::make_unique<Removal>(std::move(name), Removal::Purpose::request);
}

}  // namespace relevo::cli::service
