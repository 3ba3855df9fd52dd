// The checks of verify() for options that are deprecated, or that do not have their stated effect.
// Sources for the deprecations: Pacemaker Explained 2.1, and the warnings of crm_verify(8).
#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/message/codes/secret.hpp"
#include "common/message/codes/verify.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/explain/verify_parts.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/secrets/parameters.hpp"

namespace relevo::explain {

using namespace scheduler;

namespace {

class OptionCheck {
 public:
  OptionCheck(const ClusterState& cluster, Findings& findings) : cluster_(cluster), findings_(findings) {}

  void check_constraint(const pugi::xml_node& constraint) {
    const auto id = xml::attribute_or(constraint, "id");
    if (const auto kind = xml::attribute(constraint, "kind"); kind && !equals_ignoring_case(*kind, "Mandatory") &&
                                                              !equals_ignoring_case(*kind, "Optional") &&
                                                              !equals_ignoring_case(*kind, "Serialize"))
      add(Level::error, id, msg::verify::invalid_order_kind(id, *kind));
    if (const auto influence = xml::attribute(constraint, "influence"); influence && !parse_bool(*influence))
      add(Level::error, id, msg::verify::invalid_influence(id, *influence));
    if (std::string_view(constraint.name()) == "rsc_order" && constraint.attribute("require-all"))
      add(Level::warning, id, msg::verify::require_all_deprecated(id));
  }

  void check_resource(const Resource& resource) {
    if (!resource.element) return;
    for (const auto& element : {resource.element, resource.template_element})
      for (const auto set : element.children("meta_attributes"))
        for (const auto pair : set.children("nvpair"))
          check_meta(resource, xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
    if (std::string_view(resource.element.name()) == "primitive")
      for (const auto& name : secrets::secret_parameters(resource.element))
        if (secrets::encrypted_value(resource.element, name) == model::secret_placeholder)
          add(Level::warning, resource.id, msg::secret::value_missing(resource.id, name));
    if (resource.kind == ResourceKind::primitive && resource.has_roles() &&
        !model::agent_class(resource.agent_class).is_promotable)
      add(Level::error, resource.id,
          msg::resource_edit::clone_option_needs_ocf("promotable", resource.id,
                                                     fmt::format("{}:{}", resource.agent_class, resource.type)));
    // `ordered` is the effective value, which the group may have inherited.
    if (resource.kind == ResourceKind::group && !resource.ordered)
      add(Level::warning, resource.id, msg::verify::group_ordered_deprecated(resource.id));
    for (const auto at : resource.operations) check_operation(resource, cluster_.operations[at]);
  }

  void check_properties(const cib::Document& document) {
    for (const auto set : document.section("crm_config").children("cluster_property_set"))
      for (const auto pair : set.children("nvpair"))
        if (xml::attribute_or(pair, "name") == "stonith-action" && xml::attribute_or(pair, "value") == "poweroff")
          add(Level::warning, "stonith-action", msg::verify::poweroff_deprecated());
  }

 private:
  void add(Level level, std::string_view subject, UserMessage message) {
    findings_.push_back({level, FindingCode::planning, std::string(subject), std::move(message)});
  }

  void check_meta(const Resource& resource, std::string_view name, std::string_view value) {
    if (name == "restart-type") add(Level::warning, resource.id, msg::verify::restart_type_deprecated(resource.id));
    const bool wants_fencing = name == "requires" && (value == "fencing" || value == "unfencing");
    if (wants_fencing && !cluster_.options.fencing)
      add(Level::warning, resource.id, msg::verify::requires_disabled_fencing(resource.id, value));
  }

  void check_operation(const Resource& resource, const Operation& operation) {
    if (operation.task == AgentTask::stop && xml::attribute_or(operation.element, "on-fail") == "stop")
      add(Level::error, resource.id, msg::verify::invalid_stop_on_fail(resource.id));
    const bool has_failed =
        std::any_of(cluster_.fail_counts.begin(), cluster_.fail_counts.end(),
                    [&](const FailCount& one) { return cluster_.resources[one.resource].id == resource.id; });
    if (operation.blocks && has_failed && resource.options.failure_timeout.count() > 0)
      add(Level::warning, resource.id, msg::verify::failure_timeout_ignored(resource.id));
  }

  const ClusterState& cluster_;
  Findings& findings_;
};

/// A storage fence device protects a disk only if each node registers its key before it starts resources.
void check_unfencing(const ClusterState& cluster, scheduler::ResourceIndex index, Findings& findings) {
  const auto& resource = cluster.resources[index];
  if (resource.orphan || !resource.is_fence_device()) return;
  if (!model::unfences_on_target(resource.type)) return;
  if (scheduler::value_of(scheduler::meta_attributes(cluster, index), "provides") == "unfencing") return;
  findings.push_back({Level::warning, FindingCode::unsafe, std::string(resource.id),
                      msg::verify::unfencing_not_set(resource.id, resource.type)});
}

}  // namespace

void find_suspicious_options(const cib::Document& document, const ClusterState& cluster, Findings& findings) {
  OptionCheck check(cluster, findings);
  check.check_properties(document);
  for (const auto constraint : document.section("constraints").children()) check.check_constraint(constraint);
  for (const auto& resource : cluster.resources) check.check_resource(resource);
  for (const auto index : cluster.resources.indexes()) check_unfencing(cluster, index, findings);
}

}  // namespace relevo::explain
