// Validates a new primitive and writes it with its operations, its parent and the constraints for --with.
#include "resmgr/edit/create.hpp"

#include <fmt/format.h>

#include "common/message/codes/edit.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/bundles.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/parameters.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/edit/unsupported.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::edit {
namespace {

/// Checks the new ID, the bundle and the --with resource.
void check_ids(const EditContext& context, const NewResource& wanted, EditResult& change) {
  if (const auto bad = invalid_name_message(msg::edit::kind_resource(), wanted.id); !bad.empty())
    change.add_error(bad, "id");
  if (id_exists(context.document, wanted.id) || wanted.id == wanted.group)
    change.add_error(msg::edit::id_exists(wanted.id), "id");
  if (!wanted.bundle.empty()) {
    const auto bundle = find_resource(context.document, wanted.bundle);
    if (!bundle || std::string_view(bundle->name()) != "bundle")
      change.add_error(msg::edit::bundle_missing(wanted.bundle));
    else if (const auto inner = bundle->child("primitive"))
      change.add_error(msg::edit::bundle_has_resource(wanted.bundle, xml::attribute_or(inner, "id")));
    else if (!has_control_connection(*bundle))
      change.add_forceable_error(context, msg::resource_edit::bundle_unreachable(wanted.id, wanted.bundle));
    if (change.errors.empty()) change.warnings.push_back(msg::resource_edit::bundled_resource_unsupported(wanted.id));
  }
  if (!wanted.with.empty())
    if (const auto found = find_resource(context.document, wanted.with); !found) change.add_error(found.error().reason);
}

/// Returns `meta` with target-role=Stopped if `disabled` is set.
/// For a cloned resource, the callers set the attribute on the clone and not on the primitive.
Pairs with_target_role(Pairs meta, bool disabled) {
  if (!disabled) return meta;
  return merged_pairs(std::move(meta), {{"target-role", "Stopped"}});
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
void add_with_constraints(Draft& draft, const std::string& resource, const std::string& other, EditResult& change) {
  auto constraints = draft.section("constraints");
  auto colocation = constraints.append_child("rsc_colocation");
  const auto colocation_id =
      cib::edit::free_id(draft.document(), fmt::format("colocation-{}-{}-INFINITY", resource, other));
  for (const auto& [name, value] :
       Pairs{{"rsc", resource}, {"with-rsc", other}, {"score", "INFINITY"}, {"id", colocation_id}})
    xml::set_attribute(colocation, name, value);
  auto order = constraints.append_child("rsc_order");
  const auto order_id = cib::edit::free_id(draft.document(), fmt::format("order-{}-{}-mandatory", other, resource));
  for (const auto& [name, value] : Pairs{
           {"first", other}, {"then", resource}, {"first-action", "start"}, {"then-action", "start"}, {"id", order_id}})
    xml::set_attribute(order, name, value);
  change.info.push_back(msg::edit::colocated_and_ordered(resource, other));
}

/// Returns the ID that a constraint should use for a resource: that of the enclosing clone or bundle, if any.
/// A constraint can refer to a member of an uncloned group directly.
std::string constraint_target_id(const cib::Document& document, const std::string& id) {
  auto node = *find_resource(document, id);
  for (auto outer = parent_resource(node); outer; outer = parent_resource(outer))
    if (std::string_view(outer.name()) != "group") node = outer;
  return std::string(xml::attribute_or(node, "id"));
}

}  // namespace

EditResult create(const EditContext& context, const NewResource& wanted, const MetadataLoader& load_metadata,
                  const AddressProbe& probe) {
  EditResult change;
  check_ids(context, wanted, change);
  if (!change.errors.empty()) return change;
  check_agent_is_supported(context, wanted.agent, change);
  check_parameters_are_supported(context, wanted.agent, wanted.parameters, change);
  // With --force, an agent without metadata is accepted. The checks that need the metadata are then skipped.
  auto metadata = load_metadata(wanted.agent);
  if (!metadata) change.add_forceable_error(context, metadata.error().reason);
  auto operations = wanted.operations;
  for (auto& operation : operations) normalize_options(operation);
  check_operations(context, metadata ? &*metadata : nullptr, operations, change);
  if (metadata) check_parameters(context, wanted.id, wanted.agent, *metadata, wanted.parameters, true, change);
  check_address(context, wanted.id, wanted.agent, wanted.parameters, probe, change);
  operations = with_defaults(std::move(operations), metadata ? &*metadata : nullptr,
                             wanted.only_monitors || model::is_fence_class(wanted.agent.standard), change);
  warn_about_meta(wanted.meta, change);

  Draft draft(context.document);
  const auto group =
      wanted.group.empty() ? pugi::xml_node() : find_or_create_group(draft, wanted.group, wanted.position, change);
  if (!change.errors.empty()) return change;
  auto completed = wanted;
  if (metadata && model::is_fence_class(wanted.agent.standard)) {
    completed.meta = merged_pairs(wanted.meta, with_unfencing({}, *metadata));
    if (const auto given = value_or(wanted.meta, "provides");
        !given.empty() && given != value_or(completed.meta, "provides"))
      change.warnings.push_back(msg::resource_edit::unfencing_required(given));
  }
  // The clone is created later. A placeholder keeps its ID from being generated for a part of the primitive.
  auto placeholder = draft.section("resources").append_child("clone");
  if (wanted.clone) xml::set_attribute(placeholder, "id", wanted.clone->id);
  auto primitive = write_primitive(draft, completed, operations);
  placeholder.parent().remove_child(placeholder);
  if (group) insert_members(group, {primitive}, wanted.position);
  if (!wanted.bundle.empty()) find_resource(draft.document(), wanted.bundle)->append_move(primitive);
  if (wanted.clone) {
    auto clone = *wanted.clone;
    clone.options = with_target_role(std::move(clone.options), wanted.disabled);
    wrap_in_clone(draft, context, primitive, clone, [&](const Agent&) { return metadata; }, change);
  }
  if (!wanted.with.empty())
    add_with_constraints(draft, constraint_target_id(draft.document(), wanted.id),
                         constraint_target_id(draft.document(), wanted.with), change);
  if (change.errors.empty()) change.operations = draft.operations();
  return change;
}

}  // namespace relevo::edit
