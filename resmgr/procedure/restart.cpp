// The rules of a restart: stop the resource with a target-role or a ban, and then remove that setting.
#include "resmgr/procedure/restart.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "common/message/codes/procedure.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/procedure/failed_action.hpp"
#include "resmgr/procedure/observation.hpp"

namespace relevo::procedure {
namespace {

/// Returns the clone or bundle to ban in order to stop the resource on one node, or an empty string if the resource
/// has only one instance. Errors: unsupported, if the ban would also stop other members of the clone or bundle.
Result<std::string> resource_to_ban(const pugi::xml_node& resource) {
  std::string id(xml::attribute_or(resource, "id"));
  if (const std::string_view kind = resource.name(); kind == "clone" || kind == "master" || kind == "bundle") return id;
  const auto outer = edit::enclosing_clone_or_bundle(resource);
  std::string outer_id(xml::attribute_or(outer, "id"));
  if (!outer || (outer == resource.parent() && std::string_view(outer.name()) != "bundle")) return outer_id;
  return fail(ErrorKind::unsupported, msg::procedure::restart_member_on_node(id, outer_id));
}

std::ptrdiff_t count_instances(const ActiveInstances& instances, const std::string& primitive) {
  return std::ranges::count(instances, primitive, &ActiveInstance::primitive);
}

ActiveInstances only_running(ActiveInstances instances) {
  std::erase_if(instances, [](const ActiveInstance& instance) { return !instance.is_running; });
  return instances;
}

class RestartRules final : public Rules {
 public:
  RestartRules(std::string resource, std::string node) : resource_(std::move(resource)), node_(std::move(node)) {}

  Result<std::optional<TemporaryEdit>> begin(const Observation& state) override {
    const auto element = edit::find_resource(state.document(), resource_);
    if (!element) return pass(element.error());
    const auto banned = node_.empty() ? Result<std::string>(std::string()) : resource_to_ban(*element);
    if (!banned) return pass(banned.error());
    // A resource with one instance may start again on another node.
    only_node_ = banned->empty() ? std::string() : node_;
    restarted_ = state.active(resource_, node_);
    if (restarted_.empty())
      return fail(node_.empty() ? msg::procedure::restart_not_running(resource_)
                                : msg::procedure::restart_not_running_on_node(resource_, node_));
    if (auto managed = require_managed(restarted_); !managed) return pass(managed.error());
    // A disabled instance that is still stopping will not start again.
    std::erase_if(restarted_, [](const ActiveInstance& instance) { return instance.is_disabled; });
    if (restarted_.empty()) return fail(msg::procedure::restart_disabled(resource_));
    running_before_ = only_running(state.all());
    // An instance of a clone has no target-role of its own, so a ban stops it.
    if (!banned->empty()) return TemporaryEdit::ban(state.document(), *banned, node_, /*promoted=*/false);
    auto stop = TemporaryEdit::stop(state.document(), {resource_}, state.now());
    if (!stop) return pass(stop.error());
    return std::move(*stop);
  }

  Status check_effect(const Observation& state, const TemporaryEdit& temporary) override {
    if (const auto found = edit::find_resource(state.document(), resource_); !found) return pass(found.error());
    if (auto is_own = temporary.check_temporary(state.document()); !is_own) return is_own;
    if (const auto active = state.active(resource_, only_node_); !active.empty()) {
      if (auto unchanged = temporary.check_roles_unchanged(state.document()); !unchanged) return unchanged;
      const auto& last = active.back();  // the members of a group stop in reverse order
      return fail(msg::procedure::restart_did_not_stop(resource_, last.node, state.advice(resource_, "stop")));
    }
    std::set<std::pair<std::string_view, std::string_view>> still_active;
    for (const auto& instance : state.all()) still_active.emplace(instance.primitive, instance.node);
    dependents_ = running_before_;
    std::erase_if(dependents_, [&](const ActiveInstance& instance) {
      return still_active.contains({instance.primitive, instance.node});
    });
    return {};
  }

  [[nodiscard]] Status check_result(const Observation& state) const override {
    const auto running = only_running(state.active(resource_, only_node_));
    for (const auto& instance : restarted_) {
      const auto& id = instance.primitive;
      if (count_instances(running, id) >= count_instances(restarted_, id)) continue;
      const auto advice = state.advice(resource_, "start");
      return fail(only_node_.empty() ? msg::procedure::restart_did_not_start(resource_, advice)
                                     : msg::procedure::restart_did_not_start_on_node(resource_, only_node_, advice));
    }
    // Another command may have stopped a resource in the same period, so only a failed start counts.
    const auto all_running = only_running(state.all());
    for (const auto& instance : dependents_) {
      const auto& id = instance.primitive;
      if (count_instances(all_running, id) < count_instances(running_before_, id) &&
          !failed_action(state.document(), id, "start").empty())
        return fail(msg::procedure::dependent_did_not_start(resource_, id, state.advice(id, "start")));
    }
    return {};
  }

  [[nodiscard]] temporary::Purpose purpose() const override { return temporary::Purpose::restart; }
  /// The resource would remain stopped if the edit were kept.
  [[nodiscard]] bool keeps_edit_after_timeout() const override { return false; }

 private:
  std::string resource_, node_;
  std::string only_node_;           ///< the node to which the checks are limited, or empty
  ActiveInstances restarted_;       ///< the instances that must stop and start again
  ActiveInstances running_before_;  ///< of all resources
  ActiveInstances dependents_;      ///< the instances of all resources that stopped during the first wait
};

}  // namespace

Procedure restart(std::string resource, std::string node) {
  return Procedure(std::make_unique<RestartRules>(std::move(resource), std::move(node)));
}

}  // namespace relevo::procedure
