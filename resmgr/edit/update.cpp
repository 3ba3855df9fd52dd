// Validates updates of existing resources and turns them into CIB operations.
#include "resmgr/edit/update.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/clones.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/parameters.hpp"
#include "resmgr/edit/unsupported.hpp"
#include "resmgr/edit/value_removal.hpp"
#include "resmgr/edit/virtual_addresses.hpp"

namespace relevo::edit {
namespace {

/// Refuses to set a meta attribute with white space in its name. Such an attribute can still be removed.
void check_meta_update(const EditContext& context, const Pairs& meta, EditResult& change) {
  for (const auto& [name, value] : meta)
    if (!value.empty() && name.find_first_of(" \t\n") != std::string::npos)
      change.add_forceable_error(context, msg::resource_edit::meta_name_has_space(name));
  warn_about_meta(meta, change);
}

/// Updates the meta attributes of a clone. As in pcs, a legacy `master` element becomes a promotable clone.
EditResult update_clone(const EditContext& context, const std::string& id, const Update& wanted,
                        const MetadataLoader& load_metadata) {
  EditResult change;
  if (!wanted.operations.empty()) change.add_error(msg::edit::operations_on_clone(id));
  auto meta = wanted.parameters;
  meta.insert(meta.end(), wanted.meta.begin(), wanted.meta.end());
  const Draft draft(context.document);
  auto clone = *find_resource(draft.document(), id);
  check_meta_update(context, meta, change);
  check_clone_options(context, clone, meta, load_metadata, change);
  if (std::string_view(clone.name()) == "master") {
    clone.set_name("clone");
    update_block(draft, clone, "meta_attributes", {{"promotable", "true"}});
  }
  update_values(draft, clone, "meta_attributes", meta, change);
  change.add(draft.operations());
  return change;
}

/// Returns false if the primitive already has this `ip`. The network probe would then find the resource's own address.
bool is_new_address(const pugi::xml_node& primitive, const Pairs& parameters) {
  return std::ranges::count(virtual_addresses_in(primitive), value_or(parameters, "ip"), &VirtualAddress::text) == 0;
}

}  // namespace

EditResult update(const EditContext& context, const std::string& id, const Update& wanted,
                  const MetadataLoader& load_metadata, const AddressProbe& probe) {
  const auto found = find_resource(context.document, id);
  const std::string_view kind = found ? found->name() : "";
  if (kind == "clone" || kind == "master") return update_clone(context, id, wanted, load_metadata);
  EditResult change;
  if (kind != "primitive") {
    change.add_error(
        msg::edit::update_resource_missing(id, found ? msg::edit::use_resource_meta_hint(kind, id) : UserMessage()));
    return change;
  }
  const auto agent = agent_of(*found);
  const auto metadata = load_metadata(agent);
  auto operations = wanted.operations;
  check_operations(context, metadata ? &*metadata : nullptr, operations, change, *found);
  if (metadata) check_parameters(context, id, agent, *metadata, wanted.parameters, false, change);
  check_parameters_are_supported(context, agent, wanted.parameters, change);
  if (is_new_address(*found, wanted.parameters)) check_address(context, id, agent, wanted.parameters, probe, change);
  if (!metadata && !wanted.parameters.empty()) change.add_forceable_error(context, metadata.error().reason);
  Draft draft(context.document);
  auto primitive = *find_resource(draft.document(), id);
  update_values(draft, primitive, "instance_attributes", wanted.parameters, change);
  check_meta_update(context, wanted.meta, change);
  update_values(draft, primitive, "meta_attributes", wanted.meta, change);
  replace_operations(draft, primitive, operations, change);
  change.add(draft.operations());
  return change;
}

EditResult update_meta(const EditContext& context, const std::string& id, const Pairs& meta) {
  EditResult change;
  if (const auto found = find_resource(context.document, id); !found) {
    change.add_error(found.error().reason);
    return change;
  }
  Draft draft(context.document);
  check_meta_update(context, meta, change);
  update_values(draft, *find_resource(draft.document(), id), "meta_attributes", meta, change);
  change.add(draft.operations());
  return change;
}

EditResult update_utilization(const EditContext& context, const std::string& id, const Pairs& values) {
  EditResult change;
  const auto found = find_resource(context.document, id);
  if (!found || std::string_view(found->name()) != "primitive")
    change.add_error(msg::edit::utilization_resource_missing(id));
  for (const auto& [name, value] : values)
    if (!value.empty() && !parse_int(trim(value))) change.add_error(msg::edit::utilization_not_integer(name, value));
  if (!change.errors.empty()) return change;
  Draft draft(context.document);
  update_values(draft, *find_resource(draft.document(), id), "utilization", values, change);
  change.add(draft.operations());
  return change;
}

}  // namespace relevo::edit
