// Fills the XML element of one object from its YAML value, following the tables in format.hpp.
#pragma once

#include "resmgr/manifest/reader.hpp"

namespace relevo::manifest {

/// Returns the entries of a map. Reports an error if the value is a text or a list.
[[nodiscard]] std::span<const Value> entries_of(const Value& value, Problems& problems);
/// Returns the items of a list. Any other value counts as a list with one item.
[[nodiscard]] std::span<const Value> items_of(const Value& value);
/// Returns whether the value is a text, and reports an error otherwise.
bool expect_text(const Value& value, Problems& problems);
/// Reports each key of the map that is not in `known`.
void check_keys(const Value& map, const std::vector<std::string>& known, Problems& problems);

/// Expands an unambiguous short node name, as pcs does. Returns any other name unchanged.
[[nodiscard]] std::string full_node_name(const cib::Document& document, const std::string& name);

class ElementReader {
 public:
  ElementReader(const Object& object, const cib::Document& target, Manifest& manifest, Problems& problems)
      : object_(object), target_(target), manifest_(manifest), problems_(problems) {}

  /// Reads all keys of an element, and adds the default values.
  void read_element(pugi::xml_node element, const Value& value);
  /// Reads the value of one key.
  void read_field(pugi::xml_node element, const Field& field, const Value& value);

 private:
  pugi::xml_node append(pugi::xml_node parent, const char* tag, const Value& source);
  void read_attribute(pugi::xml_node element, const char* name, const Value& value);
  void read_agent(pugi::xml_node element, const Value& value);
  void read_values(pugi::xml_node set, const Value& value);
  void read_secret(pugi::xml_node pair, const Value& value);
  void read_monitor(pugi::xml_node element, const Value& value);
  void read_resources(pugi::xml_node constraint, const char* attribute, const Value& value);
  void read_rule(pugi::xml_node parent, const Value& value);
  void read_devices(pugi::xml_node level, const Value& value);
  void read_select(pugi::xml_node alert, const Value& value);

  const Object& object_;
  const cib::Document& target_;
  Manifest& manifest_;
  Problems& problems_;
};

}  // namespace relevo::manifest
