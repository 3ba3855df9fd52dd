// Wraps a primitive or group in a clone, and unwraps it again.
#include "resmgr/edit/clones.hpp"

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/groups.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/references.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::edit {
namespace {

bool is_clone(const pugi::xml_node& node) {
  const std::string_view name = node.name();
  return name == "clone" || name == "master";
}

std::string id_text(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// Adds a forceable error for each agent that lacks promote or demote, because no instance could be promoted.
/// Only OCF 1.1 agents are checked. Older agents do not have to list these actions in their metadata.
void check_promotable(const EditContext& context, const pugi::xml_node& resource, const MetadataLoader& load_metadata,
                      EditResult& change) {
  for (const auto& primitive : primitives_in(resource)) {
    const auto agent = agent_of(primitive);
    if (!model::agent_class(agent.standard).is_promotable) continue;
    const auto metadata = load_metadata(agent);
    if (!metadata || metadata->api != "1.1" || (metadata->has_action("promote") && metadata->has_action("demote")))
      continue;
    const bool in_group = std::string_view(resource.name()) == "group";
    const auto problem =
        in_group ? msg::edit::group_member_not_promotable(to_string(agent), id_text(primitive), id_text(resource))
                 : msg::edit::agent_not_promotable(to_string(agent));
    // Relevo's heartbeat agents replace OCF 1.0 agents, for which pcs accepts the option.
    if (agent.provider == "heartbeat")
      change.warnings.push_back(problem);
    else
      change.add_forceable_error(context, problem);
  }
}

}  // namespace

void check_clone_options(const EditContext& context, const pugi::xml_node& resource, const Pairs& options,
                         const MetadataLoader& load_metadata, EditResult& change) {
  for (const std::string_view option : {"globally-unique", "promotable"}) {
    if (!parse_bool(value_or(options, option)).value_or(false)) continue;
    for (const auto& primitive : primitives_in(resource)) {
      const auto agent = agent_of(primitive);
      const auto& agents = model::agent_class(agent.standard);
      if (!agent.standard.empty() && !(option == "promotable" ? agents.is_promotable : agents.allows_unique_clones))
        change.add_error(msg::resource_edit::clone_option_needs_ocf(option, id_text(primitive), to_string(agent)));
    }
    if (option == "promotable") check_promotable(context, resource, load_metadata, change);
  }
}

void wrap_in_clone(Draft& draft, const EditContext& context, pugi::xml_node resource, const CloneSpec& clone,
                   const MetadataLoader& load_metadata, EditResult& change) {
  if (const auto bad = invalid_name_message(msg::edit::kind_clone(), clone.id); !clone.id.empty() && !bad.empty())
    change.add_error(bad);
  if (!clone.id.empty() && id_exists(draft.document(), clone.id)) change.add_error(msg::edit::id_exists(clone.id));
  warn_about_meta(clone.options, change);
  check_clone_options(context, resource, clone.options, load_metadata, change);
  const auto id = clone.id.empty() ? cib::edit::free_id(draft.document(), id_text(resource) + "-clone") : clone.id;
  auto outer = draft.section("resources").append_child("clone");
  xml::set_attribute(outer, "id", id);
  outer.append_move(resource);
  add_block(draft, outer, "meta_attributes", clone.options);
}

EditResult make_clone(const EditContext& context, const std::string& id, const CloneSpec& clone,
                      const MetadataLoader& load_metadata) {
  EditResult change;
  Draft draft(context.document);
  auto found = find_resource(draft.document(), id);
  const std::string_view kind = found ? found->name() : "";
  if (kind != "primitive" && kind != "group") {
    change.add_error(msg::edit::clone_resource_missing(id));
    return change;
  }
  const auto parent = parent_resource(*found);
  if (is_clone(parent) || is_clone(parent_resource(parent)) || std::string_view(parent.name()) == "bundle") {
    change.add_error(std::string_view(parent.name()) == "bundle" ? msg::edit::already_bundled(id)
                                                                 : msg::edit::already_cloned(id));
    return change;
  }
  for (const auto& primitive : primitives_in(*found))
    if (model::is_fence_class(agent_of(primitive).standard))
      change.add_forceable_error(context, msg::edit::cloning_fence_device(id_text(primitive)));
  auto top_level = kind == "primitive" ? move_to_top_level(draft, *found, change) : *found;
  wrap_in_clone(draft, context, top_level, {clone.id, merged_pairs({}, clone.options)}, load_metadata, change);
  rename_in_constraints(draft, id, id_text(parent_resource(*find_resource(draft.document(), id))));
  change.operations = draft.operations();
  return change;
}

EditResult unclone(const EditContext& context, const std::string& id) {
  EditResult change;
  Draft draft(context.document);
  const auto found = find_resource(draft.document(), id);
  if (!found) {
    change.add_error(msg::edit::unclone_resource_missing(id));
    return change;
  }
  auto clone = *found;
  while (clone && !is_clone(clone)) clone = parent_resource(clone);
  if (!clone) {
    change.add_error(msg::edit::not_a_clone(id));
    return change;
  }
  if (std::string_view(found->parent().name()) == "group") {
    move_to_top_level(draft, *found, change);
    change.operations = draft.operations();
    return change;
  }
  EditResult cleanup;
  remove_references(draft, {id_text(clone)}, cleanup);
  auto resources = draft.section("resources");
  for (auto inner = xml::first_element(clone); inner; inner = xml::next_element(inner)) {
    const std::string_view kind = inner.name();
    if (kind != "primitive" && kind != "group") continue;
    resources.append_move(inner);
    break;
  }
  resources.remove_child(clone);
  change.info = std::move(cleanup.info);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::edit
