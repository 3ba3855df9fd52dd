// The sequence of steps that removes a service.
#include <algorithm>
#include <set>
#include <utility>

#include "cli/plans/service/procedure.hpp"
#include "cli/plans/service/removal.hpp"
#include "cli/plans/service/rollout.hpp"
#include "cli/plans/service/status.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/message/codes/service.hpp"
#include "common/message/codes/service_update.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::cli::service {
namespace {

class Removal final : public procedure::StepMachine {
 public:
  explicit Removal(std::string name) : name_(std::move(name)) {}

  Step next(const cib::Document& document, const forecast::Conditions& conditions, const Outcome& outcome) override {
    if (stage_ == Stage::releasing) return finish(reports_of(outcome, online_));
    if (const auto& error = outcome.read_error)
      return failure_step({msg::service::outcome_unknown(error->reason, name_), error->kind});
    const auto now = conditions.now;
    const bool repeats = should_retry(outcome, conflicts_);
    const bool is_busy = (stage_ == Stage::stopping || stage_ == Stage::settling) && outcome.has_timed_out();
    if (stage_ == Stage::settling)
      return is_busy && now.at < deadline_ ? short_wait_step() : release_guards(document, now);
    if (stage_ == Stage::deleting && outcome.has_succeeded()) {
      // The cluster now clears the fail counts, which would otherwise apply to a new service of the same name.
      stage_ = Stage::settling;
      deadline_ = WallTime{now.at.seconds + 10};
      return short_wait_step();
    }
    if (stage_ != Stage::beginning && !outcome.has_succeeded() && !repeats && !is_busy) {
      if (outcome.has_timed_out())
        return failure_step(Error(msg::service::outcome_unknown(outcome.error.reason, name_)));
      return stage_ == Stage::disabling ? failure_step(outcome.cause()) : give_up(outcome.cause());
    }
    const auto service = find_service(document, name_);
    if (!service) return failure_step(service.error());
    name_ = service->definition.name;
    return advance({document, now}, *service, is_busy);
  }

 private:
  enum class Stage : std::uint8_t { beginning, disabling, stopping, deleting, settling, releasing };

  Step advance(const procedure::Observation& state, const Service& service, bool is_busy) {
    const auto& document = state.document();
    const auto ids = primitives_to_delete(document, service);
    procedure::ActiveInstances active;
    for (const auto& id : ids) std::ranges::copy(state.active(id), std::back_inserter(active));
    if (const auto managed = procedure::require_managed(active); !managed) return failure_step(managed.error());
    // The nodes report the state of the mirror only while it runs.
    if (const auto mirror = status_of(state, service).mirror; mirror && stage_ == Stage::beginning)
      current_copy_ = mirror->is_redundant() ? mirror->copies.front().node : mirror->sole_current_node();
    // This also applies if another client has enabled a resource again.
    if (auto operations = stop_service(document, service); !operations.empty()) {
      stage_ = Stage::disabling;
      return commit_step_for(
          temporary::with_claim(std::move(operations), {temporary::Purpose::service_removal, name_}));
    }
    if (stage_ != Stage::stopping) {
      stage_ = Stage::stopping;
      deadline_ = WallTime{state.now().at.seconds + transition_limit_of(service).count()};
      return short_wait_step();
    }
    // A busy cluster may still have a start in flight.
    if (is_busy && state.now().at < deadline_) return short_wait_step();
    if (!active.empty())
      return give_up(Error(msg::service::not_stopped(active.front().primitive, active.front().node,
                                                     state.advice(active.front().primitive, "stop"))));
    const auto& definition = service.definition;
    result_ = {definition.units.size() == 1 ? msg::service::removed(name_, definition.unit)
                                            : msg::service_update::removed(name_, join(definition.units, ", "))};
    for (std::size_t i = 0; i < service.address_ids.size(); ++i)
      result_.push_back(is_listed(ids, service.address_ids[i]) ? msg::service::address_removed(definition.addresses[i])
                                                               : msg::service::address_kept(definition.addresses[i]));
    if (definition.mirror && definition.file_system)
      result_.push_back(msg::mirror_setup::disks_kept(definition.mirror->name, definition.file_system->directory,
                                                      current_copy_.empty()
                                                          ? msg::mirror_setup::last_active_node()
                                                          : msg::mirror_setup::named_node(current_copy_)));
    guarded_units_ = service.is_guarded() ? definition.units : Names();
    stage_ = Stage::deleting;
    auto deletion = deletion_of(document, service);
    result_.insert(result_.end(), deletion.info.begin(), deletion.info.end());
    auto step = commit_step_for(std::move(deletion.operations));
    // The warnings precede the commit, so the user sees them even if its outcome remains unknown.
    for (auto& warning : deletion.warnings)
      if (reported_.insert(warning).second) step.warnings.push_back(std::move(warning));
    return step;
  }

  /// The service stays disabled. If a slow stop were followed by a start, no attempt to remove it could succeed.
  [[nodiscard]] Step give_up(const Error& cause) const {
    return failure_step(Error(msg::service::not_removed(name_, cause.reason), cause.kind));
  }

  /// Each node releases its guards by itself. The request only waits for that, and reports the guards that remain.
  Step release_guards(const cib::Document& document, LocalTime now) {
    if (guarded_units_.empty()) return finish({});
    std::map<std::string, NodeRequest> requests;
    const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
    for (const auto& node : cluster.nodes) {
      if (node.kind != scheduler::NodeKind::cluster) continue;
      if (node.online)
        requests[online_.emplace_back(node.name)] = {.action = NodeAction::release, .released_units = guarded_units_};
      else
        warnings_.push_back(msg::service_update::guard_on_offline_node(node.name));
    }
    stage_ = Stage::releasing;
    return node_step(requests);
  }

  Step finish(const NodeReports& reports) {
    for (const auto& [node, report] : reports) {
      for (const auto& problem : report.problems)
        warnings_.push_back(msg::service_update::release_unverified(node, problem));
      for (const auto& warning : report.warnings) warnings_.push_back(msg::service::on_node(node, warning));
    }
    return {.info = result_, .warnings = warnings_};
  }

  std::string name_;
  std::string current_copy_;  ///< a node that had the current copy of the mirror
  Names guarded_units_, online_;
  Stage stage_ = Stage::beginning;
  int conflicts_ = 0;
  WallTime deadline_{};
  std::vector<UserMessage> result_, warnings_;
  std::set<UserMessage> reported_;  ///< by an earlier attempt to commit the deletion
};

}  // namespace

std::unique_ptr<procedure::StepMachine> removal(std::string name) { return std::make_unique<Removal>(std::move(name)); }

}  // namespace relevo::cli::service
