// Validates a new primitive and writes it with its operations, its parent and the constraints for --with.
#include "cli/verbs/create.hpp"

#include <fmt/format.h>

#include "cli/verbs/fence_devices.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/parameters.hpp"
#include "cli/verbs/unsupported.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::verbs {
namespace {

/// Checks the new ID, the bundle and the --with resource.
void check_place(const Asked& asked, const NewResource& wanted, Change& change) {
  if (const auto bad = bad_name("resource", wanted.id); !bad.empty()) change.refuse(bad, "id");
  if (id_exists(asked.document, wanted.id) || wanted.id == wanted.group)
    change.refuse(fmt::format("'{}' already exists", wanted.id), "id");
  if (!wanted.bundle.empty()) {
    const auto bundle = find_resource(asked.document, wanted.bundle);
    if (!bundle || std::string_view(bundle->name()) != "bundle")
      change.refuse(fmt::format("bundle '{}' does not exist", wanted.bundle));
    else if (const auto inner = bundle->child("primitive"))
      change.refuse(fmt::format("bundle '{}' already contains resource '{}', a bundle may contain at most one resource",
                                wanted.bundle, xml::attribute_or(inner, "id")));
  }
  if (!wanted.with.empty())
    if (const auto found = find_resource(asked.document, wanted.with); !found) change.refuse(found.error().message);
}

/// Returns `meta` with target-role=Stopped if `disabled` is set.
/// For a cloned resource, the callers set the attribute on the clone and not on the primitive.
Pairs with_target_role(Pairs meta, bool disabled) {
  if (!disabled) return meta;
  std::erase_if(meta, [](const auto& pair) { return pair.first == "target-role"; });
  meta.emplace_back("target-role", "Stopped");
  return meta;
}

pugi::xml_node write_primitive(Draft& draft, const NewResource& wanted, const OperationSpecs& operations) {
  auto primitive = draft.section("resources").append_child("primitive");
  xml::set_attribute(primitive, "id", wanted.id);
  xml::set_attribute(primitive, "class", wanted.agent.standard);
  if (!wanted.agent.provider.empty()) xml::set_attribute(primitive, "provider", wanted.agent.provider);
  xml::set_attribute(primitive, "type", wanted.agent.type);
  add_block(draft, primitive, "instance_attributes", wanted.parameters);
  add_block(draft, primitive, "meta_attributes", with_target_role(wanted.meta, wanted.disabled && !wanted.clone));
  for (const auto& operation : operations) write_operation(draft, primitive, operation, true);
  return primitive;
}

/// Adds a mandatory colocation of `resource` with `other`, and an ordering that starts `other` first.
/// For a clone, the colocation applies to each instance.
void run_with(Draft& draft, const std::string& resource, const std::string& other, Change& change) {
  auto constraints = draft.section("constraints");
  auto place = constraints.append_child("rsc_colocation");
  const auto place_id = cib::edit::free_id(draft.document(), fmt::format("colocation-{}-{}-INFINITY", resource, other));
  for (const auto& [name, value] :
       Pairs{{"rsc", resource}, {"with-rsc", other}, {"score", "INFINITY"}, {"id", place_id}})
    xml::set_attribute(place, name, value);
  auto order = constraints.append_child("rsc_order");
  const auto order_id = cib::edit::free_id(draft.document(), fmt::format("order-{}-{}-mandatory", other, resource));
  for (const auto& [name, value] : Pairs{
           {"first", other}, {"then", resource}, {"first-action", "start"}, {"then-action", "start"}, {"id", order_id}})
    xml::set_attribute(order, name, value);
  change.info.push_back(fmt::format("{0} runs where {1} runs, and starts after it", resource, other));
}

/// Returns the ID that a constraint should use for a resource: that of the enclosing clone or bundle, if any.
/// A constraint can refer to a member of an uncloned group directly.
std::string constrained(const cib::Document& document, const std::string& id) {
  auto node = *find_resource(document, id);
  for (auto around = collection_of(node); around; around = collection_of(around))
    if (std::string_view(around.name()) != "group") node = around;
  return std::string(xml::attribute_or(node, "id"));
}

}  // namespace

Change create(const Asked& asked, const NewResource& wanted, const AskAgent& ask, const LookAround& look) {
  Change change;
  check_place(asked, wanted, change);
  if (!change.refusals.empty()) return change;
  check_agent_is_supported(asked, wanted.agent, change);
  check_parameters_are_supported(asked, wanted.agent, wanted.parameters, change);
  // With --force, an agent without metadata is accepted. The checks that need the metadata are then skipped.
  auto facts = ask(wanted.agent);
  if (!facts) change.object(asked, facts.error().message);
  auto operations = wanted.operations;
  check_operations(asked, facts ? &*facts : nullptr, operations, change);
  if (facts) check_parameters(asked, wanted.id, wanted.agent, *facts, wanted.parameters, true, change);
  check_address(asked, wanted.id, wanted.agent, wanted.parameters, look, change);
  operations = with_defaults(std::move(operations), facts ? &*facts : nullptr,
                             wanted.only_monitors || wanted.agent.standard == "stonith", change);
  doubt_meta(wanted.meta, change);

  Draft draft(asked.document);
  const auto group = wanted.group.empty() ? pugi::xml_node() : open_group(draft, wanted.group, wanted.beside, change);
  if (!change.refusals.empty()) return change;
  auto completed = wanted;
  if (facts && wanted.agent.standard == "stonith") completed.meta = with_unfencing(wanted.meta, *facts);
  auto primitive = write_primitive(draft, completed, operations);
  if (group) place(group, {primitive}, wanted.beside);
  if (!wanted.bundle.empty()) find_resource(draft.document(), wanted.bundle)->append_move(primitive);
  if (wanted.clone) {
    auto clone = *wanted.clone;
    clone.options = with_target_role(std::move(clone.options), wanted.disabled);
    wrap_in_clone(draft, asked, primitive, clone, [&](const Agent&) { return facts; }, change);
  }
  if (!wanted.with.empty())
    run_with(draft, constrained(draft.document(), wanted.id), constrained(draft.document(), wanted.with), change);
  if (change.refusals.empty()) change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
