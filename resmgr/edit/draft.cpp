// Derives CIB operations from the difference between a CIB and its edited copy.
#include "resmgr/edit/draft.hpp"

#include "common/base/assert.hpp"
#include "resmgr/cib/patch.hpp"

namespace relevo::edit {
pugi::xml_node Draft::section(std::string_view name) {
  if (auto found = copy_.section(name)) return found;
  return copy_.configuration().append_child(std::string(name).c_str());
}

std::vector<cib::Operation> Draft::operations() const {
  pugi::xml_document patch;
  const auto text = cib::difference(original_.root(), copy_.root(), false);
  if (!text || text->empty() || !patch.load_string(text->c_str())) return {};
  auto operations = cib::patch_operations(original_, patch.first_child());
  RELEVO_ASSERT(operations.has_value(), "the CIB diff does not apply to the original CIB");
  return std::move(*operations);
}

}  // namespace relevo::edit
