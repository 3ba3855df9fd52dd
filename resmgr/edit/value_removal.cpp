// Selects the set from which a value is removed, and reports the sets that keep it.
#include "resmgr/edit/value_removal.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/message/codes/attribute_set.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::edit {

std::vector<pugi::xml_node> pairs_to_remove(const pugi::xml_node& owner, const char* tag,
                                            const std::vector<std::string>& names, EditResult& change) {
  std::vector<pugi::xml_node> sets, found;
  for (const auto set : owner.children(tag))
    if (!set.child("rule") && !set.attribute("id-ref")) sets.push_back(set);
  std::ranges::stable_partition(
      sets, [](const pugi::xml_node& set) { return xml::attribute(set, "id") == "cib-bootstrap-options"; });
  for (const auto& set : sets)
    for (const auto pair : set.children("nvpair")) {
      const auto name = xml::attribute_or(pair, "name"), set_id = xml::attribute_or(set, "id");
      if (std::ranges::find(names, name) == names.end()) continue;
      if (!found.empty() && found.front().parent() != set) {
        change.warnings.push_back(msg::attribute_set::value_remains(name, set_id));
        continue;
      }
      if (set != sets.front())
        change.warnings.push_back(
            msg::attribute_set::removed_from_other_set(name, xml::attribute_or(sets.front(), "id"), set_id));
      found.push_back(pair);
    }
  return found;
}

std::vector<cib::Operation> removal_operations(const std::string& section, const std::vector<pugi::xml_node>& pairs) {
  std::vector<cib::Operation> operations;
  operations.reserve(pairs.size());
  for (const auto& pair : pairs)
    operations.push_back(
        {cib::Verb::remove, section, fmt::format("<nvpair id=\"{}\"/>", xml::escape(xml::attribute_or(pair, "id")))});
  return operations;
}

void update_values(const Draft& draft, pugi::xml_node owner, const char* tag, const Pairs& pairs, EditResult& change) {
  for (const auto& [name, value] : pairs) {
    if (!value.empty())
      update_block(draft, owner, tag, {{name, value}});
    else
      for (const auto& pair : pairs_to_remove(owner, tag, {name}, change)) pair.parent().remove_child(pair);
    if (name == "target-role") change.add(temporary::keep_stopped(draft.document(), {owner.attribute("id").value()}));
  }
}

}  // namespace relevo::edit
