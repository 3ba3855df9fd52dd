// Edits the old configuration in place, so that a configuration without differences in its state stays identical.
#include "resmgr/manifest/state/present_state.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/restore.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/maintained_properties.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/manifest/state/references.hpp"
#include "resmgr/manifest/state/rollback.hpp"
#include "resmgr/scheduler/fence_devices/devices.hpp"

namespace relevo::manifest {
namespace {

using ElementList = std::vector<pugi::xml_node>;
using ElementsByKey = std::map<Key, pugi::xml_node>;

void index_with_members(const Key& key, const pugi::xml_node& element, ElementsByKey& elements) {
  elements.emplace(key, element);
  for (const auto& child : element.children())
    if (may_contain(element, child))
      index_with_members({Kind::resource, child.attribute("id").value()}, child, elements);
}

/// Returns the elements of the document itself. Those of an Objects list are copies.
ElementsByKey index_elements(const cib::Document& document) {
  ElementsByKey elements;
  for (const auto& section : document.configuration().children())
    for (const auto& element : section.children())
      if (const auto key = key_of(section.name(), element)) index_with_members(*key, element, elements);
  return elements;
}

pugi::xml_node element_at(const ElementsByKey& elements, const Key& key) {
  const auto found = elements.find(key);
  return found == elements.end() ? pugi::xml_node() : found->second;
}

bool is_same_element(const pugi::xml_node& one, const pugi::xml_node& other) {
  return one && other ? xml::equal(one, other) : !one && !other;
}

std::string node_name_of(const pugi::xml_node& node) { return node.attribute("uname").value(); }

/// The entry of a remote or guest node only holds attributes. The resource that connects to the node defines it.
bool is_cluster_node(const pugi::xml_node& node) { return xml::attribute(node, "type") != "remote"; }

ElementList node_entries(const cib::Document& document) {
  const auto nodes = document.section("nodes").children("node");
  return {nodes.begin(), nodes.end()};
}

std::string cluster_node_names(const cib::Document& document) {
  std::set<std::string> names;
  for (const auto& node : node_entries(document))
    if (is_cluster_node(node)) names.insert(node_name_of(node));
  return join({names.begin(), names.end()}, ", ");
}

/// Returns the entry with the name of `node`. A name can occur with several IDs, and then the same ID is preferred.
pugi::xml_node entry_for(const pugi::xml_node& node, const ElementList& entries) {
  pugi::xml_node found;
  for (const auto& entry : entries)
    if (equals_ignoring_case(node_name_of(entry), node_name_of(node)) &&
        (!found || xml::attribute(entry, "id") == xml::attribute(node, "id")))
      found = entry;
  return found;
}

/// Gives an old node entry the ID, name and type of the present one.
void adopt_identity(pugi::xml_node old, const pugi::xml_node& present) {
  // The tools derive the IDs of attributes from the ID of the node, which may now belong to another node.
  const auto prefix = fmt::format("nodes-{}", xml::attribute_or(old, "id"));
  for (const auto& element : subtree(old))
    if (const std::string id = element.attribute("id").value(); id == prefix || id.starts_with(prefix + "-"))
      xml::set_attribute(element, "id",
                         fmt::format("nodes-{}{}", xml::attribute_or(present, "id"), id.substr(prefix.size())));
  for (const auto* name : {"id", "uname"}) xml::set_attribute(old, name, xml::attribute_or(present, name));
  if (!is_cluster_node(old)) old.remove_attribute("type");
}

/// Returns whether a constraint or a fencing level names the node.
bool refers_to_node(const pugi::xml_node& top, std::string_view name, std::string_view id) {
  return std::ranges::any_of(subtree(top), [&](const pugi::xml_node& element) {
    const auto attribute = xml::attribute_or(element, "attribute"), value = xml::attribute_or(element, "value");
    return equals_ignoring_case(xml::attribute_or(element, "node", xml::attribute_or(element, "target")), name) ||
           (attribute == "#uname" && equals_ignoring_case(value, name)) || (attribute == "#id" && value == id);
  });
}

/// The nvpairs of one object that are state, by the type of their set and their name.
using StateValues = std::map<std::pair<std::string, std::string>, ElementList>;

bool has_same_values(const ElementList& one, const ElementList& other) {
  return std::ranges::equal(one, other, [](const auto& a, const auto& b) {
    return xml::attribute(a, "value") == xml::attribute(b, "value");
  });
}

class StateKeeper {
 public:
  StateKeeper(const cib::Document& present, const cib::Document& restored, Origin origin, const cib::Document* base)
      : present_(present),
        restored_(restored),
        base_(base),
        origin_(origin),
        present_elements_(index_elements(present)),
        base_elements_(base != nullptr ? index_elements(*base) : ElementsByKey()),
        known_(Objects(present)),
        state_(known_) {
    const Objects old(restored);
    state_.add_resources(old);
    // The record of a backup also covers a cluster in which the agent has not run yet.
    if (origin != Origin::change)
      for (auto* state : {&known_, &state_}) state->add_recorded_names(old);
  }

