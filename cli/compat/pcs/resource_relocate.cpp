// Runs the scheduler with resource-stickiness=0, and moves resources to the result with temporary location constraints.
#include "cli/compat/pcs/resource_relocate.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/admin/resource/run_procedure.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/session/sequence_plan.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/procedure/move.hpp"

namespace relevo::cli::pcs {
namespace {

/// Sets every resource-stickiness value below `top` to 0. Returns whether any value changed.
bool zero_stickiness(pugi::xml_node top) {
  bool changed = false;
  for (auto inner = xml::first_element(top); inner; inner = xml::next_element(inner)) {
    const bool is_stickiness = xml::attribute_or(inner, "name") == "resource-stickiness";
    changed = (is_stickiness ? xml::set_attribute(inner, "value", "0") : zero_stickiness(inner)) || changed;
  }
  return changed;
}

/// Returns the top-level primitives and groups that would move without stickiness. A non-empty `named` filters them.
/// Clones are skipped, because a location constraint would apply to all their instances.
Result<std::vector<procedure::MoveTarget>> relocations(const session::Session& session,
                                                       const std::vector<std::string>& named) {
  const auto& document = session.document();
  for (const auto& id : named)
    if (const auto found = edit::find_resource(document, id); !found) return pass(found.error());
  edit::Draft draft(document);
  zero_stickiness(draft.section("resources"));
  zero_stickiness(draft.section("rsc_defaults"));
  const auto planned = forecast::predict(draft.document(), session.conditions());
  if (!planned) return pass(planned.error());
  std::vector<procedure::MoveTarget> list;
  auto changes = forecast::changes_of(*planned);
  std::ranges::stable_sort(changes, {}, &forecast::Change::resource);
  for (const auto& placement : changes) {
    const auto& name = placement.resource;
    if (placement.from.empty() || placement.to.empty() || placement.from == placement.to) continue;
    const auto top_level = placement.parents.empty() ? name : placement.parents.back();
    const auto found = edit::find_resource(document, top_level);
    const std::string_view kind = found ? found->name() : "";
    if (kind != "primitive" && kind != "group") continue;
    const auto matches = [&](const auto& id) { return id == name || id == top_level; };
    if (!named.empty() && std::none_of(named.begin(), named.end(), matches)) continue;
    if (list.empty() ||
        std::none_of(list.begin(), list.end(), [&](const auto& one) { return one.resource == top_level; }))
      list.push_back({top_level, placement.to});
  }
  return list;
}

/// Removes the temporary constraints that an earlier run has left. With `plan`, only prints the effect.
Status clear(Session& session, bool plan) {
  edit::Draft draft(session.document());
  auto constraints = draft.section("constraints");
  for (auto one = constraints.child("rsc_location"); one;) {
    const auto next = one.next_sibling("rsc_location");
    if (xml::attribute_or(one, "id").starts_with(procedure::relocate_id_prefix)) constraints.remove_child(one);
    one = next;
  }
  session::CommitOptions options;
  options.plan = plan;
  return session.commit(draft.operations(), options);
}

/// Moves the resources with the move procedure. With --plan, only prints the effect.
Status run(Session& session, const Arguments& arguments) {
  const auto list = relocations(session, arguments.words);
  if (!list) return pass(list.error());
  if (list->empty()) {
    fmt::print(stderr, "{}\n", msg::pcs::nothing_to_relocate());
    return {};
  }
  auto steps = procedure::relocate(*list);
  if (arguments.plan) {
    const auto edits = steps.planned_edits(session.document(), io::local_now());
    if (!edits) return pass(edits.error());
    return session::print_sequence_plan(session, {edits->temporary, edits->final}, arguments.client);
  }
  const auto after_commit = [&](const procedure::Step& step) {
    if (step.stage != procedure::Step::Stage::temporary_edit) return;
    for (const auto& target : *list)
      resource_admin::print_progress(fmt::format("{}\n", msg::pcs::relocating(target.resource, target.node)));
  };
  const auto limit = arguments.wait.value_or(std::chrono::seconds(60));
  return resource_admin::run_procedure(session, steps, {arguments.client, limit, {}, after_commit});
}

/// Prints which resources would move, with the scheduler's reasons. Changes nothing.
Status show(Session& session, Arguments arguments) {
  arguments.plan = true;
  if (!arguments.empty()) return run(session, arguments);
  edit::Draft draft(session.document());
  const bool in_resources = zero_stickiness(draft.section("resources")),
             in_defaults = zero_stickiness(draft.section("rsc_defaults"));
  if (!in_resources && !in_defaults) {
    fmt::print("No resources would move, because no resource stickiness is configured\n");
    return {};
  }
  fmt::print("Without stickiness:\n");
  return session.commit(draft.operations(), arguments);
}

}  // namespace

Status resource_relocate(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb != "show" && verb != "dry-run" && verb != "run" && verb != "clear") return usage_error("resource relocate");
  if (verb == "clear" && !arguments.empty()) return usage_error("resource relocate clear");
  if (verb == "run" && !arguments.plan)
    if (auto ok = need_live(arguments); !ok) return ok;
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (verb == "clear") return clear(*session, arguments.plan);
  return verb == "run" ? run(*session, arguments) : show(*session, std::move(arguments));
}

}  // namespace relevo::cli::pcs
