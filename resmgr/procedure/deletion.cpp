// The rules of a deletion: stop the resources with a target-role, verify the stop, and delete them.
#include "resmgr/procedure/deletion.hpp"

#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/procedure.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/procedure/observation.hpp"

namespace relevo::procedure {
namespace {

class DeletionRules final : public Rules {
 public:
  explicit DeletionRules(std::vector<std::string> resources) : resources_(std::move(resources)) {}

  Result<std::optional<TemporaryEdit>> begin(const Observation& state) override {
    const auto& document = state.document();
    // An invalid request must stop nothing.
    for (const auto& id : resources_)
      if (const auto found = edit::find_resource(document, id); !found) return pass(found.error());
    const auto to_stop = edit::to_stop_first(document, resources_);
    active_.clear();
    for (const auto& id : to_stop) {
      const auto instances = state.active(id);
      if (auto managed = require_managed(instances); !managed) return pass(managed.error());
      if (!instances.empty()) active_.push_back(id);
    }
    // A stopped resource can be deleted from a cluster that never becomes idle. That may be the way to repair it.
    if (active_.empty()) return std::nullopt;
    // The edit warns about the last fence device only as long as that device is enabled.
    warnings_ = edit::remove({document, false, true}, resources_).warnings;
    // The inactive resources are also disabled, because the stop of another resource could let them start.
    auto stop = TemporaryEdit::stop(document, to_stop, state.now());
    if (!stop) return pass(stop.error());
    return std::move(*stop);
  }

  [[nodiscard]] std::vector<UserMessage> begin_messages() const override {
    return {msg::procedure::stopping_before_delete(join(active_, ", "))};
  }

  Status check_effect(const Observation& state, const TemporaryEdit& temporary) override {
    // A resource that another client has enabled may be about to start, although the status does not show that yet.
    if (auto unchanged = temporary.check_roles_unchanged(state.document()); !unchanged) return unchanged;
    for (const auto& id : edit::to_stop_first(state.document(), resources_))
      if (!state.active(id).empty())
        return fail(msg::procedure::not_stopped_before_delete(id, state.advice(id, "stop")));
    return {};
  }

  [[nodiscard]] edit::EditResult final_edit(const cib::Document& document,
                                            const TemporaryEdit& temporary) const override {
    // Another client may have deleted some of the resources.
    auto remaining = resources_;
    std::erase_if(remaining, [&](const std::string& id) { return !edit::find_resource(document, id); });
    auto change = edit::remove({document, false, true}, remaining);
    if (temporary.operations().empty()) return change;
    change.warnings = warnings_;
    // A clone that has gained a member in the meantime is not deleted, so its target-role must be restored.
    if (const auto applied = cib::apply(document, {change.operations, "", "", "", {}}))
      change.add(temporary.removal(applied->document));
    return change;
  }

  [[nodiscard]] temporary::Purpose purpose() const override { return temporary::Purpose::deletion; }
  /// The acknowledged commit is the proof of a deletion.
  [[nodiscard]] Status check_result(const Observation& /*state*/) const override { return {}; }
  [[nodiscard]] bool deletes_resources() const override { return true; }
  /// If a slow stop were followed by a start, no attempt to delete the resource could succeed.
  [[nodiscard]] bool keeps_edit_after_timeout() const override { return true; }

 private:
  std::vector<std::string> resources_;
  std::vector<std::string> active_;  ///< the resources that were active at the beginning
  std::vector<UserMessage> warnings_;
};

}  // namespace

Procedure deletion(std::vector<std::string> resources) {
  return Procedure(std::make_unique<DeletionRules>(std::move(resources)));
}

}  // namespace relevo::procedure