  std::vector<UserMessage> run() && {
    if (origin_ == Origin::whole_cluster)
      warn_about_other_nodes();
    else
      keep_nodes();
    restored_elements_ = index_elements(restored_);
    keep_values();
    keep_constraints();
    keep_agent_record();
    if (origin_ != Origin::change) remove_old_rollback();
    make_node_ids_unique();
    warn_about_references();
    warn_about_fencing();
    return std::move(warnings_);
  }

 private:
  void warn_about_other_nodes() {
    const auto saved = cluster_node_names(restored_), stored = cluster_node_names(present_);
    if (!stored.empty() && saved != stored) warnings_.push_back(msg::restore::other_nodes(saved, stored));
  }

  /// Returns whether the change deletes the entry of a node that has never joined, such as a mistyped one.
  [[nodiscard]] bool is_deleted_explicitly(const pugi::xml_node& node, const IdSet& old_ids) const {
    const auto id = xml::attribute_or(node, "id");
    return base_ != nullptr && entry_for(node, node_entries(*base_)) && !old_ids.contains(id) &&
           !cib::read_membership(xml::child(present_.section("status"), "node_state", id)).is_known;
  }

  void keep_nodes() {
    auto section = restored_.section("nodes");
    auto unmatched = node_entries(present_);
    std::erase_if(unmatched, [](const auto& node) { return !is_cluster_node(node); });
    IdSet old_ids;
    for (const auto& old : node_entries(restored_)) {
      old_ids.emplace(xml::attribute_or(old, "id"));
      if (const auto node = entry_for(old, unmatched)) {
        adopt_identity(old, node);
        std::erase(unmatched, node);
      } else if (is_cluster_node(old)) {
        if (base_ == nullptr || !entry_for(old, node_entries(*base_)))
          warnings_.push_back(msg::restore::node_not_restored(node_name_of(old)));
        removed_nodes_.emplace(node_name_of(old), xml::attribute_or(old, "id"));
        section.remove_child(old);
      }
    }
    for (const auto& node : unmatched) {
      if (is_deleted_explicitly(node, old_ids)) continue;
      section.append_copy(node);
      // A file without any node entry makes no statement about the nodes.
      if (origin_ != Origin::change && !old_ids.empty()) added_nodes_.push_back(node_name_of(node));
    }
    for (const auto& name : added_nodes_) warnings_.push_back(msg::restore::node_kept(name));
  }

  [[nodiscard]] StateValues values_of(const Key& key, const pugi::xml_node& element) const {
    auto pairs = state_.values_in({key, element});
    // The cluster sets a missing one of these again, but it does not correct each wrong one.
    if (key.kind == Kind::properties && origin_ != Origin::whole_cluster)
      for (const auto& pair : element.children("nvpair"))
        if (const auto* name = pair.attribute("name").value();
            std::ranges::count(cib::maintained_properties, name) != 0 &&
            element_at(present_elements_, key).find_child_by_attribute("nvpair", "name", name))
          pairs.push_back(pair);
    StateValues values;
    for (const auto& pair : pairs) values[{pair.parent().name(), pair.attribute("name").value()}].push_back(pair);
    return values;
  }

  /// Adds a property set or the entry of a remote node without its content, so that it can take the present state.
  pugi::xml_node add_empty_copy(const Key& key, const pugi::xml_node& element) {
    auto section = restored_.section(section_of(key.kind));
    auto copy = key.kind == Kind::properties ? section.prepend_copy(element) : section.append_copy(element);
    copy.remove_children();
    return copy;
  }

