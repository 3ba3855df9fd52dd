// Gives the elements inside an object the IDs that crmsh would give them.
#pragma once

#include <map>
#include <string>

#include "cli/compat/crmsh/language/objects.hpp"

namespace relevo::cli::crmsh {

/// Generates IDs that are unique in one configuration.
class IdGenerator {
 public:
  explicit IdGenerator(const cib::Document& document) { reserve(document.configuration()); }

  /// Marks the IDs below `parent` as used.
  void reserve(Element parent);
  /// Marks the IDs inside an object as free. The IDs of the object and of its members stay used.
  void release(Element object);
  /// Generates an ID for each element below `parent` that needs one.
  void assign(Element parent);

 private:
  /// Returns `stem` with the lowest free number from `first` on.
  std::string numbered(const std::string& stem, std::size_t first);
  std::string generate(Element element);

  IdSet used_;
  std::map<std::string, std::size_t> next_number_;  ///< by stem; keeps many equal stems from taking quadratic time
};

/// Copies IDs from the parts of `old` to the corresponding parts of `definition`, except the IDs in `taken`.
void inherit_ids(Element definition, Element old, const IdSet& taken);

/// Sets an nvpair in a set. A new nvpair has no ID until IdGenerator::assign() is called.
void set_nvpair(Element set, const std::string& name, const std::string& value);

}  // namespace relevo::cli::crmsh
