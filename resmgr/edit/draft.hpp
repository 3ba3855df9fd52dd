// An editable copy of the CIB. An edit function changes the copy.
// The difference to the original gives the CIB operations.
// This suits edits of several dependent steps, such as moving a resource between groups.
#pragma once

#include <string_view>
#include <vector>

#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::edit {

/// A working copy of a CIB. The original must outlive the draft.
class Draft {
 public:
  explicit Draft(const cib::Document& original) : original_(original), copy_(original.clone()) {}

  /// Returns the copy. Its elements may be modified through pugixml, although the reference is const.
  [[nodiscard]] const cib::Document& document() const { return copy_; }
  /// Returns the CIB from which the copy was made.
  [[nodiscard]] const cib::Document& original() const { return original_; }
  /// Returns a configuration section of the copy. Creates the section if it is missing.
  pugi::xml_node section(std::string_view name);
  /// Returns the operations that turn the original into the copy.
  /// They affect only the elements that differ, so concurrent changes to other elements are preserved.
  [[nodiscard]] std::vector<cib::Operation> operations() const;

 private:
  const cib::Document& original_;
  cib::Document copy_;
};

}  // namespace relevo::edit
