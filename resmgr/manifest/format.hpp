// The keys of a manifest and the XML that each stands for. The reader and the writer both use these tables.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// The value of the key `relevo`.
inline constexpr std::string_view format_version = "1";

/// A key that contains objects, such as `groups` or `fencing.levels`.
struct Section {
  std::string_view parent;  ///< empty at the top level
  std::string_view key;
  Kind kind;
  const char* tag;  ///< the element of each object; for a constraint, its keys select the element
};

/// How the value of a key maps to XML. `Field::xml` names the attribute or the child element.
enum class Form : std::uint8_t {
  attribute,   ///< text
  agent,       ///< `ocf:heartbeat:IPaddr2`, for class, provider and type
  sets,        ///< a map for one plain set of nvpairs, or a list of sets
  values,      ///< a map, for the nvpairs of a set
  monitor,     ///< an interval or a map, for one monitor operation
  children,    ///< a list of maps
  references,  ///< an ID or a list of IDs
  resources,   ///< what a constraint applies to: an ID, a list of IDs, a list of resource sets, or a pattern
  rule,        ///< a rule in the syntax of pcs, or a list of rules with their options
  devices,     ///< a list, for a comma-separated attribute
  select,      ///< a list of the event types of an alert
};

/// One key of an object or of a nested element.
struct Field {
  std::string_view key;
  Form form;
  const char* xml;
  bool is_short_form = false;  ///< a text or list in place of the whole map is the value of this key
};

/// The keys that select the type of a constraint. The element is `rsc_KEY`.
inline constexpr std::string_view constraint_types[] = {"location", "colocation", "order", "ticket"};

/// Returns the sections in the order of an export.
[[nodiscard]] std::span<const Section> sections();
/// Returns the section in which an export lists the object.
[[nodiscard]] const Section& section_for(const Object& object);
/// Returns the keys of an element. Each attribute of the CIB schema that no other key covers is a key, except `id`.
[[nodiscard]] const std::vector<Field>& fields_of(const pugi::xml_node& element);
/// Returns the name of the element's type in the CIB schema.
[[nodiscard]] std::string_view schema_type(std::string_view tag);

}  // namespace relevo::manifest
