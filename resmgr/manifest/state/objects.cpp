// Converts between the sections of a CIB and the list of objects.
#include "resmgr/manifest/state/objects.hpp"

#include <algorithm>

#include "common/xml/tree.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/cib/schema.hpp"
#include "resmgr/cib/sections.hpp"

namespace relevo::manifest {
namespace {

/// Copies objects into a document, and nests each member in its parent.
class ObjectWriter {
 public:
  ObjectWriter(const Objects& objects, pugi::xml_node root) : objects_(objects), root_(root) {
    for (const auto& object : objects)
      for (const auto& placeholder : object.element.children(member_tag))
        if (const auto* member = member_of(placeholder)) parents_.emplace(member, &object);
  }

  std::map<Key, pugi::xml_node> write_all() && {
    for (const auto& object : objects_) {
      // A parent takes the position of its first member, so grouping resources does not reorder them.
      const auto* top = &object;
      while (parents_.contains(top)) top = parents_.at(top);
      if (written_.contains(top->key)) continue;
      auto section = cib::ensure_section(root_, section_of(top->key.kind));
      const bool must_be_first = is_main_set(top->key.kind) && top->key.kind != Kind::properties;
      insert_members(*top, must_be_first ? section.prepend_copy(top->element) : section.append_copy(top->element));
    }
    return std::move(written_);
  }

 private:
  /// may_contain() allows no cycle, which bounds the loop and the recursion of this class.
  [[nodiscard]] const Object* member_of(const pugi::xml_node& placeholder) const {
    const auto* member = objects_.find({Kind::resource, placeholder.attribute("id").value()});
    return member != nullptr && may_contain(placeholder.parent(), member->element) ? member : nullptr;
  }

  void insert_members(const Object& object, pugi::xml_node copy) {
    written_[object.key] = copy;
    for (auto placeholder = copy.child(member_tag); placeholder;) {
      if (const auto* member = member_of(placeholder); member != nullptr && !written_.contains(member->key))
        insert_members(*member, copy.insert_copy_before(member->element, placeholder));
      const auto next = placeholder.next_sibling(member_tag);
      copy.remove_child(placeholder);
      placeholder = next;
    }
  }

