// Plans an apply: parse, read, merge, check, and describe the differences. export.cpp implements the export.
#include "resmgr/manifest/manifest.hpp"

#include "common/message/codes/manifest.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/manifest/checks.hpp"
#include "resmgr/manifest/differences.hpp"
#include "resmgr/manifest/merge.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/manifest/state/rollback.hpp"

namespace relevo::manifest {
namespace {

/// Loading metadata runs the agent, even for --plan. A name from a manifest must not select a program elsewhere.
ApplyOptions without_agent_paths(ApplyOptions options) {
  if (!options.load_metadata) return options;
  options.load_metadata = [load = options.load_metadata](const edit::Agent& agent) -> Result<edit::AgentMetadata> {
    const auto name = to_string(agent);
    if (name.find("..") == std::string::npos && name.find(":/") == std::string::npos) return load(agent);
    return fail(ErrorKind::not_found, msg::manifest::agent_has_path(name));
  };
  return options;
}

}  // namespace

Result<ApplyPlan> plan_apply(const cib::Document& current, std::string_view text, const ApplyOptions& options) {
  Problems problems(options.file_name);
  const auto root = parse_yaml(text, problems);
  if (!root) return problems.failure();
  const auto manifest = read_manifest(*root, current, problems);
  if (!root->is_map()) return problems.failure();

  const auto previous = options.track_ownership ? Ownership(current) : Ownership();
  const Objects old_objects(current);
  const auto new_objects = merge(old_objects, manifest, previous, options, problems);
  ApplyPlan plan{current.clone()};
  const auto elements = write_objects(new_objects, plan.document);
  const auto safe_options = without_agent_paths(options);
  check_result({current, old_objects, plan.document, new_objects, elements}, manifest, safe_options, problems);
  if (problems.error_count() != 0) return problems.failure();
  plan.warnings = problems.warnings();
  for (const auto& object : new_objects)
    if (is_prunable(object.key) && manifest.objects.find(object.key) == nullptr)
      plan.unlisted.push_back(object.key.name);
  plan.differences = describe_differences(old_objects, new_objects, safe_options.load_metadata);
  if (!options.compare_only && pending_rollback(current))
    return fail(ErrorKind::try_again, msg::manifest::rollback_pending());

  Ownership ownership;
  for (const auto& object : manifest.objects) {
    // An empty main set is no difference, so it may never be created.
    if (!is_main_set(object.key.kind) || object.element.first_child())
      ownership.add(object, old_objects.find(object.key), previous);
  }
  // Applying a fresh export must change nothing, so the record is created only with the first real change.
  if (plan.differences.empty() && (previous.empty() || previous == ownership)) return plan;
  if (options.track_ownership) ownership.store(plan.document);
  plan.operations = {replace_configuration(plan.document)};
  if (const auto applied = cib::apply_within_limits(current, {plan.operations, "", "", "", {}}); !applied)
    return in_context(applied.error(), options.file_name);
  plan.removed_resources = removed_resources(current, plan.document);
  return plan;
}

}  // namespace relevo::manifest
