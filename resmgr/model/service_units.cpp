// Reads the list of members. The names become parts of paths, so each one is escaped.
#include "resmgr/model/service_units.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::model {

bool is_trigger_unit(std::string_view unit) {
  return unit.ends_with(".socket") || unit.ends_with(".timer") || unit.ends_with(".path");
}

bool can_be_member(std::string_view unit) {
  const bool is_of_cluster = unit.starts_with("relevo-") || unit == "corosync.service" || unit == "pacemaker.service" ||
                             unit == "pcsd.service";
  return (unit.ends_with(".service") || is_trigger_unit(unit)) && !is_of_cluster &&
         !unit.substr(0, unit.rfind('.')).ends_with('@');
}

std::vector<std::string> unit_members(std::string_view type, std::string_view attribute) {
  std::vector members{full_unit_name(type)};
  for (const auto& word : words(attribute))
    if (auto unit = full_unit_name(word); can_be_member(unit) && std::ranges::count(members, unit) == 0)
      members.push_back(std::move(unit));
  return members;
}

std::string upgrade_marker(std::string_view check_id) {
  std::string name(check_id);
  std::ranges::replace(name, '/', '_');
  return "/run/relevo/upgrading/" + name;
}

}  // namespace relevo::model
