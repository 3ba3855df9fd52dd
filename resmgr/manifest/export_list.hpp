// The list of exported objects that an export contains. With it, an apply knows which objects were deleted from the
// file, even if the file has never been applied.
//
// The list is an item of the key `xml`: an empty section with an attribute. Unlike a comment, it survives other YAML
// tools. Unlike a new key, it is accepted by earlier releases. It has hashes, so a search and replace leaves it intact.
#pragma once

#include "resmgr/manifest/state/objects.hpp"

namespace relevo::manifest {

/// The objects and the shared settings (compare.hpp) of an export.
class ExportList {
 public:
  /// Adds an exported object. It omits what operators control in daily work, such as standby and bans.
  void add(const Object& object);
  /// Adds the list in an item of the key `xml`. Other items have none.
  void read(const pugi::xml_node& item);

  [[nodiscard]] bool empty() const { return hashes_.empty(); }
  /// Returns whether the export had the object, or the given shared setting of it.
  [[nodiscard]] bool contains(const Key& key, std::string_view setting = {}) const;
  /// Returns the item for the key `xml`.
  [[nodiscard]] std::string xml_text() const;

 private:
  std::set<std::string> hashes_;
};

}  // namespace relevo::manifest
