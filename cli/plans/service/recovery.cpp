// Moves the constraint of DRBD's handler to the kept copy first. The cluster then demotes the other copy, and cannot
// promote it again until it has the kept data.
#include "cli/plans/service/recovery.hpp"

#include <algorithm>
#include <utility>

#include "cli/plans/service/rollout.hpp"
#include "cli/plans/service/status.hpp"
#include "common/message/codes/mirror_setup.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/procedure/sequence.hpp"

namespace relevo::cli::service {
namespace {

/// Returns the commit that allows the promotion only on `node`. The handler accepts only its own form of the rule.
Step promote_only_on(const cib::Document& document, const Service& service, const std::string& node) {
  const edit::Draft draft(document);
  const auto prefix = model::drbd_constraint_prefix + service.definition.mirror->name;
  const auto& clone = service.mirror_clone_id;
  const auto location =
      edit::vip::element(draft.document().section("constraints"), "rsc_location", prefix + "-" + clone);
  xml::set_attribute(location, "rsc", clone);
  const auto rule = edit::vip::element(location, "rule", prefix + "-rule-" + clone);
  if (!rule.attribute("role")) xml::set_attribute(rule, "role", "Master");
  xml::set_attribute(rule, "score", "-INFINITY");
  const auto test = edit::vip::element(rule, "expression", prefix + "-expr-" + clone);
  for (const auto& [name, value] : edit::Pairs{{"attribute", "#uname"}, {"operation", "ne"}, {"value", node}})
    xml::set_attribute(test, name, value);
  auto operations = draft.operations();
  return operations.empty() ? Step{} : commit_step_for(std::move(operations));
}

class Recovery final : public procedure::StepMachine {
 public:
  Recovery(std::string name, std::string kept, MirrorAccess access)
      : name_(std::move(name)), kept_(std::move(kept)), access_(std::move(access)) {}

  Step next(const cib::Document& document, const forecast::Conditions& conditions, const Outcome& outcome) override {
    if (!std::exchange(has_begun_, true))
      if (const auto begun = begin({document, conditions.now}); !begun) return Step::ending(begun);
    auto step = steps_.next(document, conditions, outcome);
    if (step.kind == Step::Kind::done) step.info = {msg::mirror_setup::recovered(name_, kept_)};
    return step;
  }

 private:
  Status begin(const procedure::Observation& state) {
    const auto& document = state.document();
    const auto found = find_service(document, name_);
    if (!found) return pass(found.error());
    service_ = *found;
    name_ = service_.definition.name;
    const auto status = status_of(state, service_);
    if (!status.mirror || !service_.definition.file_system) return fail(msg::mirror_setup::no_mirror(name_));
    mirror_ = *status.mirror;
    const auto node = edit::find_node(document, kept_);
    if (!node) return pass(node.error());
    kept_ = xml::attribute_or(*node, "uname");
    const auto cluster = scheduler::read_cluster_state(document, state.now().at, state.now().utc_offset);
    for (const auto& one : cluster.nodes) {
      if (one.kind != scheduler::NodeKind::cluster) continue;
      // A node that returns can bring its own configuration, whose constraint favors its own copy. The service would
      // then move to the discarded data, and clients would lose their writes since this command.
      if (!one.online || one.unclean) return fail(msg::mirror_setup::peer_may_return(one.name));
      online_.emplace_back(one.name);
    }
    // The other copy would keep serving clients, and the cluster would discard their writes when it takes over again.
    if (const auto index = scheduler::find_resource(cluster, mirror_.resource))
      for (const auto instance : cluster.resources[*index].instances)
        if (!scheduler::is_managed(cluster, instance)) return fail(msg::mirror_setup::not_managed(name_));
    const auto perform = [this](std::function<Status()> action) { steps_.add(procedure::action(std::move(action))); };
    perform([this] { return decide(); });
    steps_.add(procedure::derived_step([this](const auto& now) { return promote_only_on(now, service_, kept_); }));
    steps_.add(procedure::derived_step(
        [this](const auto&) { return Step{.kind = Step::Kind::wait, .time = transition_limit_of(service_)}; }, true));
    perform([this] {
      for (const auto& task : plan_.tasks)
        if (auto done = perform_task(access_, task); !done) return done;
      return Status();
    });
    return {};
  }

  /// The state is read again after the question, because the other node may have returned meanwhile.
  Status decide() {
    const auto& definition = service_.definition;
    const mirror::Intent intent{
        .order = survey_order(service_, definition.mirror->name, "", definition.file_system->directory),
        .service = name_};
    const auto make_plan = [&] {
      return survey_nodes(access_, online_, intent.order).and_then([&](const mirror::Surveys& surveys) {
        return mirror::plan_recovery(intent, surveys, mirror_, kept_);
      });
    };
    const auto first = make_plan();
    if (!first) return pass(first.error());
    if (auto confirmed = access_.confirm(first->hazard); !confirmed) return confirmed;
    auto second = make_plan();
    if (!second) return pass(second.error());
    plan_ = std::move(*second);
    return plan_.hazard == first->hazard ? Status() : access_.confirm(plan_.hazard);
  }

  std::string name_, kept_;
  MirrorAccess access_;
  bool has_begun_ = false;
  Service service_;
  takeover::Mirror mirror_;
  Names online_;
  mirror::Plan plan_;
  procedure::Sequence steps_;
};

}  // namespace

std::unique_ptr<procedure::StepMachine> recovery(std::string name, std::string kept, MirrorAccess access) {
  return std::make_unique<Recovery>(std::move(name), std::move(kept), std::move(access));
}

}  // namespace relevo::cli::service
