// Splits a configuration into a flat list of named objects, and builds a configuration from such a list.
// An object is the unit that `relevo apply` compares, creates, removes and rolls back.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"

namespace relevo::manifest {

/// The kind of an object. The numbers are stored in the CIB, so add a new kind only at the end.
enum class Kind : std::uint8_t {
  properties,          ///< the set cib-bootstrap-options
  resource_defaults,   ///< the first set of rsc_defaults, if it has no rule and no score
  operation_defaults,  ///< the same for op_defaults
  node,
  property_set,
  resource_defaults_set,
  operation_defaults_set,
  resource,  ///< a primitive, template, group, clone or bundle
  constraint,
  fencing_level,
  tag,
  acl_role,
  acl_user,
  acl_group,
  alert,
  record,  ///< see resmgr/cib/apply_records.hpp
};

/// Returns whether the object is the main set of its section. Such an object has an empty name.
[[nodiscard]] constexpr bool is_main_set(Kind kind) { return kind <= Kind::operation_defaults; }
/// Returns whether a manifest only changes the settings of the object, and never removes the object.
[[nodiscard]] constexpr bool is_permanent(Kind kind) { return kind <= Kind::node; }
/// Returns whether the object is a further set of properties or defaults. The order of these sets is significant.
[[nodiscard]] constexpr bool is_extra_set(Kind kind) { return kind > Kind::node && kind < Kind::resource; }
/// Returns the name of the CIB section that contains the objects of this kind.
[[nodiscard]] const char* section_of(Kind kind);

/// Identifies an object. The name is the uname of a node, and otherwise the ID.
struct Key {
  Kind kind = Kind::resource;
  std::string name{};
  std::size_t occurrence = 0;  ///< above 0 for a repeated name, which the CIB allows for nodes and ACL subjects
  auto operator<=>(const Key&) const = default;
};

/// In the element of a group, clone or bundle, `<member id="ID"/>` replaces each nested resource.
inline constexpr const char* member_tag = "member";

/// One object. Its element belongs to the list that contains the object.
struct Object {
  Key key;
  pugi::xml_node element;
};

/// An ordered list of objects. Adding an object does not invalidate references to the others.
class Objects {
 public:
  Objects() = default;
  /// Splits the configuration of `document`.
  explicit Objects(const cib::Document& document);

  /// Appends an object with an empty element. If the key is in use, the object gets the next occurrence.
  const Object& add(Key key, const char* tag);
  /// Appends a copy of an object.
  const Object& add(const Object& object);
  /// Appends a copy of an element, followed by the resources that are nested in it.
  const Object& add_with_members(const Object& object);

  /// Removes the objects with these keys. This invalidates references to all objects, but not their elements.
  void remove(const std::set<Key>& keys);

  /// Returns the object with this key, or null.
  [[nodiscard]] const Object* find(const Key& key) const;
  [[nodiscard]] auto begin() const { return list_.begin(); }
  [[nodiscard]] auto end() const { return list_.end(); }
  [[nodiscard]] std::size_t size() const { return list_.size(); }

 private:
  const Object& insert(Key key, pugi::xml_node element);

  std::unique_ptr<pugi::xml_document> elements_ = std::make_unique<pugi::xml_document>();
  std::deque<Object> list_;
  std::map<Key, std::size_t> positions_;
};

using IdSet = std::set<std::string, std::less<>>;

[[nodiscard]] bool has_tag(const pugi::xml_node& element, std::initializer_list<std::string_view> tags);
/// Returns the element and all elements below it, in document order.
[[nodiscard]] std::vector<pugi::xml_node> subtree(const pugi::xml_node& element);
/// Returns whether a set of nvpairs has no rule, no score and no id-ref.
[[nodiscard]] bool is_plain_set(const pugi::xml_node& set);
/// Returns the key of a child of a section, or nothing if the section cannot contain that element.
[[nodiscard]] std::optional<Key> key_of(std::string_view section, const pugi::xml_node& element);
/// Returns whether a group, clone or bundle may contain this resource.
[[nodiscard]] bool may_contain(const pugi::xml_node& parent, const pugi::xml_node& member);

/// Replaces the configuration of `document`, and returns the new element of each object. It validates nothing, and
/// omits the members that broken_references() reports.
std::map<Key, pugi::xml_node> write_objects(const Objects& objects, cib::Document& document);
/// Returns the operation that installs the configuration of `document`. It needs a version guard.
[[nodiscard]] cib::Operation replace_configuration(const cib::Document& document);

}  // namespace relevo::manifest
