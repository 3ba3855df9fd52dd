// A three-way merge of objects: their old version, their version after the change, and their current version.
#include "resmgr/manifest/state/revert.hpp"

#include <algorithm>

#include "common/message/codes/rollback.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/validate.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/manifest/state/present_state.hpp"
#include "resmgr/manifest/state/references.hpp"

namespace relevo::manifest {
namespace {

std::vector<Key> extra_sets(const Objects& objects) {
  std::vector<Key> keys;
  for (const auto& object : objects)
    if (is_extra_set(object.key.kind)) keys.push_back(object.key);
  return keys;
}

/// Appends the objects that `others` lacks or has in another version.
void append_versions(pugi::xml_node list, const Objects& objects, const Objects& others) {
  const bool is_set_order_changed = extra_sets(objects) != extra_sets(others);
  std::map<std::string_view, std::size_t> section_sizes;
  for (const auto& object : objects) {
    const auto position = section_sizes[section_of(object.key.kind)]++;
    const auto* other = others.find(object.key);
    const bool may_have_moved = is_set_order_changed && is_extra_set(object.key.kind);
    if (other != nullptr && xml::equal(object.element, other->element) && !may_have_moved) continue;
    auto entry = list.append_child("object");
    entry.append_attribute("kind") = static_cast<unsigned>(object.key.kind);
    entry.append_attribute("name") = object.key.name.c_str();
    entry.append_attribute("occurrence") = object.key.occurrence;
    entry.append_attribute("position") = position;
    entry.append_copy(object.element);
  }
}

/// One list that append_versions() has written.
struct Versions {
  explicit Versions(const pugi::xml_node& list) {
    for (const auto& entry : list.children("object")) {
      const auto kind = static_cast<Kind>(entry.attribute("kind").as_uint());
      const Key key{kind, entry.attribute("name").value(), entry.attribute("occurrence").as_uint()};
      positions[objects.add({key, xml::first_element(entry)}).key] = entry.attribute("position").as_uint();
    }
  }