  static void replace_pairs(const Object& object, const ElementList& old, const ElementList& present) {
    if (old.size() == 1 && present.size() == 1) {
      xml::set_attribute(old.front(), "value", xml::attribute_or(present.front(), "value"));
      return;
    }
    copy_shared_setting(present, object);
    for (const auto& pair : old) {
      auto set = pair.parent();
      set.remove_child(pair);
      if (!set.first_child() && object.key.kind != Kind::properties && set != object.element)
        set.parent().remove_child(set);
    }
  }

  /// Gives one object its present values, and adds those that it would have changed to `kept`.
  void keep_values_of(const Key& key, std::vector<std::string>& kept) {
    const auto element = element_at(present_elements_, key);
    Object object{key, element_at(restored_elements_, key)};
    // The values of a resource come and go with the resource, and those of a cluster node with the node.
    if (key.kind == Kind::resource && (!element || !object.element)) return;
    if (key.kind == Kind::node && !object.element && is_cluster_node(element)) return;
    auto present = values_of(key, element), old = values_of(key, object.element);
    auto base = values_of(key, element_at(base_elements_, key));
    for (const auto& [name, pairs] : old) present.try_emplace(name);
    for (const auto& [name, pairs] : present) {
      if (has_same_values(old[name], pairs)) continue;
      if (base_ != nullptr && has_same_values(base[name], pairs)) continue;
      if (origin_ == Origin::file && pairs.empty() && !known_.is_state(key, name.first, name.second)) continue;
      // A file that only lacks a value has not asked for its removal.
      if (base_ != nullptr ? !has_same_values(base[name], old[name]) : !old[name].empty())
        kept.push_back(key.kind == Kind::node || key.kind == Kind::resource
                           ? fmt::format("{} ({})", name.second, key.name)
                           : name.second);
      if (!object.element) object.element = add_empty_copy(key, element);
      replace_pairs(object, old[name], pairs);
    }
  }

  [[nodiscard]] std::set<Key> all_keys() const {
    std::set<Key> keys;
    for (const auto* elements : {&present_elements_, &restored_elements_})
      for (const auto& [key, element] : *elements) keys.insert(key);
    return keys;
  }

  void keep_values() {
    std::vector<std::string> kept;
    for (const auto& key : all_keys()) keep_values_of(key, kept);
    if (!kept.empty()) warnings_.push_back(msg::restore::values_kept(join(kept, ", ")));
  }

  void keep_constraints() {
    auto section = restored_.section("constraints");
    for (const auto& key : all_keys()) {
      const auto present = element_at(present_elements_, key), old = element_at(restored_elements_, key);
      if (key.kind != Kind::constraint) continue;
      if (!(present && is_state_object({key, present})) && !(old && is_state_object({key, old}))) continue;
      if (is_same_element(old, present)) continue;
      if (base_ != nullptr && is_same_element(element_at(base_elements_, key), present)) continue;
      const std::string resource = present.attribute("rsc").value();
      if (!present) {
        warnings_.push_back(msg::restore::constraint_not_restored(key.name));
      } else if (!resource.empty() && !restored_elements_.contains({Kind::resource, resource})) {
        warnings_.push_back(msg::restore::constraint_removed(key.name, resource));
      } else {
        old ? section.insert_copy_before(present, old) : section.append_copy(present);
        if (base_ == nullptr || !is_same_element(element_at(base_elements_, key), old))
          warnings_.push_back(msg::restore::constraint_kept(key.name));
      }
      section.remove_child(old);
      restored_elements_.erase(key);
    }
  }

  /// Without its entry in the record, a value would count as configuration in the next restore.
  void keep_agent_record() {
    const Key key{Kind::record, std::string(agent_record_id)};
    const auto present = element_at(present_elements_, key);
    if (!present || (base_ != nullptr && is_same_element(element_at(base_elements_, key), present))) return;
    auto record = element_at(restored_elements_, key);
    if (!record) {
      // Other tools add a property to the first set, so that set must not be a record.
      if (auto section = restored_.section("crm_config"); !section.first_child())
        xml::set_attribute(section.append_child("cluster_property_set"), "id", "cib-bootstrap-options");
      record = add_empty_copy(key, present);
    }
    for (const auto& entry : present.children("nvpair"))
      if (!xml::child(record, "nvpair", xml::attribute_or(entry, "id"))) record.append_copy(entry);
  }

