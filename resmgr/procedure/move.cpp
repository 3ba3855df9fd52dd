// The rules of a move: add a location constraint, verify the arrival, remove the constraint, and verify again.
#include "resmgr/procedure/move.hpp"

#include <algorithm>
#include <utility>

#include "common/message/codes/procedure.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/procedure/failed_action.hpp"
#include "resmgr/procedure/observation.hpp"

namespace relevo::procedure {
namespace {

/// Verifies that one primitive, or any part of a resource, is at the target of a move.
Status check_location(const Observation& state, const MoveTarget& target, const std::string& id) {
  auto instances = state.active(id);
  std::erase_if(instances, [](const ActiveInstance& instance) { return !instance.is_running; });
  if (instances.empty()) return fail(msg::procedure::not_running_after_move(id, state.advice(id, "start")));
  if (target.promoted) std::erase_if(instances, [](const ActiveInstance& instance) { return !instance.is_promoted; });
  const auto advice = [&] { return state.advice(target.resource, target.promoted ? "promote" : "start"); };
  if (instances.empty()) return fail(msg::procedure::not_promoted_after_move(id, advice()));
  const bool is_there =
      std::ranges::any_of(instances, [&](const ActiveInstance& instance) { return instance.is_on(target.node); });
  if (is_there != target.away) return {};
  return fail(msg::procedure::not_moved(target.resource, target.away ? target.node : instances.front().host, advice()));
}

class MoveRules final : public Rules {
 public:
  MoveRules(std::vector<MoveTarget> targets, bool is_relocation)
      : targets_(std::move(targets)), is_relocation_(is_relocation) {}

  Result<std::optional<TemporaryEdit>> begin(const Observation& state) override {
    const auto& document = state.document();
    TemporaryEdit temporary;
    active_before_.clear();
    for (const auto& [resource, node, away, promoted] : targets_) {
      if (const auto found = edit::find_resource(document, resource); !found) return pass(found.error());
      active_before_.push_back(state.active(resource));
      // An instance of a clone on a third node takes no part in the move, so that node may be in maintenance mode.
      auto affected = active_before_.back();
      if (promoted) std::erase_if(affected, [](const ActiveInstance& instance) { return !instance.is_promoted; });
      if (auto managed = require_managed(affected); !managed) return pass(managed.error());
      if (is_relocation_)
        temporary.add_location(document, std::string(relocate_id_prefix) + resource, resource, node);
      else
        temporary = (away ? TemporaryEdit::ban : TemporaryEdit::prefer)(document, resource, node, promoted);
    }
    return temporary;
  }

  Status check_effect(const Observation& state, const TemporaryEdit& /*temporary*/) override {
    return check_result(state);
  }

  [[nodiscard]] Status check_result(const Observation& state) const override {
    for (std::size_t i = 0; i < targets_.size(); ++i) {
      auto arrived = check_arrival(state, targets_[i], active_before_[i]);
      if (arrived) continue;
      const auto& resource = targets_[i].resource;
      const auto failure = failed_action(state.document(), resource, "stop");
      return failure.empty() ? arrived : Status(fail(msg::procedure::move_stop_failed(resource, failure)));
    }
    return {};
  }

  [[nodiscard]] temporary::Purpose purpose() const override { return temporary::Purpose::move; }
  /// Removing the constraint would cancel a move that is only slow. The resource would stop and then start on its
  /// previous node.
  [[nodiscard]] bool keeps_edit_after_timeout() const override { return true; }

 private:
  static Status check_arrival(const Observation& state, const MoveTarget& target, const ActiveInstances& before) {
    if (auto arrived = check_location(state, target, target.resource); !arrived || target.promoted) return arrived;
    // A group has moved only if every member that was running has arrived.
    for (const auto& instance : before) {
      if (!instance.is_running || instance.is_disabled) continue;
      if (auto arrived = check_location(state, target, instance.primitive); !arrived) return arrived;
    }
    return {};
  }

  std::vector<MoveTarget> targets_;
  bool is_relocation_;
  std::vector<ActiveInstances> active_before_;  ///< for each target
};

}  // namespace

Procedure move(MoveTarget target) {
  return Procedure(std::make_unique<MoveRules>(std::vector{std::move(target)}, /*is_relocation=*/false));
}

Procedure relocate(std::vector<MoveTarget> targets) {
  return Procedure(std::make_unique<MoveRules>(std::move(targets), /*is_relocation=*/true));
}

}  // namespace relevo::procedure
