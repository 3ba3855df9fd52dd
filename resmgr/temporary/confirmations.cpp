// Compares the settings and their records with those at the time of the claim.
#include "resmgr/temporary/confirmations.hpp"

#include <algorithm>

#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/temporary/record.hpp"

namespace relevo::temporary {

Confirmations::Confirmations(const cib::Document& committed) {
  if (!has_records(committed)) return;
  for (const auto& [id, element] : ownable_elements(committed))
    if (has_record_for(committed, id))
      claimed_[id] = {recorded_text(element), std::string(xml::attribute_or(element, "name")),
                      std::string(xml::attribute_or(element.parent().parent(), "id"))};
}

bool Confirmations::has_element(const cib::Document& current, const std::string& id) const {
  const auto claimed = claimed_.find(id);
  if (claimed == claimed_.end() || has_record_for(current, id)) return false;
  const auto elements = ownable_elements(current);
  const auto written = xml::parse(claimed->second.text);
  return written && elements.contains(id) && xml::equal(elements.at(id), xml::first_element(**written));
}

bool Confirmations::has_pair(const cib::Document& current, const std::string& name, const std::string& parent) const {
  return std::ranges::any_of(claimed_, [&](const auto& one) {
    return one.second.name == name && one.second.parent == parent && has_element(current, one.first);
  });
}

bool Confirmations::has_role(const cib::Document& current, const std::string& resource) const {
  return has_pair(current, "target-role", resource);
}

bool Confirmations::has_maintenance_mode(const cib::Document& current) const {
  return has_pair(current, "maintenance-mode", "");
}

}  // namespace relevo::temporary
