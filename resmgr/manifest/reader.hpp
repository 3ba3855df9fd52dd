// Converts the YAML values of a manifest into objects. Nested elements get an ID only if the manifest gives one.
#pragma once

#include "resmgr/manifest/export_list.hpp"
#include "resmgr/manifest/format.hpp"
#include "resmgr/manifest/yaml.hpp"

namespace relevo::manifest {

/// A parameter whose value is `{secret: {file: PATH}}`.
struct SecretFile {
  std::string parameter, path;
  std::size_t line = 0;
};

/// The content of a manifest.
struct Manifest {
  Objects objects;
  ExportList exported;    ///< empty unless the file is derived from an export
  std::set<Key> invalid;  ///< the objects with reported errors; they remain, so that references to them resolve
  std::map<Key, std::vector<SecretFile>> secrets;
  std::map<std::pair<pugi::xml_node, std::string>, std::size_t> lines;  ///< by element and attribute

  /// Returns the line of an attribute, or else that of the element or of its nearest ancestor.
  [[nodiscard]] std::size_t line_of(pugi::xml_node element, const std::string& attribute = {}) const;
};

/// Reads a whole manifest. `target` is the CIB whose schema version the rules must follow.
[[nodiscard]] Manifest read_manifest(const Value& root, const cib::Document& target, Problems& problems);
/// Adds one object to `manifest`. The key of `value` is its name.
void read_object(const Section& section, const Value& value, const cib::Document& target, Manifest& manifest,
                 Problems& problems);

}  // namespace relevo::manifest