  const Objects& objects_;
  pugi::xml_node root_;
  std::map<const Object*, const Object*> parents_;
  std::map<Key, pugi::xml_node> written_;
};

void append_subtree(const pugi::xml_node& element, std::vector<pugi::xml_node>& elements) {
  elements.push_back(element);
  for (auto child = xml::first_element(element); child; child = xml::next_element(child))
    append_subtree(child, elements);
}

}  // namespace

const char* section_of(Kind kind) {
  switch (kind) {
    case Kind::resource_defaults:
    case Kind::resource_defaults_set:
      return "rsc_defaults";
    case Kind::operation_defaults:
    case Kind::operation_defaults_set:
      return "op_defaults";
    case Kind::node:
      return "nodes";
    case Kind::resource:
      return "resources";
    case Kind::constraint:
      return "constraints";
    case Kind::fencing_level:
      return "fencing-topology";
    case Kind::tag:
      return "tags";
    case Kind::acl_role:
    case Kind::acl_user:
    case Kind::acl_group:
      return "acls";
    case Kind::alert:
      return "alerts";
    case Kind::properties:
    case Kind::property_set:
    case Kind::record:
      break;
  }
  return "crm_config";
}

Objects::Objects(const cib::Document& document) {
  for (const auto& section : document.configuration().children())
    for (const auto& element : section.children())
      if (const auto key = key_of(section.name(), element)) add_with_members({*key, element});
}

const Object& Objects::insert(Key key, pugi::xml_node element) {
  if (positions_.contains(key))
    key.occurrence = std::prev(positions_.upper_bound({key.kind, key.name, SIZE_MAX}))->first.occurrence + 1;
  positions_[key] = list_.size();
  list_.push_back({std::move(key), element});
  return list_.back();
}

const Object& Objects::add(Key key, const char* tag) { return insert(std::move(key), elements_->append_child(tag)); }

const Object& Objects::add(const Object& object) { return insert(object.key, elements_->append_copy(object.element)); }

const Object& Objects::add_with_members(const Object& object) {
  const auto& added = add(object);
  for (auto child : added.element.children()) {
    if (!may_contain(added.element, child)) continue;
    const std::string id = child.attribute("id").value();
    add_with_members({{Kind::resource, id}, child});
    child.remove_children();
    child.remove_attributes();
    child.set_name(member_tag);
    xml::set_attribute(child, "id", id);
  }
  return added;
}

void Objects::remove(const std::set<Key>& keys) {
  std::erase_if(list_, [&](const Object& object) { return keys.contains(object.key); });
  positions_.clear();
  for (std::size_t i = 0; i < list_.size(); ++i) positions_[list_[i].key] = i;
}

const Object* Objects::find(const Key& key) const {
  const auto found = positions_.find(key);
  return found == positions_.end() ? nullptr : &list_[found->second];
}

bool has_tag(const pugi::xml_node& element, std::initializer_list<std::string_view> tags) {
  return std::ranges::find(tags, std::string_view(element.name())) != tags.end();
}

std::vector<pugi::xml_node> subtree(const pugi::xml_node& element) {
  std::vector<pugi::xml_node> elements;
  append_subtree(element, elements);
  return elements;
}

bool is_plain_set(const pugi::xml_node& set) {
  return !set.child("rule") && !set.attribute("score") && !set.attribute("id-ref");
}

std::optional<Key> key_of(std::string_view section, const pugi::xml_node& element) {
  if (!cib::is_configuration_section(section) || cib::type_named(section).child(element.name()) == nullptr)
    return std::nullopt;
  const std::string id(xml::attribute_or(element, "id", xml::attribute_or(element, "id-ref")));
  const bool is_main = !element.previous_sibling() && is_plain_set(element);
  if (cib::is_apply_record(element)) return Key{Kind::record, id};
  if (section == "crm_config")
    return id == "cib-bootstrap-options" ? Key{Kind::properties} : Key{Kind::property_set, id};
  if (section == "rsc_defaults") return is_main ? Key{Kind::resource_defaults} : Key{Kind::resource_defaults_set, id};
  if (section == "op_defaults") return is_main ? Key{Kind::operation_defaults} : Key{Kind::operation_defaults_set, id};
  if (section == "nodes") return Key{Kind::node, element.attribute("uname").value()};
  if (has_tag(element, {"acl_target"})) return Key{Kind::acl_user, id};
  if (has_tag(element, {"acl_group"})) return Key{Kind::acl_group, id};
  for (const auto kind :
       {Kind::resource, Kind::constraint, Kind::fencing_level, Kind::tag, Kind::acl_role, Kind::alert})
    if (section == section_of(kind)) return Key{kind, id};
  return std::nullopt;
}

bool may_contain(const pugi::xml_node& parent, const pugi::xml_node& member) {
  if (has_tag(parent, {"clone", "master"})) return has_tag(member, {"primitive", "group"});
  return has_tag(parent, {"group", "bundle"}) && has_tag(member, {"primitive"});
}

std::map<Key, pugi::xml_node> write_objects(const Objects& objects, cib::Document& document) {
  std::vector<pugi::xml_node> optional_sections;
  for (auto section : document.configuration().children()) {
    if (section.first_child() && !cib::is_required_section(section.name())) optional_sections.push_back(section);
    section.remove_children();
  }
  auto written = ObjectWriter(objects, document.root()).write_all();
  for (const auto& section : optional_sections)
    if (!section.first_child()) document.configuration().remove_child(section);
  return written;
}

cib::Operation replace_configuration(const cib::Document& document) {
  return {cib::Verb::replace, "configuration", xml::print(document.configuration(), xml::Style::compact)};
}

}  // namespace relevo::manifest
