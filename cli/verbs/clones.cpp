// Wraps a primitive or group in a clone, and unwraps it again.
#include "cli/verbs/clones.hpp"

#include <fmt/format.h>

#include "cli/verbs/groups.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/references.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::verbs {
namespace {

bool is_clone(const pugi::xml_node& node) {
  const std::string_view name = node.name();
  return name == "clone" || name == "master";
}

std::string id_text(const pugi::xml_node& node) { return std::string(xml::attribute_or(node, "id")); }

/// Adds a forceable error for each agent that lacks promote or demote, because no instance could be promoted.
/// Only OCF 1.1 agents are checked. Older agents do not have to list these actions in their metadata.
void check_promotable(const Asked& asked, const pugi::xml_node& resource, const AskAgent& ask, Change& change) {
  for (const auto& primitive : primitives_in(resource)) {
    const auto agent = agent_of(primitive);
    const auto facts = ask(agent);
    if (!facts || facts->api != "1.1" || (facts->has_action("promote") && facts->has_action("demote"))) continue;
    const bool in_group = std::string_view(resource.name()) == "group";
    change.object(
        asked,
        fmt::format(
            "Clone option 'promotable' is not compatible with '{}' resource agent{}", to_string(agent),
            in_group ? fmt::format(" of resource '{}' in group '{}'", id_text(primitive), id_text(resource)) : ""));
  }
}

}  // namespace

void wrap_in_clone(Draft& draft, const Asked& asked, pugi::xml_node resource, const CloneSpec& clone,
                   const AskAgent& ask, Change& change) {
  if (const auto bad = bad_name("clone", clone.id); !clone.id.empty() && !bad.empty()) change.refuse(bad);
  if (!clone.id.empty() && id_exists(draft.document(), clone.id))
    change.refuse(fmt::format("'{}' already exists", clone.id));
  doubt_meta(clone.options, change);
  if (parse_bool(value_or(clone.options, "promotable")).value_or(false)) check_promotable(asked, resource, ask, change);
  const auto id = clone.id.empty() ? cib::edit::free_id(draft.document(), id_text(resource) + "-clone") : clone.id;
  auto around = draft.section("resources").append_child("clone");
  xml::set_attribute(around, "id", id);
  around.append_move(resource);
  add_block(draft, around, "meta_attributes", clone.options);
}

Change make_clone(const Asked& asked, const std::string& id, const CloneSpec& clone, const AskAgent& ask) {
  Change change;
  Draft draft(asked.document);
  auto found = find_resource(draft.document(), id);
  const std::string_view kind = found ? found->name() : "";
  if (kind != "primitive" && kind != "group") {
    change.refuse(fmt::format("unable to find group or resource: {}", id));
    return change;
  }
  const auto parent = collection_of(*found);
  if (is_clone(parent) || is_clone(collection_of(parent)) || std::string_view(parent.name()) == "bundle") {
    change.refuse(fmt::format("{} is already a {} resource", id,
                              std::string_view(parent.name()) == "bundle" ? "bundle" : "clone"));
    return change;
  }
  for (const auto& primitive : primitives_in(*found))
    if (agent_of(primitive).standard == "stonith")
      change.object(asked, fmt::format("'{}' is a fence device: every node can use it, wherever it runs, and a clone "
                                       "adds nothing",
                                       id_text(primitive)));
  auto free = kind == "primitive" ? set_free(draft, *found, change) : *found;
  wrap_in_clone(draft, asked, free, clone, ask, change);
  rename_in_constraints(draft, id, id_text(collection_of(*find_resource(draft.document(), id))));
  change.operations = draft.operations();
  return change;
}

Change unclone(const Asked& asked, const std::string& id) {
  Change change;
  Draft draft(asked.document);
  const auto found = find_resource(draft.document(), id);
  if (!found) {
    change.refuse(fmt::format("could not find resource: {}", id));
    return change;
  }
  auto clone = *found;
  while (clone && !is_clone(clone)) clone = collection_of(clone);
  if (!clone) {
    change.refuse(fmt::format("'{}' is not a clone resource", id));
    return change;
  }
  Change said;
  forget(draft, {id_text(clone)}, said);
  auto resources = draft.section("resources");
  for (auto inner = xml::first_element(clone); inner; inner = xml::next_element(inner)) {
    const std::string_view kind = inner.name();
    if (kind != "primitive" && kind != "group") continue;
    resources.append_move(inner);
    break;
  }
  resources.remove_child(clone);
  change.info = std::move(said.info);
  change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::verbs