  Objects objects;
  std::map<Key, std::size_t> positions;  ///< within the section
};

std::string text_without_shared_settings(const Object& object) {
  pugi::xml_document holder;
  const Object copy{object.key, holder.append_copy(object.element)};
  remove_shared_settings(copy, [](const std::string&, std::string_view) { return true; });
  return canonical_text(copy.element);
}

/// Repeats in `restored` the changes of shared settings that lead from `applied` to `current`.
void keep_later_settings(const Object& restored, const Object& applied, const Object& current) {
  const auto then = shared_settings(applied), now = shared_settings(current);
  const auto is_changed = [&](const std::string& key, std::string_view) {
    return values_of(then, key) != values_of(now, key);
  };
  remove_shared_settings(restored, is_changed);
  for (const auto& [key, pairs] : now)
    if (is_changed(key, {})) copy_shared_setting(pairs, restored);
}

tl::unexpected<Error> changed_later(const Key& key) {
  return fail(msg::rollback::changed_later(key.name.empty() ? section_of(key.kind) : key.name));
}

/// Updates `old` with the later changes that can be kept. Fails if there are others. The state is not compared.
Status merge_later_changes(Versions& old, const Objects& applied, const Objects& current) {
  for (const auto& object : old.objects)
    if (const auto* now = current.find(object.key);
        applied.find(object.key) == nullptr && now != nullptr && !is_state_object(*now))
      return changed_later(object.key);
  for (const auto& object : applied) {
    const auto* now = current.find(object.key);
    const auto* restored = old.objects.find(object.key);
    if (now == nullptr && restored != nullptr) return changed_later(object.key);
    if (now == nullptr || canonical_text(now->element) == canonical_text(object.element)) continue;
    if (restored == nullptr && is_main_set(object.key.kind)) {
      restored = &old.objects.add(object);
      pugi::xml_node(restored->element).remove_children();
    }
    if (restored == nullptr || text_without_shared_settings(*now) != text_without_shared_settings(object))
      return changed_later(object.key);
    keep_later_settings(*restored, object, *now);
  }
  return {};
}

/// The attributes of a node that has been removed since the change need no rollback.
void forget_removed_nodes(Objects& versions, const Objects& current) {
  std::set<Key> keys;
  for (const auto& object : versions)
    if (object.key.kind == Kind::node && xml::attribute(object.element, "type") != "remote" &&
        current.find(object.key) == nullptr)
      keys.insert(object.key);
  versions.remove(keys);
}

/// An apply by an earlier release can have created or removed a constraint of DRBD. A rollback must not repeat that.
void forget_state_constraints(Objects& versions) {
  std::set<Key> keys;
  for (const auto& object : versions)
    if (is_drbd_constraint(object)) keys.insert(object.key);
  versions.remove(keys);
}

/// Sets target-role in the first set without a rule that has it, or else adds it to the first such set.
void disable_resource(pugi::xml_node resource, IdSet& taken) {
  const auto unused_id = [&](const std::string& wanted) {
    auto id = wanted;
    for (int number = 1; !taken.insert(id).second; ++number) id = fmt::format("{}-{}", wanted, number);
    return id;
  };
  pugi::xml_node first;
  for (const auto& set : resource.children("meta_attributes")) {
    if (set.child("rule") || !set.attribute("id")) continue;
    if (const auto pair = set.find_child_by_attribute("nvpair", "name", "target-role"); pair.attribute("id")) {
      xml::set_attribute(pair, "value", "Stopped");
      return;
    }
    if (!first) first = set;
  }
  if (!first) {
    first = resource.append_child("meta_attributes");
    xml::set_attribute(first, "id", unused_id(fmt::format("{}-meta_attributes", xml::attribute_or(resource, "id"))));
  }
  const auto pair = first.append_child("nvpair");
  xml::set_attribute(pair, "id", unused_id(fmt::format("{}-target-role", xml::attribute_or(first, "id"))));
  xml::set_attribute(pair, "name", "target-role");
  xml::set_attribute(pair, "value", "Stopped");
}

}  // namespace

std::string changed_objects(const cib::Document& before, const cib::Document& after) {
  const Objects old(before), applied(after);
  pugi::xml_document holder;
  auto changes = holder.append_child("changes");
  append_versions(changes.append_child("before"), old, applied);
  append_versions(changes.append_child("after"), applied, old);
  return xml::print(changes, xml::Style::compact);
}

Result<cib::Document> revert(const cib::Document& current, std::string_view changes) {
  const auto parsed = xml::parse(changes);
  if (!parsed) return fail(msg::rollback::record_damaged());
  Versions old((*parsed)->first_child().child("before"));
  Versions applied((*parsed)->first_child().child("after"));
  const Objects objects(current);
  for (auto* versions : {&old.objects, &applied.objects}) {
    forget_state_constraints(*versions);
    forget_removed_nodes(*versions, objects);
  }
  const AgentState state(objects);
  if (auto merged = merge_later_changes(old, state.without_values(applied.objects), state.without_values(objects));
      !merged)
    return pass(merged.error());

  std::map<std::string_view, std::vector<const Object*>> sections;
  for (const auto& object : objects)
    if (applied.objects.find(object.key) == nullptr && old.objects.find(object.key) == nullptr)
      sections[section_of(object.key.kind)].push_back(&object);
  for (const auto& object : old.objects) {
    auto& section = sections[section_of(object.key.kind)];
    section.insert(section.begin() + static_cast<std::ptrdiff_t>(std::min(old.positions[object.key], section.size())),
                   &object);
  }
  Objects restored;
  for (const auto& [name, section] : sections)
    for (const auto* object : section) restored.add(*object);
  if (const auto broken = broken_references(restored, objects); !broken.empty())
    return fail(msg::rollback::breaks_reference(broken.front().owner.name, broken.front().reference.id));
  auto result = current.clone();
  write_objects(restored, result);
  keep_present_state(current, result, Origin::change);
  if (auto valid = cib::validate(result); !valid) return pass(valid.error());
  return result;
}

std::vector<std::string> removed_resources(const cib::Document& before, const cib::Document& after) {
  const Objects remaining(after);
  std::vector<std::string> ids;
  for (const auto& object : Objects(before)) {
    const auto* kept = remaining.find(object.key);
    if (has_tag(object.element, {"primitive", "bundle"}) &&
        (kept == nullptr || !has_tag(kept->element, {object.element.name()})))
      ids.push_back(object.key.name);
  }
  return ids;
}

Result<cib::Document> with_disabled(const cib::Document& document, const std::vector<std::string>& resources) {
  // One operation for each resource would search the whole CIB each time.
  auto disabled = document.clone();
  const IdSet selected(resources.begin(), resources.end());
  IdSet taken;
  for (const auto& element : subtree(disabled.configuration())) taken.emplace(element.attribute("id").value());
  for (const auto& element : subtree(disabled.section("resources")))
    if (has_tag(element, {"primitive", "bundle"}) && selected.contains(xml::attribute_or(element, "id")))
      disable_resource(element, taken);
  if (auto valid = cib::validate(disabled); !valid) return pass(valid.error());
  return disabled;
}

}  // namespace relevo::manifest
