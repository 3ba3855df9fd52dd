// Plans an apply: parse, read, merge, check, and describe the differences. export.cpp implements the export.
#include "resmgr/manifest/manifest.hpp"

#include "common/message/codes/manifest.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/manifest/checks.hpp"
#include "resmgr/manifest/differences.hpp"
#include "resmgr/manifest/merge.hpp"
#include "resmgr/manifest/renames.hpp"
#include "resmgr/manifest/state/compare.hpp"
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

/// Returns the content of the ownership record after the apply.
Ownership ownership_of(const Manifest& manifest, const Objects& old_objects, const AgentState& state,
                       const Ownership& previous) {
  Ownership ownership;
  for (const auto& object : state.without_values(manifest.objects)) {
    // An empty main set counts as equal to a missing one. The apply might not create it, so it is not owned.
    if (is_main_set(object.key.kind) && !object.element.first_child()) continue;
    IdSet exported;
    for (const auto& [setting, pairs] : shared_settings(object))
      if (manifest.exported.contains(object.key, setting)) exported.insert(setting);
    ownership.add(object, old_objects.find(object.key), previous, exported);
  }
  return ownership;
}

}  // namespace

Result<ApplyPlan> plan_apply(const cib::Document& current, std::string_view text, const ApplyOptions& options) {
  Problems problems(options.file_name);
  const auto failure = [&] {
    report_no_break_spaces(text, problems);
    return problems.failure();
  };
  const auto root = parse_yaml(text, problems);
  if (!root) return failure();
  auto manifest = read_manifest(*root, current, problems);
  if (!root->is_map()) return failure();

  const auto previous = options.track_ownership ? Ownership(current) : Ownership();
  const Objects old_objects(current);
  const AgentState state(old_objects, manifest.objects);
  ignore_state(manifest, old_objects, state, problems);
  const auto new_objects = merge(old_objects, manifest, previous, state, options, problems);
  ApplyPlan plan{current.clone()};
  const auto elements = write_objects(new_objects, plan.document);
  const auto safe_options = without_agent_paths(options);
  const Comparison comparison{current,     old_objects, plan.document,
                              new_objects, elements,    !previous.empty() || !manifest.exported.empty()};
  check_result(comparison, manifest, safe_options, problems);
  plan.replacements = check_renames(comparison, manifest, safe_options, problems);
  if (problems.error_count() != 0) return failure();
  plan.warnings = problems.warnings();
  for (const auto& object : state.without_values(new_objects))
    if (is_prunable(object) && manifest.objects.find(object.key) == nullptr) plan.unlisted.push_back(object.key.name);
  plan.differences = describe_differences(old_objects, new_objects, safe_options.load_metadata);
  if (!options.compare_only && pending_rollback(current))
    return fail(ErrorKind::try_again, msg::manifest::rollback_pending());

  const auto ownership = ownership_of(manifest, old_objects, state, previous);
  // An export has its own list of what it owns. Only a running cluster also needs the record, for the drift metric.
  const bool needs_record = options.track_ownership && (options.live || !previous.empty() || manifest.exported.empty());
  if (plan.differences.empty() && (!needs_record || previous == ownership)) return plan;
  if (options.track_ownership) ownership.store(plan.document);
  plan.operations = {replace_configuration(plan.document)};
  if (const auto applied = cib::apply_within_limits(current, {plan.operations, "", "", "", {}}); !applied)
    return in_context(applied.error(), options.file_name);
  plan.removed_resources = removed_resources(current, plan.document);
  return plan;
}

}  // namespace relevo::manifest