  /// The deadline of an old rollback has passed, so the cluster would at once revert a change that it has kept.
  void remove_old_rollback() {
    for (const auto& [key, old] : index_elements(restored_))
      if (is_rollback_record(old) && !is_same_element(old, element_at(present_elements_, key)))
        old.parent().remove_child(old);
  }

  /// The attributes of the nodes now come from two configurations, which can use one ID for different nodes.
  void make_node_ids_unique() {
    IdSet taken;
    for (const auto& node : node_entries(restored_))
      for (const auto& element : subtree(node)) {
        if (element == node || !element.attribute("id")) continue;
        const std::string wanted = element.attribute("id").value();
        auto id = wanted;
        for (int number = 1; !taken.insert(id).second; ++number) id = fmt::format("{}-{}", wanted, number);
        xml::set_attribute(element, "id", id);
      }
  }

  void warn_about_references() {
    for (const auto& [key, element] : restored_elements_) {
      if (key.kind != Kind::constraint && key.kind != Kind::fencing_level) continue;
      if (base_ != nullptr && is_same_element(element, element_at(present_elements_, key))) continue;
      for (const auto& [name, id] : removed_nodes_)
        if (refers_to_node(element, name, id)) warnings_.push_back(msg::restore::names_removed_node(key.name, name));
    }
  }

  void warn_about_fencing() {
    // In safe mode, the scheduler could crash on the configuration.
    if (added_nodes_.empty() || cib::has_notice(present_, cib::safe_mode_notice) || !cib::validate(restored_)) return;
    for (const auto& name : added_nodes_)
      if (fencer::can_fence(present_, name) && !fencer::can_fence(restored_, name))
        warnings_.push_back(msg::restore::node_without_fencing(name));
  }

  const cib::Document& present_;
  const cib::Document& restored_;
  const cib::Document* base_;
  Origin origin_;
  ElementsByKey present_elements_, base_elements_, restored_elements_;
  AgentState known_;                                  ///< knows only the present resources, and the recorded names
  AgentState state_;                                  ///< also knows the resources of `restored_`
  std::map<std::string, std::string> removed_nodes_;  ///< the old ID of each node that only `restored_` had
  std::vector<std::string> added_nodes_;              ///< the nodes that only `present_` had
  std::vector<UserMessage> warnings_;
};

}  // namespace

std::vector<UserMessage> keep_present_state(const cib::Document& present, const cib::Document& restored, Origin origin,
                                            const cib::Document* base) {
  return StateKeeper(present, restored, origin, base).run();
}

bool has_same_last_change(const pugi::xml_node& one, const pugi::xml_node& other) {
  return std::ranges::all_of(
      std::array{"cib-last-written", "update-origin", "update-client", "update-user"},
      [&](const char* name) { return xml::attribute(one, name) == xml::attribute(other, name); });
}

bool is_edit_of(const cib::Document& present, const pugi::xml_node& input) {
  const bool is_whole = has_tag(input, {"cib"});
  if (!is_whole && !has_tag(input, {"nodes"})) return false;
  // Each edit of a file increments its epoch, so the version alone does not show when the copy was made.
  const cib::Version version{input.attribute("admin_epoch").as_ullong(), input.attribute("epoch").as_ullong(),
                             UINT64_MAX};
  if (is_whole && (!has_same_last_change(input, present.root()) || version < present.version())) return false;
  // A node that joins leaves the author of the last change in place.
  const auto nodes = is_whole ? input.child("configuration").child("nodes") : input;
  return std::ranges::all_of(node_entries(present), [&](const pugi::xml_node& node) {
    const auto id = xml::attribute_or(node, "id");
    return !cib::read_membership(xml::child(present.section("status"), "node_state", id)).is_member ||
           !is_cluster_node(node) || node_name_of(xml::child(nodes, "node", id)) == node_name_of(node);
  });
}

}  // namespace relevo::manifest
